import js from '@eslint/js';
import eslintPlugin from 'eslint-plugin-eslint-plugin';
import regexp from 'eslint-plugin-regexp';
import { defineConfig, globalIgnores } from 'eslint/config';
import tseslint from 'typescript-eslint';

// The stages that compute from data alone. Hosts (src/cli, src/eslint), discovery and tooling touch the machine for them.
const PURE = ['src/{extract,catalog,link,models,recognisers,report,contexts,reachability,settings,suppress,gate,base}/**/*.ts', 'src/engine/analyse.ts', 'rules/**/*.ts', 'checklist/**/*.ts'];
const TESTS = ['test/**/*.ts'];
const TOOLING = ['scripts/**/*.mjs', 'bench/**/*.mjs', 'test/**/*.mjs', 'lab/**/*.mjs', '*.js', '*.config.ts'];

const machine = (name) => ({ name, message: 'Only hosts and discovery touch the machine (see .dependency-cruiser.js).' });

const CLOCK_AND_CHANCE = [
  { selector: "CallExpression[callee.object.name='Date'][callee.property.name='now']", message: 'Same input, same output: the host reads the clock, once.' },
  { selector: "NewExpression[callee.name='Date'][arguments.length=0]", message: 'Same input, same output: the host reads the clock, once.' },
  { selector: "CallExpression[callee.object.name='Math'][callee.property.name='random']", message: 'Same input, same output: no randomness.' },
];

const TABLE = '/^(values|functions|classes|bindings|calls)$/';
const ID_LOOKUP = 'MemberExpression[computed=true]';
const RAW_TABLES = [
  {
    selector: [
      `${ID_LOOKUP}[object.property.name=${TABLE}]:matches([object.object.name='facts'], [object.object.property.name='facts'])`,
      `${ID_LOOKUP}[object.name=${TABLE}]:matches([property.name='id'], [property.property.name=/^(id|value|callee|object|function|class|binding|call)$/])`,
    ].join(),
    message: 'Use an accessor of FileUnit, such as unit.value(id) or unit.argument(call, 0).',
  },
  {
    selector: ":matches(LogicalExpression[operator='??'], AssignmentPattern)[right.operator='-'][right.argument.value=1]",
    message: 'A missing id is undefined, which the accessors of FileUnit accept.',
  },
];

export default defineConfig(
  globalIgnores(['.cache/', 'dist/', 'dist.next-*/', 'coverage/', 'fixtures/', 'lab/.packages/', 'bench/**/corpus/', '**/node_modules/']),
  js.configs.recommended,
  // The rules that need types are in oxlint.typed.jsonc.
  tseslint.configs.strict,
  tseslint.configs.stylistic,
  {
    languageOptions: { parserOptions: { tsconfigRootDir: import.meta.dirname } },
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    rules: {
      eqeqeq: 'error',
      '@typescript-eslint/consistent-type-imports': 'error',
    },
  },
  {
    files: PURE,
    ignores: ['checklist/render/html/browser/**', 'checklist/evidence/repository.ts'],
    rules: {
      'no-restricted-globals': ['error', ...['process', 'console', 'fetch', 'setTimeout', 'setInterval', 'performance'].map(machine)],
      'no-restricted-syntax': ['error', ...CLOCK_AND_CHANCE],
    },
  },
  {
    files: ['src/{models,recognisers}/**/*.ts'],
    rules: { 'no-restricted-syntax': ['error', ...CLOCK_AND_CHANCE, ...RAW_TABLES] },
  },
  {
    // The texts are anybody's: an expression that backtracks over them can be made to run for ever.
    files: PURE,
    plugins: { regexp },
    rules: { 'regexp/no-super-linear-backtracking': ['error', { report: 'potential' }] },
  },
  {
    files: ['src/eslint/**/*.ts'],
    extends: [eslintPlugin.configs.recommended],
  },
  {
    files: TESTS,
    rules: {
      'no-restricted-syntax': [
        'error',
        { selector: 'MemberExpression[object.name=/^(it|test|describe)$/][property.name=/^(only|skip|todo)$/]', message: 'Every test runs.' },
      ],
    },
  },
  {
    files: TOOLING,
    languageOptions: {
      globals: Object.fromEntries(['process', 'console', 'performance', 'setTimeout', 'clearTimeout', 'setInterval', 'AbortController', 'Buffer', 'URL'].map((name) => [name, 'readonly'])),
    },
  },
);

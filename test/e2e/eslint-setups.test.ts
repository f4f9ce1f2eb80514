/** Follows the README's ESLint step, and the manual's, in a project with a flat config, with `.eslintrc`, and with neither. */
import { spawnSync } from 'node:child_process';
import { readFileSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import type { ESLint } from 'eslint';
import { describe, expect, it } from 'vitest';
import { codeBlocks } from '../support/code-blocks.ts';
import { ESLINT_FOLDERS } from '../support/eslint-versions.ts';
import { scratch } from '../support/scratch.ts';

type Files = Readonly<Record<string, string>>;
type Version = keyof typeof ESLINT_FOLDERS;

const repository = path.resolve(import.meta.dirname, '../..');
const readme = readFileSync(path.join(repository, 'README.md'), 'utf8');

function block(page: string, language: string, part: string): string {
  const found = codeBlocks(page, language).find((code) => code.includes(part));
  if (found === undefined) throw new Error(`${page} has no block with ${part}`);
  return found;
}

const STAND_ALONE = block('../README.md', 'js', 'fallacies.configs.check');
const WITHOUT_TYPESCRIPT_ESLINT = block('eslint.md', 'js', '[fallacies.configs.parser');
const AROUND_OWN_ENTRIES = block('eslint.md', 'js', '// your own entries');
const SEPARATE_RUN = block('eslint.md', 'sh', ' -c ').trim();

/** Each file has a finding of ours, an error of the user's rule, and a disable comment that this rule needs. */
const source = (parameter: string): string => `export const load = (${parameter}) => fetch(url);
debugger;
// eslint-disable-next-line no-debugger
debugger;
`;
const SOURCES = { 'src/a.js': source('url'), 'src/b.ts': source('url: string') };
const OURS = ['a.js:1 fallacies/require-timeout', 'b.ts:1 fallacies/require-timeout'];
const [OWN_IN_JS, OWN_IN_TS] = ['a.js:2 no-debugger', 'b.ts:2 no-debugger'];
const OWN_RULES = "{ rules: { 'no-debugger': 'error' } }";

function project(version: Version, files: Files) {
  const sources = Object.entries({ ...SOURCES, ...files }).filter(([name]) => name.startsWith('src/'));
  const cwd = scratch({ '.git/': '', 'node_modules/.bin/': '', 'package.json': '{ "type": "module" }', ...SOURCES, ...files });
  const links = {
    fallacies: repository,
    'typescript-eslint': path.join(repository, 'node_modules/typescript-eslint'),
    '.bin/eslint': path.join(ESLINT_FOLDERS[version], 'bin/eslint.js'),
  };
  for (const [name, target] of Object.entries(links)) symlinkSync(target, path.join(cwd, 'node_modules', name));

  /** Runs a command with `--fix`. `changed` lists the sources that are no longer as they were written. */
  return (command = 'npx eslint .', env: Files = {}) => {
    const line = `${command.replace('npx eslint', 'node node_modules/.bin/eslint')} --fix --format json`;
    const { status, stdout } = spawnSync(line, { cwd, shell: true, encoding: 'utf8', env: { ...process.env, ...env } });
    const results = stdout === '' ? [] : (JSON.parse(stdout) as ESLint.LintResult[]);
    const found = results.flatMap(({ filePath, messages }) =>
      messages.map((one) => `${path.basename(filePath)}:${one.line} ${one.ruleId ?? one.message}`),
    );
    const changed = sources.filter(([name, text]) => readFileSync(path.join(cwd, name), 'utf8') !== text).map(([name]) => name);
    return { status, found: found.sort(), changed };
  };
}

const failsWith = (...found: readonly string[]) => ({ status: 1, found: [...found].sort(), changed: [] });

it('the README and the manual give the same steps', () => {
  expect(codeBlocks('eslint.md', 'js')[0]).toBe(STAND_ALONE);
  expect(readme).toMatch(/flat config.+append `fallacies\.configs\.check`.+put `fallacies\.configs\.parser` first/);
  expect(readme).toMatch(/`\.eslintrc`.+\(docs\/eslint\.md#with-eslintrc\)/);
  expect(readme).toMatch(/no config.+save this as `eslint\.config\.mjs`, and run `npx eslint \.`/);
});

describe.each(['eslint8', 'eslint9', 'eslint'] as const)('%s with a flat config', (version) => {
  const around = (entries: string): string =>
    `import tseslint from 'typescript-eslint';\n${AROUND_OWN_ENTRIES.replace('// your own entries', `${entries},`)}`;
  const lint = (config: string, files: Files = {}) => project(version, { 'eslint.config.js': config, ...files })();
  const readsTypeScript = around(`{ ...tseslint.configs.base, files: ['**/*.ts'] }, ${OWN_RULES}`);

  it('that reads TypeScript keeps its own rules', () => {
    expect(lint(readsTypeScript.replace(/.*configs\.parser.*/, ''))).toEqual(failsWith(...OURS, OWN_IN_JS, OWN_IN_TS));
  });

  it('that reads TypeScript keeps them even if configs.parser is put first', () => {
    expect(lint(readsTypeScript)).toEqual(failsWith(...OURS, OWN_IN_JS, OWN_IN_TS));
  });

  const unusedComments = { 'src/c.ts': '// eslint-disable-next-line no-console\n// eslint-disable-next-line other/rule\nexport {};\n' };

  it('that skips TypeScript gets only our findings there', () => {
    expect(lint(around(OWN_RULES), unusedComments)).toEqual(failsWith(...OURS, OWN_IN_JS));
  });

  it('that sets a parser for all files does too, with configs.parser after that entry', () => {
    const entries = `{ languageOptions: { parser: tseslint.parser } }, fallacies.configs.parser, ${OWN_RULES}`;
    expect(lint(around(entries), unusedComments)).toEqual(failsWith(...OURS, OWN_IN_JS));
  });

  it('ignores a second config file', () => {
    expect(lint(`export default [${OWN_RULES}];`, { 'eslint.config.mjs': STAND_ALONE })).toEqual(failsWith(OWN_IN_JS));
  });
});

describe('with .eslintrc', () => {
  const OWN = {
    '.eslintrc.json': JSON.stringify({
      root: true,
      parserOptions: { ecmaVersion: 2022, sourceType: 'module' },
      rules: { 'no-debugger': 'error' },
    }),
  };

  it.each<[Version, Files]>([
    ['eslint8', {}],
    ['eslint9', { ESLINT_USE_FLAT_CONFIG: 'false' }],
  ])("%s runs the separate config, and the user's own lint as before", (version, env) => {
    const lint = project(version, {
      ...OWN,
      'eslint.fallacies.mjs': STAND_ALONE,
      'src/c.ts': '// eslint-disable-next-line other/rule\nexport {};\n',
    });
    expect(lint(SEPARATE_RUN, env)).toEqual(failsWith(...OURS));
    expect(lint('npx eslint .', env)).toEqual(failsWith(OWN_IN_JS));
    expect(lint(SEPARATE_RUN.replace('ESLINT_USE_FLAT_CONFIG=true ', ''), env).status).toBe(2);
  });

  it("eslint8 drops the user's own lint once eslint.config.mjs exists", () => {
    expect(project('eslint8', { ...OWN, 'eslint.config.mjs': STAND_ALONE })()).toEqual(failsWith(...OURS));
  });
});

describe.each([
  ["the README's config", STAND_ALONE, ['src/a.js', 'src/b.ts']],
  ['the config without typescript-eslint', WITHOUT_TYPESCRIPT_ESLINT, ['src/a.js']],
])('with no config, %s', (_name, config, harmed) => {
  it.each(['eslint8', 'eslint9', 'eslint'] as const)("fails %s on our findings, and keeps other rules' disable comments", (version) => {
    expect(project(version, { 'eslint.config.mjs': config })()).toEqual(failsWith(...OURS));
  });

  it.each(['eslint9', 'eslint'] as const)('would let %s delete them without its linterOptions', (version) => {
    const without = config.replace(/\{ linterOptions: .+? \} \},/, '');
    expect(project(version, { 'eslint.config.mjs': without })().changed).toEqual(harmed);
  });
});

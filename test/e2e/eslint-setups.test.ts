/** Follows the README's ESLint step, and the manual's, in a project with a flat config, with `.eslintrc`, and with neither. */
import { spawnSync } from 'node:child_process';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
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

const STAND_ALONE = block('../README.md', 'js', 'fallacies.configs.editor');
const README_OF_0_18 = `import fallacies from 'fallacies';
import tseslint from 'typescript-eslint';

export default [
  { ...tseslint.configs.base, files: ['**/*.{js,jsx,mjs,cjs,ts,tsx,mts,cts}'] },
  { linterOptions: { reportUnusedDisableDirectives: 'off' } },
  fallacies.configs.check,
];
`;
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

function layOutProject(version: Version, files: Files, packages: Files = { 'typescript-eslint': 'typescript-eslint' }): string {
  const cwd = scratch({ '.git/': '', 'node_modules/.bin/': '', 'package.json': '{ "type": "module" }', ...SOURCES, ...files });
  const links = {
    fallacies: repository,
    '.bin/eslint': path.join(ESLINT_FOLDERS[version], 'bin/eslint.js'),
    ...Object.fromEntries(Object.entries(packages).map(([name, folder]) => [name, path.join(repository, 'node_modules', folder)])),
  };
  for (const [name, target] of Object.entries(links)) symlinkSync(target, path.join(cwd, 'node_modules', name));
  return cwd;
}

function runIn(cwd: string, command: string, env: Files = {}) {
  const line = `${command.replace('npx eslint', 'node node_modules/.bin/eslint')} --fix --format json`;
  const { status, stdout } = spawnSync(line, { cwd, shell: true, encoding: 'utf8', env: { ...process.env, ...env } });
  const results = stdout === '' ? [] : (JSON.parse(stdout) as ESLint.LintResult[]);
  return {
    status,
    messages: results.flatMap(({ filePath, messages }) => messages.map((one) => ({ file: path.basename(filePath), ...one }))),
  };
}

function project(version: Version, files: Files) {
  const sources = Object.entries({ ...SOURCES, ...files }).filter(([name]) => name.startsWith('src/'));
  const cwd = layOutProject(version, files);

  /** Runs a command with `--fix`. `changed` lists the sources that are no longer as they were written. */
  return (command = 'npx eslint .', env: Files = {}) => {
    const { status, messages } = runIn(cwd, command, env);
    const found = messages.map((one) => `${one.file}:${one.line} ${one.ruleId ?? one.message}`);
    const changed = sources.filter(([name, text]) => readFileSync(path.join(cwd, name), 'utf8') !== text).map(([name]) => name);
    return { status, found: found.sort(), changed };
  };
}

const failsWith = (...found: readonly string[]) => ({ status: 1, found: [...found].sort(), changed: [] });

const IMPORTS = "import tseslint from 'typescript-eslint';\n";
/** The recipe, with the user's entries in place of the two for a project that has none. */
const around = (entries: string): string => STAND_ALONE.replace(/\/\/ These two stand in.*\n.*\n.*/, `${entries},`);

it('the README and the manual give the same steps', () => {
  expect(codeBlocks('eslint.md', 'js')[0]).toBe(STAND_ALONE);
  expect(readme).toMatch(/Install `eslint`, save this as `eslint\.config\.mjs`.+`npx eslint \.`/);
  expect(readme).toMatch(/`\.eslintrc`.+\(docs\/eslint\.md#with-eslintrc\)/);
  expect(around('own')).toMatch(/\[\s+fallacies\.configs\.parser,\s+own,\s+fallacies\.configs\.editor,\s+\]/);
});

describe.each(['eslint8', 'eslint9', 'eslint'] as const)("%s with the README's recipe", (version) => {
  // The full preset extends core rules, which the linked package would take from ESLint 10 under any version.
  const TYPED = `...tseslint.configs.${version === 'eslint8' ? 'recommendedTypeCheckedOnly' : 'recommendedTypeChecked'}.map((one) => ({ ...one, files: ['**/*.ts'] })),
    { languageOptions: { parserOptions: { projectService: true } } }`;
  const FILES = {
    'src/a.js': 'export const load = (url) => fetch(url);\nexport const same = load == 1;\n',
    'src/b.ts': 'export const load = (url: string) => fetch(url);\nPromise.resolve(1);\n',
    'src/c.ts': '// eslint-disable-next-line fallacies/require-timeout\nexport const poll = (url: string) => fetch(url);\n',
    'tsconfig.json': '{ "compilerOptions": { "strict": true, "target": "es2022", "types": [] }, "include": ["src"] }',
  };
  const JSX = 'export const Page = () => <p />;\nexport const load = (url) => fetch(url);\n';
  const SERVER_JSX = { 'src/d.jsx': JSX, 'src/e.js': JSX, 'fallacies.config.json': '{ "contexts": { "server": ["src"] } }' };

  it.each<[string, string | undefined, Files, Files, readonly string[]]>([
    ['no config', undefined, {}, SERVER_JSX, []],
    ['only TypeScript 7', undefined, { typescript: 'typescript7' }, {}, []],
    ['a JavaScript config', "{ rules: { eqeqeq: 'warn' } }", {}, {}, ['eqeqeq']],
    [
      'type-checked typescript-eslint',
      TYPED,
      { 'typescript-eslint': 'typescript-eslint' },
      {},
      ['@typescript-eslint/no-floating-promises'],
    ],
  ])("in a project with %s, exits as check does and keeps the user's messages", (_, entries, packages, files, ownRules) => {
    const imports = 'typescript-eslint' in packages ? IMPORTS : '';
    const config = entries === undefined ? STAND_ALONE : imports + around(entries);
    const cwd = layOutProject(version, { ...FILES, ...files, 'eslint.config.mjs': config }, packages);
    const cli = (...args: string[]) =>
      spawnSync(process.execPath, [path.join(repository, 'dist/cli.js'), ...args], { cwd, encoding: 'utf8' });
    const isOurs = ({ ruleId }: { ruleId: string | null }): boolean => ruleId?.startsWith('fallacies/') === true;

    const { status, messages } = runIn(cwd, 'npx eslint .');
    const checked = cli('check', '--format', 'compact');
    const places = [...checked.stdout.matchAll(/^src\/(\S+?:\d+):/gm)].map(([, place]) => place);
    expect([status, checked.status, places.length]).toEqual([1, 1, 'src/d.jsx' in files ? 4 : 2]);
    expect(messages.filter(isOurs).map(({ file, line }) => `${file}:${line}`)).toEqual(places.sort());
    const own = messages.filter((one) => !isOurs(one));
    expect(own.map(({ ruleId }) => ruleId)).toEqual(ownRules);

    expect(cli('baseline').status).toBe(0);
    const accepted = runIn(cwd, 'npx eslint .');
    expect(accepted).toEqual({ status: own.some(({ severity }) => severity === 2) ? 1 : cli('check').status, messages: own });
    if (entries === undefined) return;
    // Without the plugin, ESLint would not know the rule that this file names.
    writeFileSync(path.join(cwd, 'src/c.ts'), '');
    writeFileSync(path.join(cwd, 'eslint.config.mjs'), `${imports}export default [${entries}];`);
    expect(runIn(cwd, 'npx eslint .').messages).toEqual(own);
  });

  const lint = (config: string, files: Files = {}) => project(version, { 'eslint.config.js': config, ...files })();
  const unusedComments = { 'src/c.ts': '// eslint-disable-next-line no-console\n// eslint-disable-next-line other/rule\nexport {};\n' };

  it('leaves TypeScript files to a later typescript-eslint', () => {
    expect(lint(IMPORTS + around(`tseslint.configs.base, ${OWN_RULES}`))).toEqual(failsWith(...OURS, OWN_IN_JS, OWN_IN_TS));
  });

  it('otherwise shows only our findings there', () => {
    expect(lint(around(OWN_RULES), unusedComments)).toEqual(failsWith(...OURS, OWN_IN_JS));
  });

  it('does so too after a parser that cannot read TypeScript', () => {
    const espree = `import * as espree from ${JSON.stringify(import.meta.resolve('espree'))};\n`;
    const entries = `{ languageOptions: { parser: espree } }, fallacies.configs.parser, ${OWN_RULES}`;
    expect(lint(espree + around(entries), unusedComments)).toEqual(failsWith(...OURS, OWN_IN_JS));
  });

  it('keeps the disable comment of a rule that the settings turn on', () => {
    const wait = `export async function wait(poll) {
  const start = Date.now();
  // eslint-disable-next-line fallacies/no-wall-clock-duration
  while (Date.now() - start < 5000) await fetch(poll, { signal: AbortSignal.timeout(900) });
}`;
    const files = { 'src/old/wait.js': wait, 'src/old/fallacies.config.json': '{ "rules": { "no-wall-clock-duration": "error" } }' };
    expect(lint(around(OWN_RULES), files)).toEqual(failsWith(...OURS, OWN_IN_JS));
  });

  it('is ignored as a second config file', () => {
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
  ["the README's config", STAND_ALONE, ['src/a.js']],
  ["the README's config of 0.18.0", README_OF_0_18, ['src/a.js', 'src/b.ts']],
])('with no config, %s', (_name, config, harmed) => {
  it.each(['eslint8', 'eslint9', 'eslint'] as const)("fails %s on our findings, and keeps other rules' disable comments", (version) => {
    expect(project(version, { 'eslint.config.mjs': config })()).toEqual(failsWith(...OURS));
  });

  it.each(['eslint9', 'eslint'] as const)('would let %s delete them without its linterOptions', (version) => {
    const without = config.replace(/\{ linterOptions: .+? \} \},/, '');
    expect(project(version, { 'eslint.config.mjs': without })().changed).toEqual(harmed);
  });
});

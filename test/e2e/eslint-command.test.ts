import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import type { Profiler } from 'node:inspector';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { ESLint } from 'eslint';
import { afterEach, describe, expect, it } from 'vitest';
import { ESLINT_FOLDERS } from '../support/eslint-versions.ts';
import { layOut } from '../support/lay-out.ts';

const project = path.resolve(import.meta.dirname, '../..');
const numbers = Array.from({ length: 40 }, (_, index) => String(index).padStart(2, '0'));

const configWith = (
  ...more: readonly object[]
): string => `import plugin from '${pathToFileURL(path.join(project, 'dist/eslint.js')).href}';
export default [plugin.configs.recommended, ...${JSON.stringify(more)}];
`;

/** Every other route leaves out the timeout of a wrapper in another file. */
const service = {
  'package.json': '{ "type": "module" }',
  'src/http.js': 'export const get = (url, options) => fetch(url, { ...options });\n',
  ...Object.fromEntries(
    numbers.map((number, index) => [
      `src/routes/r${number}.js`,
      `import { get } from '../http.js';\nexport const load = () => get('https://peer.example/${number}', { ${index % 2 === 0 ? '' : 'signal: AbortSignal.timeout(500)'} });\n`,
    ]),
  ),
};
const everyOther = numbers.filter((_, index) => index % 2 === 0).map((number) => `r${number}.js:2 fallacies/require-timeout`);

let root = '';
afterEach(() => {
  rmSync(root, { recursive: true });
});

describe.each(['eslint8', 'eslint9', 'eslint'] as const)('the command of %s', (linter) => {
  function lint(files: Readonly<Record<string, string>>, args: readonly string[], { input = '' } = {}) {
    root = layOut({ ...service, 'eslint.config.js': configWith(), ...files });
    const { stdout, stderr, status } = spawnSync(
      process.execPath,
      [path.join(ESLINT_FOLDERS[linter], 'bin/eslint.js'), '--format', 'json', ...args],
      { cwd: root, input, encoding: 'utf8' },
    );
    const results = stdout === '' ? [] : (JSON.parse(stdout) as ESLint.LintResult[]);
    const messages = results.flatMap(({ filePath, messages }) =>
      messages.map((message) => ({ ...message, file: path.basename(filePath) })),
    );
    return {
      status,
      stderr,
      messages,
      found: messages.map(({ file, line, ruleId }) => `${file}:${String(line)} ${String(ruleId)}`).sort(),
    };
  }

  it('follows a wrapper in another file, with the options of each file', () => {
    const { found } = lint(
      { 'eslint.config.js': configWith({ files: ['**/r31.js'], rules: { 'fallacies/require-timeout': ['error', { max: 100 }] } }) },
      ['src'],
    );
    expect(found).toEqual([...everyOther, 'r31.js:2 fallacies/require-timeout'].sort());
  });

  it('lints standard input instead of the saved file, and suggests an edit for it', () => {
    const { messages } = lint({}, ['--stdin', '--stdin-filename', 'src/routes/r01.js'], {
      input: "\n\nexport const load = () => fetch('https://peer.example/');\n",
    });
    expect(messages).toMatchObject([
      { line: 3, suggestions: [{ fix: { text: expect.stringContaining('AbortSignal.timeout') as string } }] },
    ]);
  });

  it('under configs.check fails on what fails check, and warns of the rest', () => {
    const { status, messages } = lint(
      {
        'eslint.config.js': configWith().replace('configs.recommended', 'configs.check'),
        'src/blanket.js': "/* eslint-disable */\nexport const load = () => fetch('https://peer.example/');\n",
        'src/routes/fallacies.config.json': '{ "rules": { "require-timeout": { "maxSeverity": "low" } } }',
      },
      ['src/blanket.js', 'src/routes/r00.js'],
    );
    expect(messages).toMatchObject([
      {
        file: 'blanket.js',
        ruleId: 'fallacies/require-timeout',
        severity: 2,
        message: expect.stringMatching(/^Line 2: `fetch`/) as string,
      },
      { file: 'r00.js', ruleId: 'fallacies/below-threshold', severity: 1 },
    ]);
    expect(status).toBe(1);
  });

  it('under configs.editor warns of a hotspot, and passes', () => {
    const { status, found } = lint(
      {
        'eslint.config.js': configWith().replace('configs.recommended', 'configs.editor'),
        'src/ledger.js': "import { LedgerClient } from 'ledger-sdk';\nexport const ledger = new LedgerClient({ apiKey: 'k' });\n",
      },
      ['src/ledger.js'],
    );
    expect({ status, found }).toEqual({ status: 0, found: ['ledger.js:2 fallacies/hotspots'] });
  });

  it('exits with 1 and names the file and line of invalid settings', () => {
    const { status, messages } = lint({ 'src/routes/fallacies.config.json': '{ "rulez": {} }' }, ['src']);
    expect(status).toBe(1);
    expect(messages.at(-1)?.message).toContain('src/routes/fallacies.config.json:1');
  });

  it.each([
    ['check', { 'fallacies.config.json': '{ "##[error]": 1 }' }, {}, String.raw`#\u0023[error]`],
    ['editor', { 'fallacies-baseline.json': '{' }, {}, 'fallacies-baseline.json:1'],
    ['recommended', {}, { 'fallacies/fail-on': 'error' }, 'must be one of'],
  ])('exits with 2 under configs.%s for %j and the settings %j', (name, files, settings, message) => {
    root = layOut({ ...service, ...files, 'eslint.config.js': configWith({ settings }).replace('recommended', name) });
    const command = [path.join(ESLINT_FOLDERS[linter], 'bin/eslint.js'), 'src/http.js'];
    const { status, stderr } = spawnSync(process.execPath, command, { cwd: root, encoding: 'utf8' });
    expect([status, stderr]).toEqual([2, expect.stringContaining(message)]);
  });
});

describe('the record of what each result read, which only a save needs', () => {
  const command = (linter: keyof typeof ESLINT_FOLDERS) => path.join(ESLINT_FOLDERS[linter], 'bin/eslint.js');
  const host = `new (require(${JSON.stringify(ESLINT_FOLDERS.eslint)}).ESLint)().lintFiles('src/http.js')`;

  it.each([
    ['the command', [command('eslint'), '.'], false],
    ['the command of ESLint 8', [command('eslint8'), '.'], false],
    ['its link in .bin', [path.join(project, 'node_modules/.bin/eslint'), '.'], false],
    ['its workers', [command('eslint'), '--concurrency', '2', '.'], false],
    ['another host', ['--eval', host], true],
  ])('under %s', (_, args, isRecorded) => {
    root = layOut({ ...service, 'eslint.config.js': configWith().replace('configs.recommended', 'configs.editor') });
    const coverage = path.join(root, '.git/coverage');
    const env = { ...process.env, NODE_V8_COVERAGE: coverage, FALLACIES_CACHE_LOCATION: path.join(root, '.git/cache') };
    spawnSync(process.execPath, args, { cwd: root, env });
    const called = readdirSync(coverage)
      .flatMap((file) => (JSON.parse(readFileSync(path.join(coverage, file), 'utf8')) as Profiler.TakePreciseCoverageReturnType).result)
      .flatMap(({ functions }) => functions.filter(({ ranges }) => ranges[0].count > 0).map(({ functionName }) => functionName));
    expect(called).toContain('evaluateUncached');
    expect(called.includes('isOutdated')).toBe(isRecorded);
  });
});

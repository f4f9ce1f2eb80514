// `OLD_NODE` names the executable of an older Node, as in CI. Without it, this Node runs without its newest built-ins.
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Linter } from 'eslint';
import { describe, expect, it } from 'vitest';
import { cliFile } from '../support/dist-cli.ts';
import { scratch } from '../support/scratch.ts';

const WITHOUT_BUILT_INS = `data:text/javascript,${encodeURIComponent(`
  for (const { prototype } of [Map, WeakMap]) delete prototype.getOrInsert, delete prototype.getOrInsertComputed;
  delete RegExp.escape;
  delete Map.groupBy;`)}`;
const [node = '', ...flags] = process.env.OLD_NODE ? [process.env.OLD_NODE] : [process.execPath, '--import', WITHOUT_BUILT_INS];

const run = (args: readonly string[], cwd?: string) => spawnSync(node, [...flags, ...args], { cwd, encoding: 'utf8' });
const built = (name: string) => path.join(path.dirname(cliFile), name);
const problem = `Node 26 or later is needed, but this is Node ${run(['-p', '`${process.versions.node} (${process.execPath})`']).stdout.trim()}.`;

it('the command says which Node it needs, and exits with 2', () => {
  expect(run([cliFile, 'check'])).toMatchObject({ status: 2, stdout: '', stderr: `fallacies: ${problem}\n` });
  expect(run([built('event-base.js')])).toMatchObject({ status: 2, stdout: '', stderr: expect.stringContaining(problem) as string });
});

it.each(['analyse', 'openWorkspace'])('%s throws the same message', (name) => {
  const script = `
    import { ${name} } from ${JSON.stringify(pathToFileURL(built('index.js')))};
    try { await ${name}({ root: '.' }); } catch (error) { console.log(error.message); }`;
  expect(run(['main.mjs'], scratch({ 'package.json': '{}', 'main.mjs': script })).stdout).toBe(`${problem}\n`);
});

describe('the plugin', () => {
  const CODE = `const base = 'https://billing.acme.dev';
// eslint-disable-next-line fallacies/require-timeout -- bounded by the proxy
export const load = () => fetch(base);
`;
  // One process lints with every setup, and `fix` would show a disable comment that ESLint took for unused.
  const LINT = `
    import { ESLint } from ${JSON.stringify(import.meta.resolve('eslint'))};
    import plugin from ${JSON.stringify(pathToFileURL(built('index.js')))};
    const { recommended, strict, editor, check, parser } = plugin.configs;
    const only = (id) => ({ plugins: { fallacies: plugin }, rules: { 'fallacies/require-timeout': 'error', ['fallacies/' + id]: 'warn' } });
    const setups = { recommended, strict, editor, check, hotspots: only('hotspots'), risks: only('risks'), parser: [parser, recommended] };
    const results = {};
    for (const [name, config] of Object.entries(setups)) {
      const overrideConfig = [config, { rules: { 'no-restricted-globals': ['error', 'fetch'] } }].flat();
      const eslint = new ESLint({ overrideConfigFile: true, overrideConfig, fix: true });
      [results[name]] = await eslint.lintText(${JSON.stringify(CODE)}, { filePath: name === 'parser' ? 'load.ts' : 'load.js' });
    }
    console.log(JSON.stringify(results));`;

  it("gives one error for a file, keeps its disable comments, and lets the user's own rules run", () => {
    const { stdout, stderr } = run(['lint.mjs'], scratch({ 'package.json': '{}', 'lint.mjs': LINT }));
    expect(stderr).toBe('');
    const results = Object.entries(JSON.parse(stdout) as Record<string, { messages: Linter.LintMessage[]; output?: string }>);
    expect(results).toHaveLength(7);
    const cure = 'In VS Code, set "eslint.runtime" to the path of Node 26, and then reload the window.';
    for (const [name, { messages, output }] of results) {
      const ours = { line: 1, severity: 2, message: `fallacies did not check this file: ${problem} ${cure}` };
      // Under our parser, other rules never report.
      const theirs = name === 'parser' ? [] : [{ line: 3, ruleId: 'no-restricted-globals' }];
      expect(messages, name).toMatchObject([ours, ...theirs]);
      expect(output, name).toBeUndefined();
    }
  });
});

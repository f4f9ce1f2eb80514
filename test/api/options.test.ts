import path from 'node:path';
import { expect, it } from 'vitest';
import { analyse, openWorkspace } from '../../src/api/index.ts';
import { InputError } from '../../src/base/input-error.ts';
import type { Analysis } from '../../src/engine/result.ts';
import { fetching } from '../support/git-repository.ts';
import { scratch } from '../support/scratch.ts';

const FILES = { 'package.json': '{}', 'src/a.ts': fetching('a'), 'src/b.ts': fetching('b') };
const BOTH = ['src/a.ts', 'src/b.ts'];
const reported = ({ findings }: Analysis): readonly string[] => findings.map(({ location }) => location.path);

it.each(['ROOT/src/a.ts', './src/a.ts', 'ROOT/**/a.ts', '!ROOT/src/b.ts', '!./src/b.ts'])('selects files by %s', async (pattern) => {
  const root = scratch(FILES);
  const paths = [pattern.replace('ROOT', root)];
  expect(reported(await analyse({ root, paths }))).toEqual(['src/a.ts']);
  expect(reported(openWorkspace({ root }).judge(paths))).toEqual(['src/a.ts']);
});

it('matches nothing outside the root', async () => {
  await expect(analyse({ root: scratch(FILES), paths: [path.join(scratch(FILES), 'src/a.ts')] })).rejects.toThrow('nothing matches');
});

it.each<[object, readonly string[], string?]>([
  [{ rules: 'require-timeout', paths: 'src/a.ts' }, ['src/a.ts']],
  [{ rules: new Set(['require-backoff']) }, []],
  [{ rules: null, preset: null, contexts: null, onProgress: null, config: null, buffers: false }, BOTH],
  [{ contexts: 'server,browser' }, BOTH],
  [{ buffers: new Map([['src/a.ts', '']]).entries() }, ['src/b.ts']],
  [{ examples: true }, BOTH, 'not a list of folders'],
  [{ buffers: ['src/a.ts'] }, BOTH, 'has no text'],
  [{ hotspots: 'yes' }, BOTH, 'so it is off'],
])('runs with %j', async (options, expected, warning) => {
  const analysis = await analyse({ root: scratch(FILES), ...options });
  expect(reported(analysis)).toEqual(expected);
  expect(analysis.warnings.map(({ message }) => message)).toEqual(warning ? [expect.stringContaining(warning)] : []);
});

it.each<[object, string]>([
  [{ rules: ['require-timeouts'] }, "did you mean 'require-timeout'"],
  [{ contexts: ['backend'] }, "unknown context 'backend'; the contexts are server"],
  [{ contexts: ['server', false] }, "unknown context 'false'"],
  [{ preset: 'stric' }, "did you mean 'strict'"],
])('refuses the unknown name in %j', async (wrong, message) => {
  const options = { root: scratch(FILES), ...wrong };
  await expect(analyse(options)).rejects.toMatchObject({ name: 'InputError', message: expect.stringContaining(message) as string });
  expect(() => openWorkspace(options)).toThrow(message);
});

it('leaves out a buffer that is larger than a file may be', async () => {
  const large = `export const one = 1;${' '.repeat(10 * 2 ** 20)}`;
  const root = scratch(FILES);
  expect((await analyse({ root, buffers: new Map([['src/a.ts', large]]) })).notCheckedInFull).toEqual(['src/a.ts']);
  const workspace = openWorkspace({ root });
  workspace.update('src/b.ts', large);
  expect(workspace.judge().warnings).toEqual([{ path: 'src/b.ts', message: 'left out: it is larger than 10 MiB' }]);
});

it.each<[string, unknown]>([
  ['rules', { 'require-timeout': { reportCalls: true } }],
  ['config', { preset: 'all' }],
  ['paths', [1]],
  ['contexts', {}],
  ['buffers', { 'src/a.ts': '' }],
  ['buffers', [['src/a.ts', 1]]],
  ['onProgress', true],
])('refuses %s: %j by name', async (name, value) => {
  const options = { root: scratch(FILES), [name]: value };
  await expect(analyse(options)).rejects.toThrow(`\`${name}\` must be`);
  expect(() => openWorkspace(options)).toThrow(InputError);
});

it('takes reportCalls without a warning', async () => {
  const root = scratch({
    'package.json': '{"dependencies":{"axios":"^1.7.0"}}',
    'src/index.js':
      "import axios from 'axios';\nconst http = axios.create({ baseURL: process.env.URL });\nexport const items = () => http.get('/items');\n",
  });
  const { findings, warnings } = await analyse({ root, reportCalls: true });
  expect([(await analyse({ root })).findings.length, findings.length, warnings]).toEqual([1, 2, []]);
});

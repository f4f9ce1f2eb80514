import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { scratch } from '../support/scratch.ts';

const project = new URL('../../', import.meta.url);
const read = (path: string) => readFileSync(new URL(path, project), 'utf8');
const [, source = '', rows = ''] = /## Why a site was missed.*?```ts\n(.*?)```.*?```text\n(.*?)\n```/s.exec(read('CONTRIBUTING.md')) ?? [];

function why(text: string, ...args: string[]) {
  const root = scratch({ 'src/index.ts': text });
  return spawnSync(process.execPath, ['bench/run.mjs', 'bench/why/why.ts', root, ...args], { cwd: project, encoding: 'utf8' });
}

it('explains the miss of CONTRIBUTING.md on one screen, with true source lines', () => {
  const { stdout } = why(source, 'src/index.ts:3', 'require-backoff');
  for (const row of rows.split('\n')) expect(stdout).toContain(row.trim());
  expect(stdout.split('\n').length).toBeLessThan(45);
  const [, file = '', line] = /isRetry = false +(\S+):(\d+)/.exec(stdout) ?? [];
  expect(read(`src/${file}`).split('\n')[Number(line) - 1]).toContain('function isRetry(');
});

it('gives the verdict of a lock, and narrows to one function', () => {
  const lock = `import axios from 'axios'; import Redlock from 'redlock';
    export const pay = () => new Redlock([]).using(['a'], 5000, async () => { await axios.post('https://bank.acme.dev/payouts', {}); });`;
  expect(why(lock, 'src/index.ts:2', 'require-fencing', '--in', 'criticalSection').stdout).toMatch(/^breaks: .+\n\n {2}criticalSection = /);
});

it.each([
  ['src/index.ts', 'expected FILE:LINE'],
  ['src/index.ts:99', 'no such line'],
])('refuses %s', (place, message) => {
  const { status, stderr } = why(source, place, 'require-backoff');
  expect([status, stderr.includes(message)]).toEqual([2, true]);
});

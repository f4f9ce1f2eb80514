import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { installProgram } from '../../scripts/programs.mjs';
import { codeBlocks } from '../support/code-blocks.ts';
import { scratch } from '../support/scratch.ts';

const root = path.resolve(import.meta.dirname, '../..');
const turbo = path.join(await installProgram('turbo'), 'bin/turbo');
const OFFLINE = { TURBO_TELEMETRY_DISABLED: '1', TURBO_NO_UPDATE_NOTIFIER: '1', TURBO_DAEMON: 'false' };

function node(cwd: string, script: string, ...args: readonly string[]): string {
  const env = { ...process.env, ...OFFLINE, TMPDIR: scratch() };
  return execFileSync(process.execPath, [script, ...args], { cwd, env, encoding: 'utf8', stdio: 'pipe' });
}

function cachedServices(demo: string): readonly string[] {
  const plan = node(demo, turbo, 'run', 'review', '--cache=local:rw', '--dry=json');
  const { tasks } = JSON.parse(plan) as { tasks: { package: string; cache: { status: string } }[] };
  return tasks
    .filter(({ cache }) => cache.status === 'HIT')
    .map((task) => task.package)
    .sort();
}

it('reviews the demo under Turborepo, repeats only what changed, and merges the reports', () => {
  const log = node(root, 'scripts/demo-turbo.mjs');
  const runs = log
    .split('\n== ')
    .slice(1)
    .map((run) => [...run.matchAll(/(\w+):review: cache (\w+)/g)]);
  expect(runs.map((tasks) => tasks.map((task) => task.slice(1).join(' ')).sort())).toEqual([
    ['orders miss', 'payments miss', 'shipping miss'],
    ['orders hit', 'payments hit', 'shipping hit'],
    ['orders miss', 'payments miss', 'shipping hit'],
  ]);
  const demo = path.dirname(/Merged page: (.+)/.exec(log)?.[1] ?? '');
  const read = (file: string): string => readFileSync(path.join(demo, file), 'utf8');
  expect(read('review.html')).toContain('from 3 reports of demo');
  expect(read('payments/review.json')).toContain('"ms": 3000');
  expect(read('turbo.json')).toBe(codeBlocks('reference/reviews-in-ci.md', 'json').find((block) => block.includes('globalDependencies')));

  for (const input of ['k8s/mesh.yaml', 'fallacies.config.json', 'design-review.yml']) {
    const before = read(input);
    expect(cachedServices(demo)).toEqual(['orders', 'payments', 'shipping']);
    writeFileSync(path.join(demo, input), `${before}\n`);
    expect(cachedServices(demo)).toEqual([]);
    writeFileSync(path.join(demo, input), before);
  }
});

import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import { fetching, GIT_ENV, write } from '../support/git-repository.ts';
import { fallacies, reported } from '../support/real-cli.ts';
import { runCli } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';

const FILE = 'fallacies-baseline.json';
const SOURCES = { 'a.ts': fetching('a'), 'b.ts': fetching('b'), 'c.ts': fetching('c') };

function storedPaths(root: string) {
  const { findings } = JSON.parse(readFileSync(path.join(root, FILE), 'utf8')) as { findings: { path: string }[] };
  return findings.map((entry) => entry.path);
}

/** Runs `baseline`, and does something else between its first analysis and its write. */
function baselineAround(root: string, paths: string[], meanwhile: () => Promise<unknown>) {
  let done: Promise<unknown> | undefined;
  return runCli(['baseline', ...paths], {
    cwd: root,
    env: GIT_ENV,
    analyse: async (...request) => {
      const analysis = await analyse(...request);
      await (done ??= meanwhile());
      return analysis;
    },
  });
}

describe('baseline beside another run', () => {
  it('keeps the entries of every run, whichever paths they take and whenever they end', async () => {
    const run = fc.record({ paths: fc.subarray(Object.keys(SOURCES), { minLength: 1 }), delay: fc.nat(3) });
    await fc.assert(
      fc.property(fc.array(run, { minLength: 2, maxLength: 3 }), async (runs) => {
        const root = scratch({ '.git/': '', ...SOURCES });
        const results = await Promise.all(runs.map(({ paths, delay }) => baselineAround(root, paths, () => sleep(delay))));
        const expected = [...new Set(runs.flatMap(({ paths }) => paths))].sort();
        expect(results.map(({ code }) => code)).toEqual(runs.map(() => 0));
        expect(storedPaths(root)).toEqual(expected);
        expect(results.reduce((sum, { stdout }) => sum + Number(/(\d+) added/.exec(stdout)?.[1]), 0)).toBe(expected.length);
      }),
      { seed: 7, numRuns: 8 },
    );
  });

  it('keeps an entry for code that was written after its own analysis', async () => {
    const root = scratch({ '.git/': '', 'a.ts': fetching('a'), 'b.ts': 'export {};\n' });
    const { stdout } = await baselineAround(root, [], () => {
      write(root, 'b.ts', fetching('b'));
      return fallacies(root, 'baseline', 'b.ts');
    });
    expect(stdout).toBe(`${FILE}: 2 accepted (1 added, 0 removed)\n`);
    expect(await reported(root)).toEqual([]);
  });

  it('waits for the lock, and then reads the file again', async () => {
    const root = scratch({ '.git/': '', ...SOURCES });
    await fallacies(root, 'baseline', 'b.ts');
    const others = readFileSync(path.join(root, FILE), 'utf8');
    rmSync(path.join(root, FILE));
    mkdirSync(path.join(root, `${FILE}.lock`));
    const finishOtherRun = () => {
      write(root, FILE, others);
      rmSync(path.join(root, `${FILE}.lock`), { recursive: true });
    };
    await baselineAround(root, ['a.ts'], () => Promise.resolve(setTimeout(finishOtherRun, 200)));
    expect(storedPaths(root)).toEqual(['a.ts', 'b.ts']);
  });
});

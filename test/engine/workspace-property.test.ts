import { readdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { analyse, InputError, openWorkspace, type Analysis } from '../../src/index.ts';
import { layOut } from '../support/lay-out.ts';
import { apply, changes, START } from '../support/repository-changes.ts';
import { sample } from '../support/sample.ts';

const numRuns = Number(process.env.PROPERTY_RUNS ?? 25);
const seed = Number(process.env.PROPERTY_SEED ?? 1);
const REPOSITORIES = path.resolve(import.meta.dirname, '../../fixtures/repositories');

function resultsIn({ findings, judgements, hotspots = [] }: Analysis, file: string) {
  // A rank is relative to the other findings of a run.
  const unranked = findings.map((finding) => ({ ...finding, rank: undefined }));
  return [unranked, judgements, hotspots].map((list) => list.filter(({ location }) => location.path === file));
}

async function outcome(run: () => Analysis | Promise<Analysis>): Promise<Analysis | string> {
  try {
    return { ...(await run()), sites: [] };
  } catch (error) {
    if (error instanceof InputError) return error.message;
    throw error;
  }
}

const steps = fc.record({
  change: changes,
  unsaved: fc.boolean(),
  judged: fc.constantFrom(undefined, undefined, 'api/src/main.ts', 'api/src/load.ts', 'lib/src/client.ts'),
});

it(
  'a workspace equals a fresh run after any edits, additions, renames and deletions',
  async () => {
    const counts = new Set<number>();
    const property = fc.property(fc.array(steps, { minLength: 3, maxLength: 10 }), async (sequence) => {
      const root = layOut(new Map([...START, ['.git/HEAD', '']]));
      try {
        const workspace = openWorkspace({ root, hotspots: true });
        const buffers = new Map<string, string>();
        workspace.judge();
        for (const { change, unsaved, judged } of sequence) {
          const text = 'write' in change && unsaved && /\.[jt]sx?$/.test(change.write) ? change.text : undefined;
          if (text === undefined) apply(root, change);
          if ('write' in change) {
            if (buffers.delete(change.write) || text !== undefined) workspace.update(change.write, text);
            if (text !== undefined) buffers.set(change.write, text);
          }
          const live = await outcome(() => workspace.judge(judged && [judged]));
          // Asking for a deleted or ignored file is an error, which a fresh run gives only for the same path.
          const paths = typeof live === 'string' && live.startsWith('nothing matches') && judged ? [judged] : [];
          const fresh = await outcome(() => analyse({ root, hotspots: true, buffers, paths }));
          if (judged === undefined || typeof live === 'string' || typeof fresh === 'string') expect(live).toEqual(fresh);
          else expect(resultsIn(live, judged)).toEqual(resultsIn(fresh, judged));
          if (typeof fresh !== 'string') counts.add(fresh.findings.length);
        }
      } finally {
        rmSync(root, { recursive: true });
      }
    });
    await fc.assert(property, { numRuns, seed, endOnFailure: true });
    expect(counts.size).toBeGreaterThan(2);
  },
  20_000 + numRuns * 5_000,
);

it.each(readdirSync(REPOSITORIES))('each file of %s, judged alone after a change, has the results of a full run', async (name) => {
  const options = { root: path.join(REPOSITORIES, name), preset: 'all', hotspots: true } as const;
  const full = await analyse(options);
  const workspace = openWorkspace(options);
  const judgedFiles = full.files.filter(({ judged }) => judged).map((file) => file.path);
  const rulesIn = (file: string) => full.findings.filter(({ location }) => location.path === file).map(({ rule }) => rule);
  for (const file of sample(judgedFiles, (one) => rulesIn(one)[0] ?? 'clean')) {
    workspace.update(file, '');
    workspace.judge([file]);
    workspace.update(file, undefined);
    expect(resultsIn(workspace.judge([file]), file), file).toEqual(resultsIn(full, file));
  }
  expect(full.findings).not.toEqual([]);
});

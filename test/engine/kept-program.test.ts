/** A workspace that keeps its program must judge every file as a fresh run does, whatever was edited. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { Workspace } from '../../src/engine/index.ts';
import type { Analysis } from '../../src/index.ts';
import { Ledger } from '../../src/link/query/ledger.ts';
import { EDITS } from '../support/source-edits.ts';

const numRuns = Number(process.env.PROPERTY_RUNS ?? 8);
const seed = Number(process.env.PROPERTY_SEED ?? 1);
const EDITS_PER_RUN = 3;

const rowsOf = ({ judgements, findings, hotspots, warnings }: Analysis) =>
  [judgements, findings, hotspots, warnings].flatMap((list) => list.map((one) => JSON.stringify(one))).sort();

/** The kept and the fresh results after each batch of edits. */
async function* session(name: string) {
  const root = path.resolve(import.meta.dirname, '../../fixtures/repositories', name);
  const options = { root, contexts: ['server'], preset: 'all', hotspots: true } as const;
  const [kept, fresh] = [new Workspace(options, { keepsProgram: true }), new Workspace(options)];
  const files = [...kept.revision.paths];
  const judgeKept = () => rowsOf(kept.revision.analyseFiles({ files, hotspotsAnsweredBy: 'all-files' }));
  judgeKept();
  const edit = fc.noBias(fc.tuple(fc.constantFrom(...files), fc.constantFrom(...Object.keys(EDITS)), fc.nat(99)));
  for (const edits of await fc.sample(fc.array(edit, { minLength: EDITS_PER_RUN, maxLength: EDITS_PER_RUN }), { numRuns, seed })) {
    for (const [file, kind, choice] of edits) {
      const text = EDITS[kind](readFileSync(path.join(root, file), 'utf8'), choice);
      for (const workspace of [kept, fresh]) workspace.update(file, text);
    }
    yield { edits: edits.join(' '), kept: judgeKept(), fresh: rowsOf(fresh.revision.analyse()) };
  }
}

afterEach(() => vi.restoreAllMocks());

it.each(['bullmq-worker', 'commonjs-legacy', 'express-payments', 'fastify-catalog'])(
  'equals a fresh run after random edits of %s',
  async (name) => {
    const continued = vi.spyOn(Ledger.prototype, 'edit');
    for await (const { edits, kept, fresh } of session(name)) expect(kept, edits).toEqual(fresh);
    expect(continued.mock.calls.length).toBeGreaterThan(numRuns / 2);
  },
  numRuns * 15_000,
);

it('differs from a fresh run if an edit outdates nothing', async () => {
  vi.spyOn(Ledger.prototype, 'edit').mockReturnValue();
  await expect(async () => {
    for await (const { kept, fresh } of session('bullmq-worker')) expect(kept).toEqual(fresh);
  }).rejects.toThrow('to deeply equal');
});

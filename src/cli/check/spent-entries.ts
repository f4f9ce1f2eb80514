/** `--new-since`: an entry whose finding was gone before the branch began accepts nothing, or a fixed fault could return unseen. */
import { InputError } from '../../base/input-error.ts';
import { Baseline, type BaselineEntry } from '../../baseline/index.ts';
import { baselineAt } from '../../engine/baseline.ts';
import { matchRunWithMoves } from '../baseline/match-run.ts';
import type { Snapshot } from '../git/snapshot.ts';
import type { Preexisting } from './new-since.ts';

/** The fingerprints of the entries that the base's own baseline held, and that matched nothing there. Only those of judged code are certain. */
export async function spentEntries(root: string, snapshots: readonly Snapshot[], earlier: Preexisting): Promise<ReadonlySet<string>> {
  const held = new Baseline(snapshots.flatMap((snapshot) => entriesIn(root, snapshot)));
  const spent = new Set(held.entries.filter(({ path }) => !earlier.damaged.has(path)).map(({ fingerprint }) => fingerprint));
  for (const { analysis } of earlier.bases) {
    for (const { fingerprint } of (await matchRunWithMoves(held, { analysis })).values()) spent.delete(fingerprint);
  }
  return spent;
}

/** The branch may be the one that repairs the file, so one that cannot be read holds nothing. */
function entriesIn(root: string, snapshot: Snapshot): readonly BaselineEntry[] {
  try {
    return baselineAt(root, snapshot)?.entries ?? [];
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return [];
  }
}

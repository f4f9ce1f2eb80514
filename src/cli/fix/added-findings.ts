/** Finds an edit after which `check` would fail on something new. */
import type { Finding } from '../../../rules/shared/core/finding.ts';
import { fails } from '../threshold.ts';
import { Batch } from './batch.ts';

/** The first edit of a batch that adds a blocking finding. `findingsWith` analyses the code with some of the edits applied. */
export function firstEditThatAddsFinding(
  batch: Batch,
  before: readonly Finding[],
  findingsWith: (edits: Batch) => readonly Finding[],
): { readonly index: number; readonly added: Finding } | undefined {
  const known = before.filter(blocks);
  const addedBy = (edits: Batch): Finding | undefined =>
    findingsWith(edits).find((finding) => blocks(finding) && !known.some((old) => edits.isSameSite(old, finding)));
  let added = addedBy(batch);
  if (added === undefined) return undefined;
  // The new finding can be far from its cause, or need several edits together, so search by halves.
  let [first, last] = [0, batch.findings.length - 1];
  while (first < last) {
    const middle = Math.floor((first + last) / 2);
    const found = addedBy(new Batch(batch.findings.slice(0, middle + 1)));
    if (found === undefined) first = middle + 1;
    else [last, added] = [middle, found];
  }
  return { index: last, added };
}

function blocks(finding: Finding): boolean {
  return fails([finding], 'medium');
}

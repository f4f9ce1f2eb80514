/** Finds the edits after which `check` would fail on something new. */
import type { Finding } from '../../../rules/shared/core/finding.ts';
import { fails } from '../threshold.ts';
import { Batch } from './batch.ts';

/**
 * Edits of a batch, each with a blocking finding that it adds. Empty if the batch adds none; otherwise the other edits may add more.
 * `findingsWith` analyses the code with some of the edits applied.
 */
export function editsThatAddFindings(
  batch: Batch,
  before: readonly Finding[],
  findingsWith: (edits: Batch) => readonly Finding[],
): ReadonlyMap<Finding, Finding> {
  const known = before.filter(blocks);
  const addedBy = (edits: Batch): readonly Finding[] =>
    findingsWith(edits).filter((finding) => blocks(finding) && !known.some((old) => edits.isSameSite(old, finding)));
  const allAdded = addedBy(batch);
  let [added] = allAdded;
  if (added === undefined) return new Map();

  const citedEdits = allAdded.flatMap((finding) => {
    const edit = editCitedBy(finding, batch);
    return edit === undefined ? [] : [[edit, finding] as const];
  });
  const suspects = new Map(citedEdits);
  const removedWithThem = (): number => allAdded.length - addedBy(new Batch(batch.findings.filter((one) => !suspects.has(one)))).length;
  if (suspects.size > 0 && removedWithThem() >= citedEdits.length) return suspects;

  // The new finding can be far from its cause, so search by halves. Each step analyses the whole repository.
  let [first, last] = [0, batch.findings.length - 1];
  while (first < last) {
    const middle = Math.floor((first + last) / 2);
    const [found] = addedBy(new Batch(batch.findings.slice(0, middle + 1)));
    if (found === undefined) first = middle + 1;
    else [last, added] = [middle, found];
  }
  const edit = batch.findings[last];
  return new Map(edit && [[edit, added]]);
}

/** The edit inside the new finding or its evidence, if there is only one. */
function editCitedBy(added: Finding, batch: Batch): Finding | undefined {
  const cited = batch.findings.filter(({ location: { path, start } }) => {
    const offset = batch.offsetAfter(path, start.offset);
    return [added, ...added.related].some(({ location: at }) => at.path === path && at.start.offset <= offset && offset < at.end.offset);
  });
  return cited.length === 1 ? cited[0] : undefined;
}

function blocks(finding: Finding): boolean {
  return fails([finding], 'medium');
}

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
  if (citedEdits.length > 0) return new Map(citedEdits);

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

/** An edit that is alone inside the new finding, or inside a piece of its evidence. */
function editCitedBy(added: Finding, batch: Batch): Finding | undefined {
  const editsIn = ({ path, start, end }: Finding['location']): readonly Finding[] =>
    batch.findings.filter(({ location }) => {
      const offset = location.path === path ? batch.offsetAfter(path, location.start.offset) : -1;
      return start.offset <= offset && offset < end.offset;
    });
  return [added, ...added.related].map(({ location }) => editsIn(location)).find(({ length }) => length === 1)?.[0];
}

function blocks(finding: Finding): boolean {
  return fails([finding], 'medium');
}

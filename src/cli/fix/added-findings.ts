/**
 * Finds the edits after which `check` would fail on something new, as when a timeout outlasts the lock around it.
 * Each trial of some edits analyses the whole repository, so the search tries to need few.
 */
import type { Finding } from '../../../rules/shared/core/finding.ts';
import { fails } from '../threshold.ts';
import { Batch } from './batch.ts';

/** An edit is known by the finding that it mends. */
type Edit = Finding;

/** Edits, each with a blocking finding that it adds. */
type Blame = ReadonlyMap<Edit, Finding>;

/** Some edits, and the blocking findings that they add together. */
interface Trial {
  readonly batch: Batch;
  readonly added: readonly Finding[];
}

type RunTrial = (batch: Batch) => Trial;

/**
 * Empty if the batch adds no blocking finding; otherwise the edits that are not blamed may add more.
 * `findingsWith` analyses the code with some of the edits applied.
 */
export function editsThatAddFindings(batch: Batch, before: readonly Finding[], findingsWith: (edits: Batch) => readonly Finding[]): Blame {
  const known = before.filter(blocks);
  const runTrial: RunTrial = (edits) => ({
    batch: edits,
    added: findingsWith(edits).filter((finding) => blocks(finding) && !known.some((old) => edits.isSameSite(old, finding))),
  });
  const whole = runTrial(batch);
  if (whole.added.length === 0) return new Map();
  return blameCitedEdits(whole, runTrial) ?? blameByHalves(whole, runTrial);
}

/**
 * The quick search. A new finding points at some edits, and the last of them is its suspect. One trial leaves out all suspects.
 * If that convicts none, the edits before them are the next suspects. It gives up after as many trials as a search by halves takes.
 */
function blameCitedEdits(whole: Trial, runTrial: RunTrial): Blame | undefined {
  let withSuspects = whole;
  for (let round = 0; round < Math.log2(whole.batch.findings.length); round++) {
    const { batch, added } = withSuspects;
    const suspects = new Set(added.flatMap((finding) => editsCitedBy(finding, batch).slice(-1)));
    if (suspects.size === 0) return undefined;
    const withoutSuspects = runTrial(new Batch(batch.findings.filter((edit) => !suspects.has(edit))));
    const blame = convicted(suspects, withSuspects, withoutSuspects);
    if (blame.size > 0) return blame;
    withSuspects = withoutSuspects;
  }
  return undefined;
}

/**
 * The suspects whose finding went away without them. The finding must cite no second edit that is in doubt,
 * since the suspect may be harmless once that one is refused.
 */
function convicted(suspects: ReadonlySet<Edit>, withThem: Trial, withoutThem: Trial): Blame {
  const remaining = new Set(withoutThem.added.map((finding) => originalSite(finding, withoutThem.batch)));
  const gone = withThem.added.filter((finding) => !remaining.has(originalSite(finding, withThem.batch)));
  const inDoubt = new Set([...suspects, ...withoutThem.added.flatMap((finding) => editsCitedBy(finding, withoutThem.batch))]);
  const blame = new Map<Edit, Finding>();
  for (const finding of gone) {
    const [suspect, another] = editsCitedBy(finding, withThem.batch).filter((edit) => inDoubt.has(edit));
    if (suspect !== undefined && another === undefined) blame.set(suspect, finding);
  }
  return blame;
}

/** The slow search, which also finds a cause that is not cited. It blames the first edit that adds a finding together with those before it. */
function blameByHalves({ batch: { findings: edits }, added }: Trial, runTrial: RunTrial): Blame {
  let [finding] = added;
  let [first, last] = [0, edits.length - 1];
  while (first < last) {
    const middle = Math.floor((first + last) / 2);
    const [found] = runTrial(new Batch(edits.slice(0, middle + 1))).added;
    if (found === undefined) {
      first = middle + 1;
    } else {
      last = middle;
      finding = found;
    }
  }
  const edit = edits[last];
  return new Map(edit && finding ? [[edit, finding]] : []);
}

/** The edits inside a new finding or its related places, in the order of the batch. */
function editsCitedBy(added: Finding, batch: Batch): readonly Edit[] {
  return batch.findings.filter(({ location: { path, start } }) => {
    const offset = batch.offsetAfter(path, start.offset);
    return [added, ...added.related].some(({ location: at }) => at.path === path && at.start.offset <= offset && offset < at.end.offset);
  });
}

/** A finding's rule and its place in the unedited text, which are the same in every trial. */
function originalSite({ rule, location: { path, start } }: Finding, batch: Batch): string {
  return [rule, path, batch.offsetBefore(path, start.offset)].join('\n');
}

function blocks(finding: Finding): boolean {
  return fails([finding], 'medium');
}

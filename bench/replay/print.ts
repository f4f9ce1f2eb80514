/** The text of a replay: each red change, and the totals. */
import { GATES, type Failure, type Gate } from './gates.ts';
import type { Label } from './history.ts';

export interface Replayed {
  /** `OWNER/NAME@COMMIT` */
  readonly name: string;
  readonly failures: readonly Failure[];
  /** Of its blocking findings. */
  readonly labels: readonly Label[];
}

/** Empty for a green change, unless it is known to bring a bug. */
export function linesOf(change: Replayed): readonly string[] {
  if (change.failures.length === 0) return addsBug(change) ? [`${change.name} is green, but adds a finding labelled as a bug`] : [];
  const rows = change.failures.map((failure) => {
    const { location, rule, messageId } = failure.finding;
    const label = labelOf(failure, change);
    const facts = [
      failure.gates.join(' and '),
      failure.isOnChangedLine ? 'changed line' : 'untouched line',
      ...(label ? [label.notNew ? `${label.label}, not new` : label.label] : []),
    ];
    return `  ${location.path}:${location.start.line} ${rule} ${messageId} (${facts.join('; ')})`;
  });
  return [change.name, ...rows];
}

export function totalsOf(changes: readonly Replayed[]): readonly string[] {
  const withBug = changes.filter(addsBug);
  const perGate = GATES.flatMap((gate) => {
    const redOnlyFor = (test: (failure: Failure, change: Replayed) => boolean): number =>
      changes.filter((change) => isRed(change, gate) && under(gate, change).every((failure) => test(failure, change))).length;
    const labelled = [
      `  only for findings labelled as not new: ${redOnlyFor((failure, change) => labelOf(failure, change)?.notNew === true)}`,
      `  only for findings without a label: ${redOnlyFor((failure, change) => labelOf(failure, change) === undefined)}`,
      `  of the changes that add a bug: ${withBug.filter((change) => isRed(change, gate)).length} of ${withBug.length}`,
    ];
    return [
      `red under ${gate}: ${redOnlyFor(() => true)}`,
      `  with no finding on a changed line: ${redOnlyFor(({ isOnChangedLine }) => !isOnChangedLine)}`,
      ...(changes.some(({ labels }) => labels.length > 0) ? labelled : []),
    ];
  });
  const disputed = changes.filter((change) => isRed(change, 'new-since') !== isRed(change, 'baseline'));
  return [`changes: ${changes.length}`, ...perGate, `red under one gate only: ${disputed.length}`];
}

function under(gate: Gate, { failures }: Replayed): readonly Failure[] {
  return failures.filter(({ gates }) => gates.includes(gate));
}

function isRed(change: Replayed, gate: Gate): boolean {
  return under(gate, change).length > 0;
}

function addsBug({ labels }: Replayed): boolean {
  return labels.some(({ label, notNew }) => label === 'bug' && !notNew);
}

function labelOf({ finding: { location, rule } }: Failure, { labels }: Replayed): Label | undefined {
  return labels.find((label) => label.path === location.path && label.line === location.start.line && label.rule === rule);
}

/** The short names of entries: R1, D1, A1. An entry without a number goes by its id. */
import type { Review, TrackedEntry } from '../../../checklist/index.ts';

export type RecordedRisks = Pick<Review, 'reviewerRisks' | 'closedRisks'>;

export function labelOf(letter: 'R' | 'D' | 'A', { id, number }: Pick<TrackedEntry, 'id' | 'number'>): string {
  return number === undefined ? id : `${letter}${number}`;
}

/** `R1, early-ack, R4 (fixed)` */
export function riskLabels(named: Partial<Pick<TrackedEntry, 'risks' | 'closedRisks'>>, review: RecordedRisks): string {
  const open = (named.risks ?? []).map((id) => labelOf('R', review.reviewerRisks?.find((risk) => risk.id === id) ?? { id }));
  const closed = (named.closedRisks ?? []).map((id) => {
    const risk = review.closedRisks?.find((one) => one.id === id);
    return `${labelOf('R', risk ?? { id })} (${risk?.outcome.status ?? 'closed'})`;
  });
  return [...open, ...closed].join(', ');
}

/** The labels of the entries that name one of the risks. */
export function labelsNaming(letter: 'D' | 'A', entries: readonly TrackedEntry[] | undefined, ids: readonly string[]): string {
  return (entries ?? []).flatMap((entry) => (entry.risks.some((id) => ids.includes(id)) ? labelOf(letter, entry) : [])).join(', ');
}

/** In the reviewer's order. Those of an earlier release are numbered as they come. */
export function decisionsOf({ decisions = [] }: Review): NonNullable<Review['decisions']> {
  return decisions.map((decision, index) => ({ number: index + 1, ...decision })).sort((a, b) => a.number - b.number);
}

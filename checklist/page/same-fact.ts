/** Which places of questions only repeat a finding or a risk. */
import type { RiskId } from '../guidelines/risk-kinds.ts';
import { lineKey } from '../model/place.ts';
import type { ProblemPlace, QuestionPlace, Review } from '../model/review.ts';

/** The kinds of problem that state the same fact as another kind of problem or row. */
export const SAME_FACT: Readonly<Partial<Record<string, string>>> = {
  'dual-write': 'separate-writes',
  'lost-update': 'check-then-write',
  'check-then-act': 'check-then-write',
  'call-in-transaction': 'open-transaction',
  'floating-publish': 'unawaited-work',
  'swallowed-error': 'failure-continues',
  'early-ack': 'failure-continues',
  'double-payment': 'keyless-payment',
} satisfies Partial<Record<RiskId, string>>;

/** The ids of the places that were marked as a risk which is still open. After a change they are open again, and that risk is rechecked. */
export function placesOfOpenRisks({ hotspotAnswers = [], reviewerRisks = [] }: Review): ReadonlySet<string> {
  const marked = hotspotAnswers.filter(({ risk }) => reviewerRisks.some(({ id }) => id === risk));
  return new Set(marked.flatMap(({ fingerprint, also = [] }) => [fingerprint, ...also]));
}

/** Two functions that only share a helper are different code. */
export function isSameCode({ at, lines = [] }: Pick<ProblemPlace, 'at' | 'lines'>, place: QuestionPlace): boolean {
  if (lineKey(at) === lineKey(place.at)) return true;
  const cited = new Set(lines.map(lineKey));
  return cited.has(lineKey(place.at)) && place.also.some((other) => cited.has(lineKey(other)));
}

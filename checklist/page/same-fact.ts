/** Which places of questions only repeat a finding. */
import type { RiskId } from '../guidelines/risk-kinds.ts';
import { lineKey } from '../model/place.ts';
import type { ProblemPlace, QuestionPlace } from '../model/review.ts';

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

/** Two functions that only share a helper are different code. */
export function isSameCode({ at, lines = [] }: Pick<ProblemPlace, 'at' | 'lines'>, place: QuestionPlace): boolean {
  if (lineKey(at) === lineKey(place.at)) return true;
  const cited = new Set(lines.map(lineKey));
  return cited.has(lineKey(place.at)) && place.also.some((other) => cited.has(lineKey(other)));
}

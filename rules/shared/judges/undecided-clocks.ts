import type { ClockDecision } from '../../../src/link/program-facts.ts';
import { unknown, type SiteVerdict } from '../core/define-rule.ts';

/** An unknown verdict for each reading that could not be followed far enough to rule out this use. */
export function undecidedClocks(clocks: readonly ClockDecision[], use: NonNullable<ClockDecision['undecided']>): SiteVerdict<never>[] {
  return clocks
    .filter(({ undecided }) => undecided === use)
    .map(({ location }) => unknown(location, { reason: 'the search for what depends on this time reached its limit' }));
}

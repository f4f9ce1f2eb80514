/** Builds the `ClockDecision` sites that the recognisers return. */
import type { Answer } from '../../../link/callgraph/index.ts';
import { locate, type FileUnit, type Span } from '../../../link/ir/index.ts';
import type { ClockDecision, Related } from '../../../link/program-facts.ts';
import type { ClockReading } from '../../../models/clock/index.ts';

type Details = Omit<ClockDecision, 'location' | 'clock' | 'readings'>;

/** A site at `span`. The readings, where known, become its related locations. */
export function decisionAt(unit: FileUnit, span: Span, details: Details, ...readings: (ClockReading | undefined)[]): ClockDecision {
  const known = readings.filter((reading) => reading !== undefined);
  return {
    location: locate(unit, span),
    clock: known.some(({ clock }) => clock === 'monotonic') ? 'monotonic' : 'wall',
    ...details,
    readings: known.map(placeOfReading),
  };
}

export function placeOfReading({ unit, call }: ClockReading): Related {
  return { location: locate(unit, call.span), message: 'the clock is read here' };
}

/** A site that is reported at the clock reading itself. */
export function decisionAtReading(reading: ClockReading, decides: ClockDecision['decides'], subject: string): ClockDecision {
  return decisionAt(reading.unit, reading.call.span, { decides, subject }, reading);
}

/** Keeps the decision if a search confirms it, drops it if the search rules it out, and marks it undecided if the search hit a limit. */
export function confirmedBy(searchResult: Answer, decision: ClockDecision | undefined): ClockDecision | undefined {
  if (decision === undefined || searchResult === 'no') return undefined;
  if (searchResult === 'yes') return decision;
  return { ...decision, decides: 'none', undecided: decision.decides === 'lease' ? 'lease' : 'order' };
}

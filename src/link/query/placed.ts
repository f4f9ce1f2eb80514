/** Records a limit or a fault that concerns one piece of code. It has its place from the start, so it marks no other code. */
import type { Span } from '../../extract/file-facts.ts';
import type { FileUnit } from '../ir/unit.ts';
import { defineLocalQuery } from './query.ts';
import { replay, type PlacedLimit, type Trace } from './truncation.ts';

/** Returns the function that records that the running search lacks something about the code at a span. */
export function definePlacedLimit(limit: PlacedLimit['limit']): (unit: FileUnit, span: Span) => void {
  // Traces are joined by identity, so each place has one.
  const traceAt = defineLocalQuery((span: Span, { path }: FileUnit): Trace => [{ limit, path, span, lost: true }]);
  return (unit, span) => {
    replay(traceAt(span, unit));
  };
}

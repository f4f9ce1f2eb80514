/** The methods of arrays that call a function for each element. They finish at once, and wait for no promise that it returns. */
import type { CallEvent, FileUnit } from '../../link/ir/index.ts';

export interface ArrayCallback {
  readonly index: number;
  /** What the method does with the callback's results: returns them as a list, returns the last one, or does not return them. */
  readonly results: 'listed' | 'last' | 'discarded';
}

const RESULTS = new Map<string, ArrayCallback['results']>([
  ['map', 'listed'],
  ['flatMap', 'listed'],
  ['reduce', 'last'],
  ['reduceRight', 'last'],
  ...['forEach', 'filter', 'find', 'findIndex', 'findLast', 'some', 'every', 'sort', 'toSorted'].map(
    (name) => [name, 'discarded'] as const,
  ),
]);

/** Recognises an array method by its name alone, so the argument may not be a function, as in `users.find(query)`. */
export function arrayCallbackOf(unit: FileUnit, call: CallEvent): ArrayCallback | undefined {
  const method = unit.methodName(call);
  const results = RESULTS.get(method);
  if (results !== undefined) return { index: 0, results };
  const receiver = method === 'from' && call.arguments.length > 1 ? unit.receiver(call) : undefined;
  return receiver?.kind === 'global' && receiver.name === 'Array' ? { index: 1, results: 'listed' } : undefined;
}

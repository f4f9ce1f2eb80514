/** A memoised function as plain data. A serialised copy keeps the results so far, and computes no others. */

export interface Recording<Arguments extends readonly Argument[], Value> {
  readonly results: Map<string, Value>;
  /** Never set; it only carries the type. */
  readonly arguments?: Arguments;
}

type Argument = string | number;

/** A copy of a recording was asked for a result that it lacks. */
export class NotRecordedError extends Error {}

const functions = new WeakMap<object, unknown>();

export function record<Arguments extends readonly Argument[], Value>(compute: (...args: Arguments) => Value): Recording<Arguments, Value> {
  const recording = { results: new Map<string, Value>() };
  functions.set(recording, compute);
  return recording;
}

export function resultOf<Arguments extends readonly Argument[], Value>(recording: Recording<Arguments, Value>, ...args: Arguments): Value {
  const key = args.join('\0');
  if (recording.results.has(key)) return recording.results.get(key) as Value;
  const compute = functions.get(recording) as ((...args: Arguments) => Value) | undefined;
  if (compute === undefined) throw new NotRecordedError(`no result was recorded for (${args.join(', ')})`);
  const value = compute(...args);
  recording.results.set(key, value);
  return value;
}

import { setFlagsFromString } from 'node:v8';

/**
 * Live examples of the evaluator's `Ref`, whose `id` is no number. Without them, one id from an array of doubles makes V8 replace the
 * hidden class of all such objects, and from then on it converts millions of new ones, each on its first use.
 */
const refShapes: object[] = [];

/** Tunes V8 for a large program that runs once, for seconds. Only the command line calls this, as it owns its process. */
export function tuneV8(): void {
  const ref = { unit: undefined, id: undefined };
  refShapes.push(ref, { unit: undefined, id: undefined, frame: undefined }, { ...ref, frame: undefined });
  try {
    setFlagsFromString('--no-flush-bytecode');
  } catch {
    // The flag only affects speed. Bun 1.3 has no V8, and throws ERR_NOT_IMPLEMENTED.
  }
}

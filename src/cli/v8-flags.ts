import { setFlagsFromString } from 'node:v8';

/** Bytes of bytecode that a function runs before it is optimised; V8 11 has 67,584. */
const INTERRUPT_BUDGET = 400_000;
/** Bytes of bytecode that are inlined into one function; V8 11 has 920. Less makes optimising cheaper. */
const INLINING_BUDGET = 150;

/**
 * Live examples of the evaluator's `Ref`, whose `id` is no number. Without them, one id from an array of doubles makes V8 replace the
 * hidden class of all such objects, and from then on it converts millions of new ones, each on its first use.
 */
const refShapes: object[] = [];

/**
 * Tunes V8 for a large program that runs once, for seconds. With its defaults, V8 11 (Node 20) spends as long optimising as
 * the check takes; later versions have an intermediate tier and no such flag. Only the command line calls this, as it owns its process.
 */
export function tuneV8(): void {
  const ref = { unit: undefined, id: undefined };
  refShapes.push(ref, { unit: undefined, id: undefined, frame: undefined }, { ...ref, frame: undefined });
  try {
    setFlagsFromString('--no-flush-bytecode');
    if (process.versions.v8.startsWith('11.')) {
      setFlagsFromString(`--interrupt-budget=${INTERRUPT_BUDGET} --max-inlined-bytecode-size-cumulative=${INLINING_BUDGET}`);
    }
  } catch {
    // The flags only affect speed. Bun 1.3 has no V8, and throws ERR_NOT_IMPLEMENTED.
  }
}

import type { Program } from './program.ts';
import type { MaybeRef } from './abstract.ts';

/** The string that an expression is known to evaluate to. */
export function stringOf(program: Program, ref: MaybeRef | undefined): string | undefined {
  const value = ref && program.evaluate(ref);
  return value?.is === 'constant' && typeof value.value === 'string' ? value.value : undefined;
}

/** The values that the key of a lock is built from. */
import type { Program, Ref } from '../../../link/values/index.ts';
import { accessOf, argumentsAt, databaseCallee, recordKeysOf, sqlInputs } from '../../../models/side-effects/index.ts';
import type { Primitive } from './acquisition.ts';

/** Undefined if they are unresolved. */
export function keyInputs(program: Program, { key, ref, row, receiver }: Primitive): readonly Ref[] | undefined {
  const callee = databaseCallee(program, ref);
  if (callee !== undefined) return row === undefined ? sqlInputs(program, ref) : recordKeysOf(program, accessOf(program, ref, callee));
  if (key !== undefined) return [key];
  // `new Mutex(redis, key, options).acquire()`.
  return (
    receiver?.creation && argumentsAt(receiver.creation).filter((value) => !['library', 'object'].includes(program.evaluate(value).is))
  );
}

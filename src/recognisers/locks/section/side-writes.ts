/** Writes under a lock that are seldom the reason for it. */
import { COMPLETION_COLUMN, PUBLISH_COMMAND, tokenise } from '../../../link/heuristics/index.ts';
import { argumentId, isSameSyntax } from '../../../link/ir/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { repeatedWriteOf, type SideEffect } from '../../../models/side-effects/index.ts';
import type { CallPath } from './visit-state.ts';

/** A notice for each element of a list is the work itself. */
export function isSideWrite(program: Program, write: SideEffect, callPath: CallPath): boolean {
  const { library, name } = write.callee;
  if (library.category === 'cache') return PUBLISH_COMMAND.test(name) || copiesKey(write);
  return write.repeated === 'write' && repeatedWriteOf(program, { effect: write, hops: [...callPath] }).kind === 'message';
}

/** Only within one function do two texts show that the keys differ. */
function copiesKey({ earlierRead: read, ref, resource: { key } }: SideEffect): boolean {
  if (typeof read !== 'object' || read.ref.unit !== ref.unit || read.ref.call.function !== ref.call.function) return false;
  const isSameKey =
    read.resource.key?.exact === key?.exact || isSameSyntax(ref.unit, argumentId(read.ref.call, 0), argumentId(ref.call, 0));
  return (
    !isSameKey &&
    !ref.call.arguments.slice(1).some(({ value }) => ['binary', 'object', 'result'].includes(ref.unit.value(value)?.kind ?? ''))
  );
}

/** Sets `sent` or `receiptSentAt`, so the lock is there to send once. */
export const marksAsSent = ({ assignments }: SideEffect): boolean =>
  assignments.some(({ column }) => tokenise(column).some((word) => COMPLETION_COLUMN.test(word)));

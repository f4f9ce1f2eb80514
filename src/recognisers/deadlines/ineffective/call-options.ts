/** Finds default call options whose deadline fails healthy calls or ends streams. */
import type { CallOptionsFactory } from '../../../catalog/schema.ts';
import { contains } from '../../../link/ir/index.ts';
import { libraryCalleeOf, possibleValuesOf, type Abstract, type CallRef, type Program } from '../../../link/values/index.ts';
import { usesOfClient } from '../clients/uses.ts';
import { returnedDeadline } from '../options/call-options.ts';
import { addsToClock, durationAsTimestamp, type WrongValue } from './wrong-values.ts';

/** `value` is the option, an object or a function, and `client` is the construction that receives it. */
export function wrongCallOptions(program: Program, factory: CallOptionsFactory, value: Abstract, client: CallRef): WrongValue | undefined {
  if (value.is !== 'function') return expiredDeadline(program, program.property(value, factory.deadline));
  const expired = expiredDeadline(program, returnedDeadline(program, { fn: value, factory, isStream: false }));
  if (expired !== undefined) return expired;
  const ofStreams = possibleValuesOf(returnedDeadline(program, { fn: value, factory, isStream: true }));
  const limitsStreams = ofStreams.every((deadline) => deadline.is === 'computed' && addsToClock(program, deadline.ref));
  return limitsStreams && opensStream(program, factory, client)
    ? { why: 'its deadline also applies to streams', does: 'cuts-streams' }
    : undefined;
}

/** `deadline: 5000`, or `deadline: Date.now() + 5000` outside any function. */
function expiredDeadline(program: Program, deadline: Abstract): WrongValue | undefined {
  if (deadline.is !== 'computed' || !addsToClock(program, deadline.ref)) return durationAsTimestamp(deadline);
  const { functions } = deadline.ref.unit.facts;
  const span = deadline.ref.unit.value(deadline.ref.id)?.span;
  const isInFunction = span === undefined || functions.some((fn) => fn.parent !== undefined && contains(fn.span, span));
  return isInFunction
    ? undefined
    : { why: 'the deadline is computed once, at start-up, so every call after it fails immediately', does: 'fails-at-once' };
}

function opensStream(program: Program, { streamingKinds }: CallOptionsFactory, { unit, call }: CallRef): boolean {
  return usesOfClient(program, unit, call).some(
    ({ blocking, ref }) => blocking || streamingKinds.includes(libraryCalleeOf(program, ref)?.on?.kind ?? ''),
  );
}

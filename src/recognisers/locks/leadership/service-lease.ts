/** A lease of a coordination service, and the calls and listeners that belong to it. */
import type { LeaseFacts } from '../../../catalog/index.ts';
import type { FunctionRef } from '../../../link/callgraph/index.ts';
import { argumentId, callsNamed, chainOf, type CallEvent } from '../../../link/ir/index.ts';
import { argument, libraryCallees, possibleValuesOf } from '../../../link/values/index.ts';
import type { CallRef, OperationCallee, Program } from '../../../link/values/index.ts';
import { callbacksOf, LISTENER_METHODS } from './leader-code.ts';

/** A lease of a coordination service, and the call that creates it. */
export interface ServiceLease {
  readonly ref: CallRef;
  readonly facts: LeaseFacts;
  /** The call that creates the object which renews the lease and emits its events. Undefined if that object is injected. */
  readonly emitter: CallEvent | undefined;
}

/** The operation that a call invokes in the library of the lease. */
export function leaseOperation(program: Program, ref: CallRef, facts: LeaseFacts): OperationCallee | undefined {
  return libraryCallees(program, ref).find(({ library }) => library.leases?.includes(facts));
}

/** The calls of these methods anywhere in the program, except those whose receiver is known to be another object. */
export function possibleCallsOn(program: Program, lease: ServiceLease, methods: readonly string[]): readonly CallRef[] {
  const units = program.files?.flatMap((path) => program.unit(path) ?? []) ?? [lease.ref.unit];
  return units
    .flatMap((unit) => callsNamed(unit, methods).map((call) => ({ unit, call })))
    .filter((ref) => targetsEmitter(program, lease, ref) !== 'no');
}

/** Whether the lease's emitter is `x` in `x.on('lost', …)` or `once(x, 'lost')`. */
export function targetsEmitter(program: Program, { facts, emitter }: ServiceLease, { unit, call }: CallRef): 'yes' | 'no' | 'maybe' {
  const id = unit.receiverId(call) ?? argumentId(call, 0);
  if (id === undefined) return 'no';
  const creationInChain = chainOf(program, unit, call).find(
    (link) => leaseOperation(program, { unit, call: link }, facts)?.name === facts.member,
  );
  if (facts.emitter === 'result' && creationInChain !== undefined) return creationInChain === emitter ? 'yes' : 'no';
  const targets = possibleValuesOf(program.evaluate({ unit, id }));
  const ofLibrary = targets.filter((target) => target.is === 'library').filter(({ library }) => library.leases?.includes(facts));
  if (ofLibrary.some(({ creation }) => creation?.call === emitter)) return 'yes';
  const isUnresolved = targets.some(({ is }) => is === 'unknown' || is === 'parameter' || is === 'element');
  return isUnresolved || ofLibrary.some(({ creation }) => creation === undefined || emitter === undefined) ? 'maybe' : 'no';
}

/** The functions that are known to listen to these events of the lease. */
export function listenersOf(program: Program, lease: ServiceLease, events: readonly string[]): readonly FunctionRef[] {
  return possibleCallsOn(program, lease, LISTENER_METHODS).flatMap((ref) => {
    const event = argument(program, ref, 0);
    const matches = event?.is === 'constant' && events.includes(String(event.value)) && targetsEmitter(program, lease, ref) === 'yes';
    return matches ? callbacksOf(program, ref) : [];
  });
}

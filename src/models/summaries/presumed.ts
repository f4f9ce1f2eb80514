/** Unresolved calls that are presumed to leave the process. */
import { defineSummary } from '../../link/callgraph/index.ts';
import { DATABASE_CALL, NON_IDEMPOTENT_CLIENT_METHOD, REPEATABLE_CLIENT_CALL } from '../../link/heuristics/index.ts';
import { isUsedAsPromise, type FileUnit, type FunctionId } from '../../link/ir/index.ts';
import {
  callees,
  calleeText,
  undescribedCallees,
  type Callee,
  type CallRef,
  type OperationCallee,
  type Program,
} from '../../link/values/index.ts';
import { callsRunNow, isWaitedFor } from '../calls/index.ts';
import { injectedClientCall } from './injected-clients.ts';
import { isOwnStore, outgoingOf, type Outgoing } from './outgoing.ts';
import { calleesByCallers } from './parameter-callees.ts';
import { populatedSave } from './populated-documents.ts';
import {
  presumedPaymentOperation,
  presumeRemoteWrite,
  remoteByName,
  sentByMailAdapter,
  sentByPackage,
  sentByUnresolvedClient,
} from './unresolved-clients.ts';

/**
 * Like `callees`, but replaces an unresolved callee with the method that all callers pass, or the remote operation that it is
 * presumed to be. Do not use it to judge timeouts: the options of such a client are unresolved.
 */
export function presumedCallees(program: Program, ref: CallRef): readonly Callee[] {
  const called = callees(program, ref);
  const passed = calleesByCallers(program, ref, called);
  if (passed.every(({ is }) => is === 'function')) return passed;
  return [...called.map((callee) => presumedRemote(program, ref, callee) ?? callee), ...describedSources(program, ref)];
}

/** The project's functions that an entry of the settings describes. Their source still shows their effect. */
export function describedSources(program: Program, ref: CallRef): readonly Callee[] {
  return callees(program, ref)
    .flatMap((callee) => undescribedCallees(program, ref, callee))
    .filter(({ is }) => is === 'function');
}

/**
 * The remote operation that an unresolved callee is presumed to be. The evidence is the client that callers pass, the names of the
 * receiver and method, or the arguments of an uncatalogued constructor or package function.
 */
export function presumedRemote(program: Program, ref: CallRef, callee: Callee): OperationCallee | undefined {
  if (callee.is === 'operation') return inferredWithoutEntry(program, ref, callee);
  if (callee.is === 'function' || callee.is === 'class') return undefined;
  return (
    passedByCallers(program, ref, callee) ??
    populatedSave(program, ref) ??
    injectedClientCall(program, ref, callee)?.callee ??
    sentByClient(program, ref) ??
    sentByPackage(ref, callee)?.callee ??
    sentByMailAdapter(ref, [callee]) ??
    presumedPaymentOperation(ref, callee)
  );
}

/** An entry of the settings that gives only the timeout of `charge` leaves it a payment. */
function inferredWithoutEntry(program: Program, ref: CallRef, described: OperationCallee): OperationCallee | undefined {
  return undescribedCallees(program, ref, described)
    .map((callee) => (callee.is === 'operation' ? callee : (presumedRemote(program, ref, callee) ?? presumeRemoteWrite(ref, callee))))
    .filter((callee) => callee.is === 'operation')
    .find(({ operation }) => operation.is === 'remote-call');
}

/** A remote call on an untyped parameter, for which the known callers all pass a client of one library. */
export function passedByCallers(program: Program, ref: CallRef, callee: Callee): OperationCallee | undefined {
  const [first] = callee.is === 'parameter' ? calleesByCallers(program, ref) : [];
  if (first?.is !== 'operation' || first.operation.is !== 'remote-call') return undefined;
  // The settings of one caller's client say nothing about the others.
  return { ...first, on: first.on && { is: 'library', library: first.library, kind: first.on.kind, injected: true } };
}

/** A call on an unresolved client. Its effect is inferred from the callee's name, not from the client's transport. */
function sentByClient(program: Program, ref: CallRef): OperationCallee | undefined {
  const sent = sentByUnresolvedClient(program, ref, (fn) => outgoingOf(program, fn.unit, fn.function, 'peers')[0]?.callee);
  return (
    sent && {
      ...sent,
      operation: {
        is: 'remote-call',
        judged: 'client',
        effect:
          NON_IDEMPOTENT_CLIENT_METHOD.test(ref.unit.callName(ref.call)) && !REPEATABLE_CLIENT_CALL.test(calleeText(ref.unit, ref.call))
            ? 'write'
            : 'unknown',
      },
    }
  );
}

// Functions that call an unresolved client: `users.map((user) => crmClient.updateContact(user))`.

const none: readonly Outgoing[] = [];

/** The first presumed call of another service, through project functions too. Stores are left out. */
export function firstPresumedCall(program: Program, unit: FileUnit, id: FunctionId): readonly Outgoing[] {
  return firstPresumed.ofFunction(program, { is: 'function', unit, function: id });
}

const firstPresumed = defineSummary<readonly Outgoing[]>({
  edges: {
    calls: callsRunNow,
    callees: (program, ref) => callees(program, ref).filter((_callee, _index, all) => all.length === 1),
    barrier: ({ call }) => !isUsedAsPromise(call),
  },
  empty: none,
  join: (parts) => parts.find(({ length }) => length > 0) ?? none,
  isFinal: ({ length }) => length > 0,
  ofCallee: (program, ref, callee, body) => {
    const presumed = presumedRemote(program, ref, callee) ?? (mayBeDatabase(ref) ? undefined : remoteByName(ref, callee));
    if (presumed !== undefined && !isOwnStore(presumed.library.category)) {
      return [{ ref, callee: presumed, hops: [], waited: isWaitedFor(ref) }];
    }
    return body.map((inner) => ({ ...inner, hops: [ref, ...inner.hops], waited: inner.waited && isWaitedFor(ref) }));
  },
});

function mayBeDatabase({ unit, call }: CallRef): boolean {
  return DATABASE_CALL.test(calleeText(unit, call));
}

/** What does a call in a critical section run? Ordinary resolution is extended here, so that fewer writes are missed. */
import { LOCK_CHECK_METHOD, mentionsLock } from '../../../link/heuristics/index.ts';
import { isAwaited } from '../../../link/ir/index.ts';
import { callees, calleeText, implementations, isAbstractStub, namedCall } from '../../../link/values/index.ts';
import type { Callee, CallRef, FunctionValue, OperationCallee, Program } from '../../../link/values/index.ts';
import { isTreatedAsPromise } from '../../../models/calls/index.ts';
import { onlyFunctions } from '../../../models/entries/index.ts';
import { operationByVerb, queryHelperOperation } from '../../../models/side-effects/index.ts';
import { describedSources, isUnresolvedCallee, presumedRemote, unseenStore } from '../../../models/summaries/index.ts';
import { passesIssuedToken } from './tokens.ts';
import type { Visit } from './visit-state.ts';

/** The callees of a call, and the call in the context in which they were resolved. */
export function resolveInSection(visit: Visit, ref: CallRef): { readonly ref: CallRef; readonly targets: readonly Callee[] } {
  const { program, primitive } = visit;
  // Under a lease, a query wrapper counts as the query. Under other locks it is entered, to find its connection.
  const query = primitive.facts.scope === 'lease' ? queryHelperOperation(program, ref) : undefined;
  if (query !== undefined) return { ref, targets: [query] };
  const targets = [
    ...callees(program, ref).map((callee) => presumedOperation(visit, ref, callee) ?? callee),
    ...describedSources(program, ref),
  ];
  if (ref.frame === undefined || !targets.every(({ is }) => is === 'unknown' || is === 'builtin')) return { ref, targets };
  // A long chain of callers can exceed the evaluator's limits, so try again without their arguments.
  const withoutFrame: CallRef = { unit: ref.unit, call: ref.call };
  const fallback = callees(program, withoutFrame);
  return fallback.some(({ is }) => is === 'operation' || is === 'function') ? { ref: withoutFrame, targets: fallback } : { ref, targets };
}

/** Treats an unresolved `this.orders.save(order)` as a remote call. A database counts only under a lease: its connection is unknown. */
function presumedOperation(visit: Visit, ref: CallRef, callee: Callee): Callee | undefined {
  const byClient = presumedRemote(visit.program, ref, callee);
  const operation =
    byClient ??
    operationByVerb(visit.program, ref, callee, visit.reads, { blocking: isBlockingStyle(visit, ref) }) ??
    writeWithToken(visit, ref, callee);
  // A verb can show that a call writes, but not that it does nothing else.
  if (byClient === undefined && operation !== undefined) {
    visit.complete = false;
    visit.unresolved ??= namedCall(ref);
  }
  return operation?.library.category === 'database' && visit.primitive.facts.scope !== 'lease' ? undefined : operation;
}

/** After `const lock = lockService.acquireLock(name)` with no `await`, the holder's calls of a store are synchronous too. */
function isBlockingStyle({ program, primitive }: Visit, { unit, call }: CallRef): boolean {
  const { ref: acquire, unresolvedHelper } = primitive;
  if (unresolvedHelper === undefined || unit !== acquire.unit || call.function !== acquire.call.function) return false;
  return unit.receiverId(call) !== undefined && acquire.call.used === 'kept' && !isTreatedAsPromise(program, acquire);
}

/** `await ledger.append(entry, token)` is a write, whatever its verb. */
function writeWithToken(visit: Visit, ref: CallRef, callee: Callee): OperationCallee | undefined {
  const { unit, call } = ref;
  const name = unit.callName(call);
  const isWaitedFor = isAwaited(call) || isBlockingStyle(visit, ref);
  const isMethodOfStore = isUnresolvedCallee(callee) && unit.receiverId(call) !== undefined && isWaitedFor;
  if (!isMethodOfStore || mentionsLock(calleeText(unit, call)) || LOCK_CHECK_METHOD.test(name) || !passesIssuedToken(visit, ref))
    return undefined;
  return { is: 'operation', operation: { is: 'remote-call', judged: 'client', effect: 'unknown' }, library: unseenStore, name };
}

/** The overrides of `run() { throw new Error('not implemented'); }`, which is how JavaScript writes an abstract method. */
export function overridesOfStub(program: Program, { unit, function: id, receiver }: FunctionValue): readonly FunctionValue[] {
  const { name, class: classId } = unit.function(id) ?? {};
  const baseClass = unit.class(classId);
  const mayBeSubclass =
    receiver?.is === 'instance' && receiver.creation === undefined && receiver.unit === unit && receiver.class === classId;
  if (name === undefined || baseClass === undefined || !mayBeSubclass || !isAbstractStub(unit, id)) return [];
  return implementations(program, unit, baseClass.value)
    .flatMap((subclass) => onlyFunctions(program.property(subclass, name)))
    .filter((method) => method.unit !== unit || method.function !== id);
}

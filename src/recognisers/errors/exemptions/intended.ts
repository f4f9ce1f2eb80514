/** Lists the reasons why swallowing an error may be intended. Each makes the verdict unknown, never a pass. */
import { mentions } from '../../../link/dataflow/index.ts';
import { ERROR_PARAMETER, ERROR_REPORTER, LINK_PREVIEW_ROUTE, SCHEMA_CREATION, TEARDOWN_VERB } from '../../../link/heuristics/index.ts';
import { callsInBlock, type CallEvent } from '../../../link/ir/index.ts';
import { callees, effectOf, type CallRef, type Program } from '../../../link/values/index.ts';
import { reachOfCall, type ReachedCall } from '../../../models/calls/index.ts';
import { firstFeasible, outgoingOfCall } from '../../../models/summaries/index.ts';
import type { Handler } from '../handler.ts';
import { isNamedAsPredicate } from '../outcome/lookups.ts';
import { retriesSameCall } from '../outcome/loops.ts';
import { isNullishText } from '../outcome/plain-values.ts';
import { checkedCallsAfter } from '../outcome/position.ts';
import { isInHandlerFunction, literalOptions, shortCalleeName } from '../propagation/calls.ts';
import { guardsAuxiliaryCalls, isBookkeeping, onlyRecordsUse } from './auxiliary-calls.ts';
import { isReadThroughCache, readsCache } from './caches.ts';
import { commentGivesReason } from './comments.ts';
import { enrichesParameter, isOneOfSeveralResults, loadsOnlyLabel, readsOptionalPart, requestsArbitrarySite } from './optional-data.ts';
import { allCallersFailOn } from './reported-elsewhere.ts';

/** `fallback` is the text of the value that replaces the result, such as `[]`. It is undefined if the error is just dropped. */
export function mayBeIntended(program: Program, handler: Handler, fallback: string | undefined): boolean {
  return (
    commentGivesReason(handler.comment) ||
    handler.remoteCalls.every((call) => failsIfAlreadyPresent(call) || recordsAnotherError(handler, call.ref)) ||
    handler.remoteCalls.every((call) => onlyRecordsUse(program, call)) ||
    (fallback === undefined && guardsAuxiliaryCalls(program, handler)) ||
    (isNullishText(fallback) && readsCache(handler)) ||
    isReadThroughCache(program, handler) ||
    checksBeforeCreating(program, handler) ||
    LINK_PREVIEW_ROUTE.test(handler.unit.path) ||
    argumentsExcludeCalls(program, handler) ||
    isTolerableLoss(program, handler, fallback) ||
    allCallersFailOn(program, handler, fallback)
  );
}

/** The reasons that depend on whether the calls read or write. */
function isTolerableLoss(program: Program, handler: Handler, fallback: string | undefined): boolean {
  const effects = new Set(handler.remoteCalls.map(({ ref, callee }) => effectOf(program, ref, callee)));
  if (!effects.has('write') && loadsOnlyLabel(handler)) return true;
  if (fallback === undefined) {
    const onlyReads = effects.size === 1 && effects.has('read');
    return (
      enrichesParameter(handler) ||
      precedesParentRemoval(program, handler) ||
      retriesSameCall(handler) ||
      isBookkeeping(handler) ||
      (onlyReads && readsOptionalPart(program, handler))
    );
  }
  // From an action such as `send()`, `false` means "not done".
  if (effects.has('write') || effects.has('idempotent')) return fallback === 'false' && !isNamedAsPredicate(handler.fn);
  return isOneOfSeveralResults(handler, fallback) || handler.remoteCalls.every((call) => requestsArbitrarySite(handler, call));
}

/** `createCollection(name)` and `insertMany(rows, { ordered: false })` are expected to fail when they are repeated. */
function failsIfAlreadyPresent({ ref: { unit, call }, callee }: ReachedCall): boolean {
  if (SCHEMA_CREATION.test(callee.name)) return true;
  return (
    callee.name === 'insertMany' &&
    literalOptions(unit, call, 'ordered').some((option) => option.kind === 'constant' && option.value === false)
  );
}

/**
 * `function onFailure(error) { try { await failures.create({ error }); } catch {} }`: the error that was passed in is
 * the one that matters.
 */
function recordsAnotherError(handler: Handler, ref: CallRef): boolean {
  const { unit, fn } = handler;
  const errors = new Set(fn.parameters.filter(({ name }) => ERROR_PARAMETER.test(name ?? '')).map(({ value }) => value));
  if (errors.size === 0) return false;
  if (ERROR_REPORTER.test(fn.name ?? '')) return true;
  return isInHandlerFunction(handler, ref) && ref.call.arguments.some(({ value }) => mentions(unit, value, errors));
}

/** A guarded existence check before `await db.createCollection(name)`. In an outage the creation fails too, and visibly. */
function checksBeforeCreating(program: Program, handler: Handler): boolean {
  const { remoteCalls } = handler;
  const isCreated = hasLaterOperation(
    program,
    handler,
    ({ name, library }) => SCHEMA_CREATION.test(name) && remoteCalls.every(({ callee }) => callee.library === library),
  );
  return isCreated && remoteCalls.every(({ ref, callee }) => !['write', 'idempotent'].includes(effectOf(program, ref, callee)));
}

/** A guarded `deleteOrders({ user })` before `users.delete(user)`, which then fails or leaves only orphans. */
function precedesParentRemoval(program: Program, handler: Handler): boolean {
  const { unit } = handler;
  const reachedBy = (call: CallEvent): readonly ReachedCall[] => reachOfCall(program, { unit, call }).calls;
  const calls = callsInBlock(handler.success).filter((call) => reachedBy(call).length > 0);
  if (calls.length === 0 || !calls.every((call) => TEARDOWN_VERB.test(shortCalleeName(unit, call)))) return false;
  const libraries = new Set(calls.flatMap(reachedBy).map(({ callee }) => callee.library));
  return hasLaterOperation(program, handler, ({ name, library }) => TEARDOWN_VERB.test(name) && libraries.has(library));
}

function hasLaterOperation(program: Program, handler: Handler, matches: (callee: ReachedCall['callee']) => boolean): boolean {
  return checkedCallsAfter(handler).some((call) =>
    callees(program, { unit: handler.unit, call }).some((callee) => callee.is === 'operation' && matches(callee)),
  );
}

/** Whether the arguments rule out every path to the remote calls: `bus.emit(name)` without `{ persistent: true }`. */
function argumentsExcludeCalls(program: Program, { unit, guardedCalls, remoteCalls }: Handler): boolean {
  const guardsRemoteCallDirectly = remoteCalls.some(({ ref }) => guardedCalls.includes(ref.call));
  if (guardsRemoteCallDirectly) return false;
  const paths = guardedCalls.flatMap((call) => outgoingOfCall(program, { unit, call }, 'any'));
  // A remote call with no known path cannot be ruled out.
  const allHaveKnownPaths = remoteCalls.every(({ ref }) => paths.some((path) => path.ref.call === ref.call));
  const acceptsEveryPath = (): boolean => true;
  return allHaveKnownPaths && firstFeasible(program, paths, 'any', acceptsEveryPath) === undefined;
}

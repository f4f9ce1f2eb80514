/** Recognises best-effort cleanup. If a release, removal or rollback fails, something is left behind but no result is wrong. */
import {
  BEST_EFFORT_FUNCTION,
  CLEANUP_METHOD,
  CLOSE_HANDLER,
  DELETE_COMMAND,
  DISPOSABLE_DATA,
  REMOVAL_FUNCTION,
  ROLLBACK_METHOD,
  SETUP_VERB,
  STOP_OR_PROBE_FUNCTION,
  TEARDOWN_VERB,
  TRACKING_FUNCTION,
  TRY_PREFIX,
} from '../../../link/heuristics/index.ts';
import { returnedIds, returnsOf, type CallEvent, type FileUnit, type FunctionFacts } from '../../../link/ir/index.ts';
import { CLEANUP_STATEMENT, SCHEMA_STATEMENT } from '../../../link/sql/index.ts';
import { argument, callees, commandClass, sqlText, type CallRef, type Program } from '../../../link/values/index.ts';
import { reachOfCall, reachOfFunction, type ReachedCall } from '../../../models/calls/index.ts';
import { cancellationAt } from './cancellation.ts';
import type { Handler } from '../handler.ts';
import { isCacheCall, isInHandlerFunction, shortCalleeName } from '../propagation/calls.ts';
import { checkedCallsAfter, isInsideAnotherHandler } from './position.ts';
import { isIgnoredByAllCallers } from './unused-results.ts';

export function isCleanup(program: Program, handler: Handler): boolean {
  return handler.remoteCalls.every(({ ref }) => cancellationAt(program, ref) === undefined) && looksLikeCleanup(program, handler);
}

export function looksLikeCleanup(program: Program, handler: Handler): boolean {
  return (
    removesBeforeRecreating(program, handler) ||
    guardsOnlyCleanupCalls(program, handler) ||
    hasBestEffortName(program, handler) ||
    isInsideAnotherHandler(handler)
  );
}

/** `await s3.deleteBucket(name).catch(() => {}); await s3.createBucket(name);`. Rows do not count: they need a transaction. */
function removesBeforeRecreating(program: Program, handler: Handler): boolean {
  const { unit, remoteCalls } = handler;
  if (!remoteCalls.every(({ callee }) => TEARDOWN_VERB.test(callee.name) && callee.library.category !== 'database')) return false;
  const libraries = new Set(remoteCalls.map(({ callee }) => callee.library));
  const creates = ({ callee }: ReachedCall): boolean => SETUP_VERB.test(callee.name) && libraries.has(callee.library);
  return checkedCallsAfter(handler).some((call) => reachOfCall(program, { unit, call }).calls.some(creates));
}

/** `try { await lock.release(); } catch {}`, `db.query('DROP TABLE tmp').catch(() => {})` */
function guardsOnlyCleanupCalls(program: Program, handler: Handler): boolean {
  // A delete command inside a callee may be that callee's whole job, so only a command written here is read.
  const nameOf = (call: ReachedCall): string => (isInHandlerFunction(handler, call.ref) ? commandName(program, call) : call.callee.name);
  const cleansUp = (call: ReachedCall): boolean =>
    CLEANUP_METHOD.test(nameOf(call)) || call.callee.operation.is === 'unlock' || isHousekeepingSql(program, call.ref);
  if (!handler.remoteCalls.every(cleansUp)) return false;
  const onlyDeletes = handler.remoteCalls.every((call) => DELETE_COMMAND.test(nameOf(call)));
  return !(onlyDeletes && isRemovalThePurpose(program, handler));
}

/** `DeleteObjectCommand` of `s3.send(new DeleteObjectCommand(…))`; for other calls, the method. */
function commandName(program: Program, { ref, callee: { operation, name } }: ReachedCall): string {
  const effect = operation.is === 'remote-call' ? operation.effect : undefined;
  return (typeof effect === 'object' && 'command' in effect ? commandClass(program, ref, effect.command) : undefined) ?? name;
}

/** `ROLLBACK` or `DROP`, and `CREATE TABLE`, which is expected to fail on every start but the first. */
function isHousekeepingSql(program: Program, ref: CallRef): boolean {
  const statement = argument(program, ref, 0);
  const text = statement && sqlText(statement);
  return text !== undefined && (CLEANUP_STATEMENT.test(text) || SCHEMA_STATEMENT.test(text));
}

/** `deletePipeline(name)` with no other remote call: its caller relies on the removal. Cache entries expire anyway. */
function isRemovalThePurpose(program: Program, { unit, fn: { id, name = '' }, remoteCalls }: Handler): boolean {
  if (!REMOVAL_FUNCTION.test(name) || DISPOSABLE_DATA.test(name) || remoteCalls.every(isCacheCall)) return false;
  const guarded = new Set(remoteCalls.map(({ ref }) => ref.call));
  return reachOfFunction(program, { unit, function: id }).calls.every(({ ref }) => guarded.has(ref.call));
}

/** The function's name says that it is best effort, shuts down or probes, or that it tracks an event and it returns nothing. */
function hasBestEffortName(program: Program, handler: Handler): boolean {
  const { unit, fn, success } = handler;
  const fullName = nameThroughThen(unit, fn);
  const action = fullName.replace(TRY_PREFIX, (_, initial: string) => initial.toLowerCase());
  const name = action !== fullName && returnsUnreadFailure(program, handler) ? action : fullName;
  if ([BEST_EFFORT_FUNCTION, STOP_OR_PROBE_FUNCTION, CLOSE_HANDLER].some((pattern) => pattern.test(name))) return true;
  return TRACKING_FUNCTION.test(name) && returnsOf(success).length === 0 && returnedIds(fn.body).length === 0;
}

/** `await trySave(row);`, where `try` means that the result reports the failure, and not that the work is optional. */
function returnsUnreadFailure(program: Program, handler: Handler): boolean {
  return returnedIds(handler.block).length > 0 && isIgnoredByAllCallers(program, handler);
}

/** An anonymous `.then` callback takes the name of the function around it. */
function nameThroughThen(unit: FileUnit, { id, name, parent }: FunctionFacts): string {
  const receiver = unit.passedTo(id)?.call;
  const outer = unit.callName(receiver) === 'then' ? unit.function(parent) : undefined;
  return name ?? (outer ? nameThroughThen(unit, outer) : '');
}

/**
 * `catch { await runner.rollbackTransaction(); }`.
 * Inside a transaction's callback a rollback is not silent: it rejects the transaction.
 */
export function isSilentRollback(program: Program, unit: FileUnit, call: CallEvent): boolean {
  if (!ROLLBACK_METHOD.test(shortCalleeName(unit, call))) return false;
  const outer = unit.passedTo(call.function)?.call;
  return (
    !outer || !callees(program, { unit, call: outer }).some((callee) => callee.is === 'operation' && callee.operation.is === 'transaction')
  );
}

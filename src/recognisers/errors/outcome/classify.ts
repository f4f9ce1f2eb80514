/**
 * Classifies what a handler does with the error. `dropped` and `indistinguishable` are the outcomes that swallow it.
 * An outcome's `gives` is the text of its fallback, such as `[]`.
 */
import { factsOf } from '../../../link/callgraph/index.ts';
import { FAILURE_LIST, SIGNALS_FAILURE } from '../../../link/heuristics/index.ts';
import { callsInBlock, containsThrow, nodesIn, returnedIds, returnsOf } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, ValueId } from '../../../link/ir/index.ts';
import { argument, asNumber, calleeOf, effectOf, namesInChain, type CallRef, type Program } from '../../../link/values/index.ts';
import type { Handler, Outcome } from '../handler.ts';
import { isFollowedByThrow } from '../propagation/escaping.ts';
import { containsLog, hasFailedState, usesError } from '../propagation/reporting.ts';
import { isCleanup, isSilentRollback } from './cleanup.ts';
import { classifyFallback } from './fallbacks.ts';
import { defaultReplacedOnlyInTry, initialiserOfReturnedVariable, sentFallback, storedFallback } from './implicit-fallbacks.ts';
import { isInLoopUntilSuccess } from './loops.ts';
import { handlesOnlyOneKind } from './partial-handlers.ts';
import { buildsPlainValue, isNullishText, plainValueText } from './plain-values.ts';
import { isFallbackAPlaceholder, isIgnoredByAllCallers } from './unused-results.ts';
import { isLog } from '../flow/logging.ts';

export function classifyHandler(program: Program, handler: Handler): Outcome {
  const { unit, block } = handler;
  // All other errors pass through a handler for one kind as if it were empty.
  const isPartial = handlesOnlyOneKind(handler) && !isInLoopUntilSuccess(handler);
  if (!isPartial && containsThrow(block)) return { outcome: 'rethrown' };
  if (isCleanup(program, handler)) return { outcome: 'cleanup' };
  if (isPartial) return outcomeOfFallThrough(program, handler);
  if (usesError(unit, handler.error, nodesIn(block))) return { outcome: 'reported' };
  if (containsLog(program, unit, block)) return { outcome: 'logged' };

  const calls = callsInBlock(block);
  const [status] = calls.flatMap((call) => responseStatus(program, { unit, call }) ?? []);
  if (status !== undefined && status >= 200 && status < 300) return { outcome: 'indistinguishable', gives: `the status ${status}` };
  const stored = storedFallback(handler) ?? sentFallback(handler);
  if (stored !== undefined) return outcomeOfStored(program, handler, stored);
  const isSilent = (call: CallEvent): boolean => isSilentRollback(program, unit, call) || buildsPlainValue(program, unit, call);
  if (calls.every(isSilent)) return outcomeOfReturns(program, handler);

  // The handler calls something else, which may or may not signal the failure.
  const returned = returnedIds(block);
  const isSignalled = status !== undefined || calls.some((call) => signalsFailure(program, unit, call));
  if (isSignalled || returned.some((id) => hasFailedState(unit, id))) return { outcome: 'passed-on' };
  const returnsObject = returned.some((id) => unit.value(id)?.kind === 'object');
  return { outcome: returnsObject && outcomeOfReturns(program, handler).outcome === 'distinguishable' ? 'distinguishable' : 'unknown' };
}

/** The status of `res.status(404)`, `res.sendStatus(404)` or `reply.code(404)`. */
export function responseStatus(program: Program, ref: CallRef): number | undefined {
  const value = ['status', 'sendStatus', 'code'].includes(ref.unit.methodName(ref.call)) ? argument(program, ref, 0) : undefined;
  return asNumber(value);
}

/** `reject()`, `done(new Error(…))`, `failed.push(id)`, a remote write, or a project function that logs or always throws. */
function signalsFailure(program: Program, unit: FileUnit, call: CallEvent): boolean {
  if (SIGNALS_FAILURE.test(unit.callName(call)) || call.arguments.some(({ value }) => hasFailedState(unit, value))) return true;
  const callee = calleeOf(program, { unit, call });
  if (namesInChain(unit, call.callee).some((word) => FAILURE_LIST.test(word))) return true;
  if (callee.is === 'operation') return callee.operation.is === 'remote-call' && effectOf(program, { unit, call }, callee) !== 'read';
  if (callee.is !== 'function') return false;
  const body = factsOf(callee.fn)?.body ?? [];
  return body.some((node) => node.kind === 'throw' || (node.kind === 'call' && isLog(program, callee.fn.unit, node)));
}

/** `catch { rows = []; }`. A stored `null` is unknown, because later code may test for it. */
function outcomeOfStored(program: Program, handler: Handler, fallback: ValueId): Outcome {
  const result = classifyFallback(program, handler, fallback);
  return result.outcome === 'dropped' || isNullishText(result.gives) ? { outcome: 'unknown' } : result;
}

/** For a handler that reports nothing, the outcome depends on what it returns. */
function outcomeOfReturns(program: Program, handler: Handler): Outcome {
  const kinds = new Set(nodesIn(handler.block).map(({ kind }) => kind));
  const returns = returnsOf(handler.block);
  if (returns.length === 0) {
    // An assignment or a jump may let later code notice the failure.
    const hasEffect = kinds.has('write') || kinds.has('continue') || kinds.has('break');
    return hasEffect ? (outcomeOfEmptyDefault(program, handler) ?? { outcome: 'unknown' }) : outcomeOfFallThrough(program, handler);
  }
  if (returns.length > 1 || kinds.has('branch')) {
    const areDistinct = returns.every(({ value }) => classifyFallback(program, handler, value).outcome === 'distinguishable');
    return { outcome: areDistinct ? 'distinguishable' : 'unknown' };
  }
  if (isIgnoredByAllCallers(program, handler)) return { outcome: 'dropped' };
  const result = classifyFallback(program, handler, returns[0]?.value);
  // In `await remove(key).catch(() => null);` the `null` stands for no result. It is only there to drop the error.
  return handler.isCallback && isFallbackAPlaceholder(program, handler, result) ? { outcome: 'dropped' } : result;
}

/** `try { return await load(); } catch {} return [];`: the code after the handler decides. */
function outcomeOfFallThrough(program: Program, handler: Handler): Outcome {
  const { fn, success, block, isCallback } = handler;
  if (isCallback) return { outcome: 'dropped' };
  if (isFollowedByThrow(program, handler.unit, handler.tryBlock ?? success)) return { outcome: 'rethrown' };
  const emptyDefault = outcomeOfEmptyDefault(program, handler);
  if (emptyDefault !== undefined) return emptyDefault;
  if (returnsFailureDefault(program, handler)) return { outcome: 'distinguishable' };
  // A later `return` is a fallback only if the `try` block has a `return` of its own.
  const [onSuccess] = returnsOf(success);
  if (onSuccess === undefined) return { outcome: 'dropped' };
  const returnsOutsideTry = returnsOf(fn.body, /* except */ [...success, ...block]);
  const onFailure = returnsOutsideTry.find(({ span }) => span[0] > onSuccess.span[0]);
  return onFailure === undefined ? { outcome: 'dropped' } : classifyFallback(program, handler, onFailure.value);
}

/** `let rows = []; try { rows = await load(); } catch {} return rows;` */
function outcomeOfEmptyDefault(program: Program, handler: Handler): Outcome | undefined {
  const fallback = defaultReplacedOnlyInTry(handler);
  const result = fallback === undefined ? undefined : classifyFallback(program, handler, fallback);
  return result?.outcome === 'indistinguishable' ? result : undefined;
}

/** `let result = { status: 'error' }; try { result = await load(); } catch {} return result;` */
function returnsFailureDefault(program: Program, handler: Handler): boolean {
  // Unlike the default above, this one counts even if code outside the `try` block reassigns the variable.
  const initial = initialiserOfReturnedVariable(handler);
  if (initial === undefined) return false;
  const meansFailure =
    hasFailedState(handler.unit, initial) ||
    (plainValueText(program, handler.unit, initial) === 'false' &&
      classifyFallback(program, handler, initial).outcome === 'distinguishable');
  return meansFailure && !isIgnoredByAllCallers(program, handler);
}

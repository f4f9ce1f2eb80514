/** What becomes of the promise of a call. */
import { DETACHES_CALLBACK, PROMISE_CHAIN_METHOD } from '../../link/heuristics/index.ts';
import {
  argumentId,
  functionLiteral,
  isAwaited,
  isDropped,
  isPromiseClass,
  isReturned,
  methodCalls,
  usesOf,
  usesOfValue,
} from '../../link/ir/index.ts';
import type { CallEvent, FunctionFacts } from '../../link/ir/index.ts';
import type { NoWait } from '../../link/program-facts.ts';
import { calleeOf, type CallRef, type Program } from '../../link/values/index.ts';
import { firstMethodCallOnResult, isInBackground, settlesAwaitedPromise } from '../../models/calls/index.ts';
import { isResultUsed } from '../../models/side-effects/index.ts';
import { followFailure, type FailureHandler } from '../errors/index.ts';

/** The call, followed by the `.then`, `.catch` and the like that are chained to it. */
function promiseChain(ref: CallRef): readonly CallEvent[] {
  return methodChain(ref, (name) => PROMISE_CHAIN_METHOD.test(name));
}

/** The call, followed by the methods that are chained to it in the same expression. */
export function methodChain({ unit, call }: CallRef, continues: (name: string) => boolean = () => true): readonly CallEvent[] {
  const chain = [call];
  for (const link of chain) {
    const next = link.used === 'chained' || link.used === 'kept' ? firstMethodCallOnResult(unit, link) : undefined;
    // A promise in a variable may be awaited elsewhere.
    if (next?.span[0] === link.span[0] && continues(unit.callName(next))) chain.push(next);
  }
  return chain;
}

/** Nothing waits for the call: its promise is discarded, or is passed to `forEach`, which discards it. */
export function isDiscarded(ref: CallRef): boolean {
  const { unit } = ref;
  const last = promiseChain(ref).at(-1) ?? ref.call;
  if (isDropped(last)) return !settlesAwaitedPromise(unit, last);
  const host = unit.passedTo(last.function)?.call;
  return last.used !== 'kept' && host !== undefined && unit.callName(host) === 'forEach' && isDropped(host);
}

/** `new Promise((resolve) => { send().then(resolve); })`: no caller can catch a failure of `send`. */
export function isNeverRejected(ref: CallRef): boolean {
  const { unit, call } = ref;
  const host = unit.passedTo(call.function)?.call;
  if (host?.construct !== true || !isPromiseClass(unit.callee(host))) return false;
  const last = promiseChain(ref).at(-1) ?? call;
  // An executor's own result is dropped too. A bare call may report to a callback instead.
  const staysInside = isAwaited(last) || (last !== call && (isDropped(last) || isReturned(last)));
  return staysInside && usesOfValue(unit, unit.function(call.function)?.parameters[1]?.value).length === 0;
}

const NEVER_ASYNC: ReadonlySet<FunctionFacts['kind'] | undefined> = new Set(['constructor', 'getter', 'setter', 'static-block', 'field']);

/** Why an `await` at the call would not make its caller wait, if the code shows a reason. */
export function whyNoWait({ unit, call }: CallRef): NoWait | undefined {
  if (NEVER_ASYNC.has(unit.function(call.function)?.kind)) return 'synchronous';
  const host = unit.passedTo(call.function)?.call;
  const name = unit.callName(host);
  if (name === 'forEach') return 'forEach';
  return DETACHES_CALLBACK.test(name) ? 'timer' : undefined;
}

/** `const sent = publish();` that is never read, or `setTimeout(() => publish())`, whose host is not known to use the promise. */
export function isUnobserved(program: Program, ref: CallRef): boolean {
  const { unit } = ref;
  const last = promiseChain(ref).at(-1) ?? ref.call;
  const { handlers, isAwaited: isWaitedFor, isComplete } = followFailure(program, [ref]);
  if (handlers.length > 0) return handlers.some((handler) => handler.isPerItem === true && isSettledUnread(program, handler));
  if (isComplete && !isWaitedFor && !isInBackground(unit, last)) return true;
  if (last.used === 'kept') return !usesOf(program, unit).has(last.result);
  const host = isReturned(last) ? unit.passedTo(last.function)?.call : undefined;
  if (host === undefined || !isDropped(host)) return false;
  const callee = calleeOf(program, { unit, call: host });
  return callee.is !== 'operation' || callee.operation.is !== 'handler';
}

/** `await Promise.allSettled(sends);` */
function isSettledUnread(program: Program, { unit, span }: FailureHandler): boolean {
  return methodCalls(unit, 'allSettled').some(({ call }) => call.anchors.open === span[0] && !isResultUsed(program, { unit, call }));
}

/** `send().catch(() => {})`, `send(message, () => resolve())`: the callback that would get the error cannot report it. */
export function ignoresError(ref: CallRef): boolean {
  const { unit, call } = ref;
  return promiseChain(ref).some((link) => {
    const callback = functionLiteral(unit, argumentId(link, -1));
    return link === call ? callback?.parameters.length === 0 : unit.callName(link) === 'catch' && callback?.body.length === 0;
  });
}

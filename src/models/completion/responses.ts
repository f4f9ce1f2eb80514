/** Whether a call runs before or after the handler sends its response. */
import type { FunctionRef } from '../../link/callgraph/index.ts';
import { Mentions } from '../../link/dataflow/index.ts';
import { HANDLER_PARAMETERS, RESPONSE_PARAMETER, SENDS_RESPONSE, SUBSCRIPTION } from '../../link/heuristics/index.ts';
import {
  callsOnReceiver,
  callsWithin,
  cannotFollow,
  dominates,
  isAwaitedOrReturned,
  isInCatch,
  isReturned,
  usesOfValue,
} from '../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionId, Use, ValueId } from '../../link/ir/index.ts';
import { isAwaitedLater, lastOfChain } from '../calls/index.ts';

/** Whether the response is sent from a callback of the call: `pool.query(…).then(() => response.send(…), next)`. */
export function respondsInCallback(unit: FileUnit, call: CallEvent, handler: FunctionId): boolean {
  const parameters = unit.function(handler)?.parameters.map(({ value }) => value) ?? [];
  // The parameters after the request are used to respond. Koa and Hono have one context parameter for both.
  const answer = new Mentions(unit, parameters.length > 1 ? parameters.slice(1) : parameters, undefined);
  return callbacksOf(unit, call).some((callback) => answer.in(callback));
}

/** Whether the callee is left to respond: `relay(req, res)`, with no answer from the handler on that path. */
export function handsOnResponse(unit: FileUnit, call: CallEvent): boolean {
  const response = unit.function(call.function)?.parameters.find(({ name = '' }, index) => index > 0 && RESPONSE_PARAMETER.test(name));
  if (!call.arguments.some(({ value }) => value === response?.value)) return false;
  const goesOn = (one: CallEvent): boolean => isAnswer(unit, one) || unit.callee(one)?.kind === 'parameter';
  const follows = (one: CallEvent): boolean => one.span[0] > call.span[0] && !cannotFollow(unit, call, one) && !isInCatch(unit, one);
  return responseBefore(unit, call) === undefined && !unit.callsIn(call.function).some((one) => goesOn(one) && follows(one));
}

/** Whether the function may respond: it calls a method of a response, other than to listen, passes one on, or calls `next`. */
export function mayRespond({ unit, function: id }: FunctionRef): boolean {
  const responses = unit.function(id)?.parameters.filter(({ name = '' }) => RESPONSE_PARAMETER.test(name)) ?? [];
  const isUsed = ({ value }: { readonly value: ValueId }): boolean =>
    usesOfValue(unit, value).some(({ as }) => as !== 'object') ||
    callsOnReceiver(unit, value).some((call) => !SUBSCRIPTION.test(unit.callName(call)));
  const callsNext = callsWithin(unit, id).some((call) => unit.callee(call)?.kind === 'parameter');
  return responses.length === 0 || responses.some(isUsed) || callsNext;
}

/** Whether the function itself answers a request: `res.json(…)`, `new Response(…)`, `NextResponse.json(…)`. */
export function sendsResponse({ unit, function: id }: FunctionRef): boolean {
  const makesResponse = (call: CallEvent): boolean =>
    /^(?:Next)?Response$/.test(unit.identifier(unit.receiverId(call)) ?? unit.callName(call));
  return unit.callsIn(id).some((call) => isAnswer(unit, call) || makesResponse(call));
}

/** Whether the call runs after the response on every path and is not awaited: `response.end(); track(notify(order))`. */
export function isUnawaitedAfterResponse(unit: FileUnit, call: CallEvent): boolean {
  const last = lastOfChain(unit, call);
  if (isAwaitedOrReturned(last) || isAwaitedLater(unit, last)) return false;
  return responseBefore(unit, call) !== undefined;
}

/** The call that sends the response on every path to this one. */
export function responseBefore(unit: FileUnit, call: CallEvent): CallEvent | undefined {
  return unit.callsIn(call.function).find((one) => isAnswer(unit, one) && dominates(unit, one, call));
}

/** `response.status(202).json(…)`. */
function isAnswer(unit: FileUnit, call: CallEvent): boolean {
  if (!SENDS_RESPONSE.test(unit.callName(call)) || readsResponse(unit, call)) return false;
  const on = unit.receiverId(call);
  const before = unit.callOf(on);
  const root = unit.value(unit.receiverId(before) ?? on);
  return root?.kind === 'parameter' && RESPONSE_PARAMETER.test(unit.function(root.function)?.parameters[root.index]?.name ?? '');
}

/** `const body = await response.json()` reads a response that was received. A `json()` that sends has a body, or an unused result. */
export function readsResponse(unit: FileUnit, call: CallEvent): boolean {
  if (unit.callName(call) !== 'json' || call.arguments.length > 0) return false;
  const before = unit.callOf(unit.receiverId(call));
  if (before !== undefined) return unit.callName(before) === 'clone';
  if (isOnOwnResponse(unit, call)) return false;
  const isUsed = (id: ValueId): boolean => usesOfValue(unit, id).some(({ as }) => as !== 'return');
  // Reading gives a promise. `const sent = res.json()` and `res.json().status(200)` do not treat the result as one.
  const usesPromise = (use: Use): boolean => {
    if (use.as === 'object') return use.property === 'then' || use.property === 'catch';
    return use.as === 'same' && unit.value(use.by)?.kind === 'awaited' ? isUsed(use.by) : use.as !== 'return';
  };
  return !isReturned(call) && usesOfValue(unit, call.result).some(usesPromise);
}

/** Whether the receiver is the `res` of a function `(req, res)` that its file does not call, so that a framework may supply it. */
function isOnOwnResponse(unit: FileUnit, call: CallEvent): boolean {
  const fn = unit.function(call.function);
  const [request, response] = fn?.parameters ?? [];
  if (response?.value !== unit.receiverId(call) || !HANDLER_PARAMETERS.test([request?.name, response?.name].join())) return false;
  return !unit.facts.calls.some(({ callee }) => callee === fn?.value);
}

/** The callbacks of a call and of the methods chained to it that run on success. */
function callbacksOf(unit: FileUnit, call: CallEvent): readonly ValueId[] {
  const passed = [...call.arguments];
  let next = chainedOn(unit, call);
  while (next !== undefined) {
    if (next.name !== 'catch') passed.push(...next.call.arguments);
    next = chainedOn(unit, next.call);
  }
  return passed.map(({ value }) => value).filter((value) => unit.value(value)?.kind === 'function');
}

function chainedOn(unit: FileUnit, { result, function: fn }: CallEvent): { readonly name: string; readonly call: CallEvent } | undefined {
  for (const call of callsOnReceiver(unit, result)) {
    const callee = unit.callee(call);
    if (callee?.kind === 'member' && call.function === fn && typeof callee.property === 'string') return { name: callee.property, call };
  }
  return undefined;
}

/** Whether a call may still be running when the response is sent. */
import { someCall } from '../../link/callgraph/index.ts';
import { Mentions } from '../../link/dataflow/index.ts';
import {
  ANSWERING_PARAMETER,
  DETACHES_CALLBACK,
  DRAINS_CLIENT,
  ENDS_RESPONSE,
  FORWARDS_PROMISE,
  HANDLER_PARAMETERS,
  OPENS_RESPONSE_STREAM,
} from '../../link/heuristics/index.ts';
import { argumentIds, dominates, functionAndParents, isAwaitedOrReturned, isDropped, startsAfter, usesOf } from '../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionFacts } from '../../link/ir/index.ts';
import type { CallRef, Program } from '../../link/values/index.ts';
import { isInBackground, settlesAwaitedPromise } from '../../models/calls/index.ts';
import { readsResponse } from '../../models/completion/index.ts';
import { methodChain } from './promise-use.ts';

/** A linear test by syntax. If it is false, neither {@link isAbandoned} nor {@link followsResponse} holds in any function of the file. */
export function mayLeaveWork(program: Program, unit: FileUnit): boolean {
  const { calls } = unit.facts;
  if (!calls.some((call) => functionsAround({ unit, call }).length > 0)) return false;
  const nameOf = (call: CallEvent): string => unit.callName(call);
  const unawaited = calls.filter((call) => !isAwaitedOrReturned(call) && (!call.construct || FORWARDS_PROMISE.test(nameOf(call))));
  return (
    unawaited.some(isDropped) ||
    calls.map(nameOf).some((name) => DETACHES_CALLBACK.test(name) || ENDS_RESPONSE.test(name)) ||
    // Last, because it indexes the uses of every value in the file.
    unawaited.some(({ result }) => !usesOf(program, unit).has(result))
  );
}

/** `send()`, `void Promise.all([send()])`, `load().then(() => send())`, `setTimeout(() => send())`, or an unread variable. */
export function isAbandoned(program: Program, ref: CallRef): boolean {
  const calls = new Set([ref.call]);
  for (const call of calls) {
    const outcome = abandonedOrPassedTo(program, { unit: ref.unit, call });
    if (typeof outcome === 'boolean') return outcome;
    if (FORWARDS_PROMISE.test(ref.unit.callName(outcome))) calls.add(outcome);
  }
  // Other code takes the promise, or a function returns it to itself: `return value.map(trim)` inside `trim`.
  return false;
}

/** Whether the call is abandoned where it is written, or else the call that receives its promise. */
function abandonedOrPassedTo(program: Program, ref: CallRef): boolean | CallEvent {
  const { unit } = ref;
  const last = methodChain(ref).at(-1) ?? ref.call;
  if (isDropped(last)) return !settlesAwaitedPromise(unit, last) && !leadsToAnswer(ref);
  if (!isAwaitedOrReturned(last)) {
    const outer = siblingsOf(ref).findLast(({ anchors }) => anchors.open <= last.span[0] && last.span[1] <= anchors.afterLast);
    return outer ?? (isUnread(program, unit, last) && !leadsToAnswer(ref));
  }
  const host = unit.passedTo(last.function)?.call;
  if (host === undefined) return false;
  return DETACHES_CALLBACK.test(unit.callName(host)) ? !leadsToAnswer({ unit, call: host }) : host;
}

/** `this.pending = send()` may be read anywhere, and reads in JSX are not recorded. */
function isUnread(program: Program, unit: FileUnit, { result }: CallEvent): boolean {
  if (unit.facts.jsx || usesOf(program, unit).has(result)) return false;
  return ![...unit.index.memberWrites.values()].flat().some(({ event }) => event.value === result);
}

/** `send().then(() => res.end())`, `respond(req, res)`: the response waits for the call. */
function leadsToAnswer(ref: CallRef): boolean {
  const { unit, call } = ref;
  const answers = functionsAround(ref)
    .flatMap(({ parameters }) => parameters)
    .filter(({ name }) => ANSWERING_PARAMETER.test(name ?? ''));
  if (answers.length === 0) return false;
  const ids = answers.map(({ value }) => value);
  const mentions = new Mentions(unit, ids, undefined);
  const given = methodChain(ref).flatMap((link) => (unit.callName(link) === 'catch' ? [] : argumentIds(link)));
  return [call.callee, ...given].some((id) => ids.includes(id) || (unit.value(id)?.kind === 'function' && mentions.in(id)));
}

/** `res.status(200).json(body); await send();`. */
export function followsResponse(ref: CallRef): boolean {
  const { unit, call } = ref;
  const [request, response] = unit.function(call.function)?.parameters ?? [];
  if (response === undefined || !HANDLER_PARAMETERS.test([request?.name, response.name].join()) || isInBackground(unit, call)) return false;
  return siblingsOf(ref)
    .filter((one) => unit.receiverId(one) === response.value)
    .flatMap((one) => methodChain({ unit, call: one }))
    .some((one) => ENDS_RESPONSE.test(unit.callName(one)) && !readsResponse(unit, one) && dominates(unit, one, call));
}

/** `batch.set(row); await batch.commit();`. */
export function isDrainedLater(ref: CallRef): boolean {
  const { unit, call } = ref;
  const receiver = unit.receiverId(call);
  return (
    receiver !== undefined &&
    callsAround(ref).some(
      (later) =>
        startsAfter(later, call) && !isDropped(later) && unit.receiverId(later) === receiver && DRAINS_CLIENT.test(unit.callName(later)),
    )
  );
}

/** A function stays alive for as long as it streams its response, which it may open itself or in a helper. */
export function isBesideStream(program: Program, ref: CallRef): boolean {
  const matches = ({ unit, call }: CallRef): boolean => OPENS_RESPONSE_STREAM.test(unit.callName(call));
  const outermost = functionsAround(ref).at(-1)?.id ?? ref.call.function;
  return someCall(program, { unit: ref.unit, function: outermost }, { matches, maxDepth: 1 }) === 'yes';
}

function siblingsOf({ unit, call }: CallRef): readonly CallEvent[] {
  return unit.callsIn(call.function);
}

function callsAround(ref: CallRef): readonly CallEvent[] {
  return functionsAround(ref).flatMap(({ id }) => ref.unit.callsIn(id));
}

/** Innermost first, without the module. */
export function functionsAround({ unit, call }: CallRef): readonly FunctionFacts[] {
  return functionAndParents(unit, call.function).filter(({ parent }) => parent !== undefined);
}

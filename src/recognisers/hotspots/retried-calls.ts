/** Retried calls into unresolved code, whose names suggest that each attempt creates something or pays. */
import { CREATING_CALL, DEDUPLICATION_WORDS, IDEMPOTENCY_WORDS, PAYING_CALL } from '../../link/heuristics/index.ts';
import { callsWithin, enclosing, isAwaited, isAwaitedOrReturned, isInCatch, locate, type FileUnit } from '../../link/ir/index.ts';
import type { HotspotSite, Location, RetryConstruct } from '../../link/program-facts.ts';
import { callees, calleeText, type CallRef, type Program } from '../../link/values/index.ts';
import { isPaymentVerb, isUnambiguousPayment } from '../../models/money/index.ts';
import { isUnresolvedCallee } from '../../models/summaries/index.ts';
import { effectsOfFunction, retriesOf } from '../retries/index.ts';
import { anyMatches, argumentNames, siteAt } from './site.ts';

/** `await placeOrder(order)` or `await client.post(path, order)`, in a loop with no known side effect to ask about. */
export function retriedCreations(program: Program, unit: FileUnit): readonly HotspotSite[] {
  return unit.facts.calls.flatMap((call) => {
    const name = unit.callName(call);
    if (!isAwaited(call) || !(CREATING_CALL.test(name) || isPaymentVerb(name)) || isInCatch(unit, call)) return [];
    const loop = enclosing(unit, call)
      .map(({ region }) => region)
      .findLast((region) => region.kind === 'loop');
    if (loop === undefined || !callees(program, { unit, call }).every(isUnresolvedCallee)) return [];
    if (anyMatches(DEDUPLICATION_WORDS, argumentNames({ unit, call }))) return [];
    const retry = retriesOf(program, unit).find(({ location }) => location.start.offset === loop.headSpan[0]);
    return retry?.runs.every(({ effect }) => effect !== 'write') === true
      ? [siteAt(unit, 'retried-post', calleeText(unit, call), loop.headSpan)]
      : [];
  });
}

/** `retry(() => sendPayment(order))`, where the payment ends in code that is unresolved, such as an SDK outside the catalog. */
export function retriedPayments(program: Program, unit: FileUnit): readonly HotspotSite[] {
  const payments = unit.facts.calls
    .filter((call) => namesPayment(unit.callName(call)) && isAwaitedOrReturned(call) && !isInCatch(unit, call))
    .map((call) => ({ unit, call }));
  if (payments.length === 0) return [];
  const asked = new Set(retriedCreations(program, unit).map(({ location }) => location.start.offset));
  return retriesOf(program, unit).flatMap((retry): HotspotSite[] => {
    const { location, runs, runsKnown, stored, picked } = retry;
    const hasOtherQuestion = stored !== undefined || asked.has(location.start.offset) || runs.some(({ effect }) => effect === 'write');
    if (runsKnown || hasOtherQuestion || picked === true) return [];
    const payment = payments.find((ref) => isRetriedBy(retry, ref) && isUnreadWithoutKey(program, ref));
    if (payment === undefined) return [];
    const subject = calleeText(unit, payment.call);
    const repeats = { kind: 'payment', call: subject, location: locate(unit, payment.call.span) } as const;
    return [{ kind: 'retried-write', variant: 'retried-payment', subject, repeats, location, extent: location }];
  });
}

function namesPayment(name: string): boolean {
  return PAYING_CALL.test(name) || isUnambiguousPayment(name);
}

/** The call fails an attempt of a loop or recursion, or is in the callback of a helper. */
function isRetriedBy({ location, retriedAt }: RetryConstruct, { unit, call }: CallRef): boolean {
  const startsAt = ({ path, start }: Location, offset: number | undefined): boolean => path === unit.path && start.offset === offset;
  if (retriedAt !== undefined) return retriedAt.some((at) => startsAt(at, call.span[0]));
  return startsAt(location, unit.passedTo(call.function)?.call.span[0]);
}

function isUnreadWithoutKey(program: Program, ref: CallRef): boolean {
  // A payment often names a public or a secret key, so a bare `key` does not count.
  const mentionsKey = (one: CallRef): boolean => anyMatches(IDEMPOTENCY_WORDS, argumentNames(one));
  if (mentionsKey(ref)) return false;
  return callees(program, ref).some((callee) => {
    if (callee.is !== 'function') return isUnresolvedCallee(callee);
    const { unit, function: id } = callee.fn;
    return !callsWithin(unit, id).some((call) => mentionsKey({ unit, call })) && !effectsOfFunction(program, callee.fn).runsKnown;
  });
}

/** The HTTP requests that share a lease or a deadline. */
import { isHttpCategory } from '../../catalog/index.ts';
import { callsWithin, contains, locate, type FileUnit, type ValueId } from '../../link/ir/index.ts';
import type { RequestLimit, RequestLoad } from '../../link/program-facts.ts';
import { absent, amountOf, libraryCalleeOf, optionAt, optionsIncludingUnresolved } from '../../link/values/index.ts';
import type { CallRef, Program, Ref } from '../../link/values/index.ts';
import { entriesIn, functionsOf } from '../../models/entries/index.ts';
import { callbackOf } from '../../models/libraries/index.ts';
import { outgoingOfCall, outgoingOfFunction, type Outgoing } from '../../models/summaries/index.ts';
import { boundedOperands } from '../deadlines/index.ts';
import { timingOf } from './body.ts';
import { boundMs } from './bound.ts';
import { operandTime } from './call.ts';
import { timeOfEntry } from './entry-latencies.ts';
import { boundOfEntry } from './serving/answer-bounds.ts';
import type { Time } from './time.ts';

export function requestLoadOf(program: Program, { ms, requests, untimed }: Time, outgoing: readonly Outgoing[]): RequestLoad {
  const sent = outgoing.filter(({ waited, callee }) => waited && isHttpCategory(callee.library.category));
  const refs = outgoing.flatMap(({ waited, ref, hops }) => (waited ? [ref, ...hops] : []));
  return {
    places: refs.map(({ unit, call }) => locate(unit, call.span)),
    requests: untimed?.requests ?? 1,
    attempts: untimed?.attempts ?? 1,
    otherCalls: Math.max(0, requests - Math.max(sent.length, untimed?.requests ?? 0)),
    knownMs: ms + (untimed?.delayMs ?? 0),
  };
}

/** For the timeouts of this file's routes and transactions, and for those around its calls. */
export function loadsUnderDeadlines(program: Program, unit: FileUnit): readonly RequestLimit[] {
  const ofEntries = entriesIn(program, unit).flatMap((entry): RequestLimit | [] => {
    const outer = boundOfEntry(program, unit, entry);
    if (outer === undefined) return [];
    const outgoing = entry.handlers.flatMap((handler) => outgoingOfFunction(program, handler, 'peers'));
    return { ...requestLoadOf(program, timeOfEntry(program, entry), outgoing), within: { ...outer, kind: 'deadline' } };
  });
  const ofCalls = unit.facts.calls.flatMap((call) => {
    const around = (id: ValueId | undefined, kind: 'deadline' | 'transaction', ms: number | undefined): RequestLimit[] => {
      if (id === undefined || ms === undefined) return [];
      const load = requestLoadOf(program, operandTime(timingOf(program), { unit, id }, 0), outgoingOfOperand(program, { unit, id }));
      return [{ ...load, within: { kind, location: locate(unit, call.span), ms } }];
    };
    return boundedOperands(program, unit, call)
      .flatMap((bound) => around(bound.operand, 'deadline', boundMs(program, { unit, call }, bound)))
      .concat(around(call.arguments[0]?.value, 'transaction', transactionMs(program, { unit, call })));
  });
  // A deadline ends the work by itself, so only the attempts of one request must fit.
  return [...ofEntries, ...ofCalls].map((one) => ({
    ...one,
    requests: one.attempts,
    otherCalls: 0,
    knownMs: one.attempts > 1 ? one.knownMs : 0,
  }));
}

function transactionMs(program: Program, ref: CallRef): number | undefined {
  const { operation, on = absent } = libraryCalleeOf(program, ref) ?? {};
  if (operation?.is !== 'transaction' || !operation.expires || !callbackOf(program, ref, operation)) return undefined;
  const own = optionAt(program, optionsIncludingUnresolved(program, ref, operation.options ?? []), operation.expires.option);
  const ofClient = on.is === 'library' && on.creation ? optionAt(program, on, operation.expires.clientOption) : absent;
  const written = [own, ofClient].find(({ is }) => is !== 'undefined');
  return written ? amountOf(written) : operation.expires.defaultMs;
}

function outgoingOfOperand(program: Program, operand: Ref): readonly Outgoing[] {
  const { unit } = operand;
  const call = unit.callOf(operand.id);
  if (call === undefined) return functionsOf(program, operand, 0).flatMap((fn) => outgoingOfFunction(program, fn, 'peers'));
  return callsWithin(unit, call.function)
    .filter(({ span }) => contains(call.span, span))
    .flatMap((inner) => outgoingOfCall(program, { unit, call: inner }, 'peers'));
}

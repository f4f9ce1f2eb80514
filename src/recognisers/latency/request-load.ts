/** The HTTP requests that share a lease or a deadline. */
import { isHttpCategory } from '../../catalog/index.ts';
import { callsWithin, contains, locate, type FileUnit } from '../../link/ir/index.ts';
import type { RequestLoad, TimeoutBound } from '../../link/program-facts.ts';
import type { Program, Ref } from '../../link/values/index.ts';
import { entriesIn, functionsOf } from '../../models/entries/index.ts';
import { outgoingOfCall, outgoingOfFunction, type Outgoing } from '../../models/summaries/index.ts';
import { boundedOperands, clientOf } from '../deadlines/index.ts';
import { timingOf } from './body.ts';
import { boundMs } from './bound.ts';
import { operandTime } from './call.ts';
import { timeOfEntry } from './entry-latencies.ts';
import { boundOfEntry } from './serving/answer-bounds.ts';
import { hostBound } from './serving/host-bounds.ts';
import type { Time } from './time.ts';

export function requestLoadOf(program: Program, { ms, requests, untimed }: Time, outgoing: readonly Outgoing[]): RequestLoad {
  const sent = outgoing.filter(({ waited, callee }) => waited && isHttpCategory(callee.library.category));
  const refs = sent.flatMap(({ ref, hops, callee }) => [ref, ...hops, clientOf(program, callee.on)?.creation ?? []].flat());
  return {
    places: refs.map(({ unit, call }) => locate(unit, call.span)),
    requests: untimed?.requests ?? 1,
    attempts: untimed?.attempts ?? 1,
    otherCalls: Math.max(0, requests - Math.max(sent.length, untimed?.requests ?? 0)),
    knownMs: ms + (untimed?.delayMs ?? 0),
  };
}

interface BoundedLoad {
  readonly outer: Pick<TimeoutBound['outer'], 'location' | 'ms'>;
  readonly load: RequestLoad;
  readonly isOfPlatform?: boolean;
}

/** For the timeouts of this file's routes, and for those around its calls. */
export function loadsUnderDeadlines(program: Program, unit: FileUnit): readonly BoundedLoad[] {
  const ofEntries = entriesIn(program, unit).flatMap((entry) => {
    const outer = boundOfEntry(program, unit, entry);
    if (outer === undefined) return [];
    const outgoing = entry.handlers.flatMap((handler) => outgoingOfFunction(program, handler, 'peers'));
    return {
      outer,
      isOfPlatform: hostBound(program, unit, entry)?.ms === outer.ms,
      load: requestLoadOf(program, timeOfEntry(program, entry), outgoing),
    };
  });
  const ofCalls = unit.facts.calls.flatMap((call) =>
    boundedOperands(program, unit, call).flatMap((bound) => {
      const ms = boundMs(program, { unit, call }, bound);
      if (ms === undefined) return [];
      const operand = { unit, id: bound.operand, frame: undefined };
      const load = requestLoadOf(program, operandTime(timingOf(program), operand, 0), outgoingOfOperand(program, operand));
      return { outer: { location: locate(unit, call.span), ms }, load };
    }),
  );
  return [...ofEntries, ...ofCalls];
}

function outgoingOfOperand(program: Program, operand: Ref): readonly Outgoing[] {
  const { unit } = operand;
  const call = unit.callOf(operand.id);
  if (call === undefined) return functionsOf(program, operand, 0).flatMap((fn) => outgoingOfFunction(program, fn, 'peers'));
  return callsWithin(unit, call.function)
    .filter(({ span }) => contains(call.span, span))
    .flatMap((inner) => outgoingOfCall(program, { unit, call: inner }, 'peers'));
}

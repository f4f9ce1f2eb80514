/** The values that decide whether a call runs, and with what. */
import { sourcesOf } from '../../link/dataflow/index.ts';
import { spacedWords } from '../../link/heuristics/index.ts';
import { argumentIds, conditionsUpTo, CONTENTS, EXPRESSION, functionBody, guardsOf } from '../../link/ir/index.ts';
import type { CallEvent, Edges, FileUnit, Guard, ValueId } from '../../link/ir/index.ts';
import { variableNamesOf, type CallRef } from '../../link/values/index.ts';

export const DATA: Edges = [...EXPRESSION, ...CONTENTS, 'element', 'rest'];

/** The call, then those that run it as a callback: `send(one)`, `due.map(…)`, `withLock(key, …)`. */
export function withEnclosingCalls(ref: CallRef, registration: CallEvent): readonly CallRef[] {
  const calls = new Set([ref.call]);
  for (const call of calls) {
    const outer = ref.unit.passedTo(call.function)?.call;
    if (outer !== undefined && outer !== registration) calls.add(outer);
  }
  return [...calls].map((call) => ({ ...ref, call }));
}

export function guardsAt({ unit, call }: CallRef): readonly Guard[] {
  return guardsOf(functionBody(unit, call.function), call);
}

export function testsAt(ref: CallRef): readonly ValueId[] {
  return [...guardsAt(ref), ...conditionsUpTo(ref.unit, ref.call, ref.call.function)].flatMap(({ test }) => test ?? []);
}

/** The arguments, and the list of `due.map(…)`. */
export function dataOf({ unit, call }: CallRef): readonly ValueId[] {
  const given = argumentIds(call);
  const list = ['map', 'flatMap', 'forEach'].includes(unit.callName(call)) ? unit.receiverId(call) : undefined;
  return list === undefined ? given : [list, ...given];
}

/** What the values are computed from in memory. The arguments of an awaited call are no part of its result. */
export function localSources(unit: FileUnit, start: readonly ValueId[]): readonly ValueId[] {
  return sourcesOf(unit, start, { edges: DATA, barrier: ({ kind }) => kind === 'awaited' }).ids;
}

export function namesOf(unit: FileUnit, ids: readonly ValueId[]): readonly string[] {
  return ids.flatMap((id) => [unit.identifier(id) ?? '', ...variableNamesOf(unit, id)]).map(spacedWords);
}

/** Finds the code that records a failed attempt, in a file that may hold a retry of a row or job. */
import { callbackEdgeOf, callersOf, factsOf, functionOf, type FunctionRef } from '../../link/callgraph/index.ts';
import { callsBehind, search } from '../../link/dataflow/index.ts';
import { FAILURE_FLAG, MENTIONS_RETRY, RECORDS_FAILURE, HANDED_OVER_FLAG } from '../../link/heuristics/index.ts';
import { ALIAS, atomsOf, callsInBlock, enclosing, guardOfArm, isAwaited, isCatchClause, isDropped } from '../../link/ir/index.ts';
import type { CallEvent, FileUnit } from '../../link/ir/index.ts';
import { projectCallees, textOf, variableNamesOf, type CallRef, type Program } from '../../link/values/index.ts';
import { sideEffectsOfCalls, type ReachedEffect, type ReachedEffects } from '../../models/side-effects/index.ts';
import { hasWait } from '../../models/sleep/index.ts';
import { statementsAt } from '../tables/index.ts';

export interface FailureHandler {
  /** The calls whose failure it handles. */
  readonly work: readonly CallEvent[];
  readonly effects: readonly ReachedEffect[];
}

const MAX_HOPS = 2;

/** One for each function. */
export function failureHandlersIn(program: Program, unit: FileUnit): readonly FailureHandler[] {
  const mentionsRetry = unit.facts.values.some((value) => {
    if (value.kind === 'object') return value.members.some((member) => member.kind === 'property' && MENTIONS_RETRY.test(member.key));
    return MENTIONS_RETRY.test(value.kind === 'member' ? String(value.property) : (textOf(value) ?? ''));
  });
  return [...unit.index.callsOf.values()].flatMap((calls) => {
    const onFailure = calls
      .filter((call) => RECORDS_FAILURE.test(unit.callName(call)) || mentionsRetry)
      .map((call) => ({ ref: { unit, call }, work: failedWorkAt(unit, call) }))
      .filter(({ ref, work }) => work.length > 0 && mayRecordFailure(program, ref));
    const refs = onFailure.map(({ ref }) => ref);
    const { effects } = effectsReached(program, refs, MAX_HOPS);
    const work = new Set(onFailure.filter(({ ref }) => effects.some((one) => startOf(one).call === ref.call)).flatMap((one) => one.work));
    for (const { call } of refs) work.delete(call);
    return effects.length === 0 ? [] : [{ work: [...work], effects }];
  });
}

/** A statement counts even if its result is dropped, since a driver such as SQLite's is synchronous. */
function mayRecordFailure(program: Program, ref: CallRef): boolean {
  return !isDropped(ref.call) || RECORDS_FAILURE.test(ref.unit.callName(ref.call)) || statementsAt(program, ref).length > 0;
}

/** Includes `row.update(…)` on a record whose model is unresolved, which only the table index recognises. */
export function effectsReached(program: Program, calls: readonly CallRef[], maxHops: number): ReachedEffects {
  const onTables: ReachedEffect[] = [];
  const { effects, complete } = sideEffectsOfCalls(program, calls, maxHops, (ref, hops) => {
    const [statement] = statementsAt(program, ref);
    if (statement !== undefined) onTables.push({ effect: statement.effect, hops });
    return statement !== undefined;
  });
  return { effects: [...onTables, ...effects], complete };
}

/** For a call in a catch clause, in a `.catch` callback, or under a test such as `!result.ok`. */
export function failedWorkAt(unit: FileUnit, call: CallEvent): readonly CallEvent[] {
  const region = enclosing(unit, call).find(isCatchClause)?.region;
  if (region?.kind === 'try') return callsInBlock(region.block);
  const outer = unit.passedTo(call.function)?.call;
  if (unit.callName(outer) === 'catch') return callsBehind(unit, outer?.result, { edges: ['receiver'] }).slice(1);
  const flags = enclosing(unit, call)
    .flatMap((arm) => guardOfArm(arm) ?? [])
    .flatMap(({ test, wanted }) => atomsOf(unit.facts, test, wanted))
    .filter(({ value, truth }) =>
      [unit.identifier(value) ?? '', ...variableNamesOf(unit, value)].some((name) => (truth ? FAILURE_FLAG : HANDED_OVER_FLAG).test(name)),
    )
    .map(({ value }) => value);
  return callsBehind(unit, flags, { edges: [...ALIAS, 'member'] });
}

/** The handler's own call that leads to the side effect. */
export function startOf({ effect, hops }: ReachedEffect): CallRef {
  return hops[0] ?? effect.ref;
}

/** The function around a call and those that lead to it, nearest first. */
export function functionsAbove(program: Program, ref: CallRef, maxDepth: number): readonly FunctionRef[] {
  const next = (fn: FunctionRef): readonly FunctionRef[] => [callbackEdgeOf(fn) ?? callersOf(program, fn)].flat().map(functionOf);
  const { visited } = search<FunctionRef>([functionOf(ref)], { next, key: factsOf, order: 'breadth-first', maxDepth });
  return visited.filter((fn, index) => index === 0 || factsOf(fn)?.kind !== 'module');
}

/** Adds the synchronous functions that these call, such as `isExhausted(row)`. */
export function withHelpers(program: Program, functions: readonly FunctionRef[]): readonly FunctionRef[] {
  const calls = functions.flatMap(({ unit, function: id }) => unit.callsIn(id).map((call) => ({ unit, call })));
  return [...functions, ...calls.flatMap((ref) => projectCallees(program, ref)).filter((fn) => factsOf(fn)?.async !== true)];
}

/** Whether one of these calls follows or precedes a sleep on the failure path. All but the first are in helpers of the handler. */
export function pausesIn(program: Program, path: readonly CallRef[]): boolean {
  return path.some(({ unit, call: { function: id } }, depth) =>
    unit
      .callsIn(id)
      .some((call) => isAwaited(call) && (depth > 0 || failedWorkAt(unit, call).length > 0) && hasWait(program, { unit, id: call.result })),
  );
}

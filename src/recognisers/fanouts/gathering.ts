/** Calls that wait for a list of promises: `Promise.all` and the other combinators, library helpers, and project wrappers. */
import { argumentId, isPromiseClass } from '../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionFacts, FunctionId, ValueId } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { callees, calleeText, type Callee, type CallRef, type Program } from '../../link/values/index.ts';

export interface Gathering {
  readonly ref: CallRef;
  /** The callee as written: `Promise.all`, `promiseAll`. */
  readonly what: string;
  /** The list of promises or, if `each` is set, the collection that is mapped. */
  readonly list: ValueId;
  /** The callback that is called for each element of `list`. */
  readonly each?: ValueId;
}

const combinators = new Set(['all', 'allSettled', 'race', 'any']);

export function gatheringsIn(program: Program, unit: FileUnit): readonly Gathering[] {
  return unit.facts.calls.flatMap((call) => {
    const list = combinatorArgument(unit, call);
    const found = list === undefined ? gatheredByHelper(program, unit, call) : { list };
    return found === undefined ? [] : [{ ref: { unit, call }, what: calleeText(unit, call), ...found }];
  });
}

function combinatorArgument(unit: FileUnit, call: CallEvent): ValueId | undefined {
  const callee = unit.callee(call);
  const object = unit.receiver(call);
  const [first] = call.arguments;
  if (
    callee?.kind !== 'member' ||
    typeof callee.property !== 'string' ||
    !combinators.has(callee.property) ||
    first === undefined ||
    first.spread
  )
    return undefined;
  return isPromiseClass(object) ? first.value : undefined;
}

interface ListParameters {
  /** The index of the parameter that holds the promises or the collection. */
  readonly list: number;
  /** The index of the parameter that is called for each element. */
  readonly each?: number;
}

function gatheredByHelper(program: Program, unit: FileUnit, call: CallEvent): Pick<Gathering, 'list' | 'each'> | undefined {
  if (call.construct || call.arguments.length === 0 || call.arguments.some(({ spread }) => spread)) return undefined;
  for (const callee of callees(program, { unit, call })) {
    const positions =
      callee.is === 'function' ? listParametersOf(program, callee.fn.unit, callee.fn.function) : libraryListParameters(callee, call);
    const list = positions && call.arguments[positions.list]?.value;
    const each = positions?.each === undefined ? undefined : call.arguments[positions.each]?.value;
    if (list !== undefined && (positions?.each === undefined || each !== undefined))
      return { list, ...(each === undefined ? {} : { each }) };
  }
  return undefined;
}

/** Matches `pMap(rows, send)`, but not with further arguments, which may set a concurrency limit. */
function libraryListParameters(callee: Callee, call: CallEvent): ListParameters | undefined {
  if (callee.is !== 'operation' || callee.operation.is !== 'runs') return undefined;
  const { forEachOf: list, runs: each } = callee.operation;
  return list !== undefined && typeof each === 'number' && call.arguments.length === each + 1 ? { list, each } : undefined;
}

/**
 * The parameters that a wrapper passes to a combinator: `(promises) => Promise.all(promises)`,
 * `(items, run) => Promise.all(items.map(run))`.
 */
function listParametersOf(program: Program, unit: FileUnit, id: FunctionId): ListParameters | undefined {
  const facts = unit.function(id);
  if (facts === undefined || facts.kind === 'module' || facts.parameters.length === 0) return undefined;
  return gatheredParameters(program, facts, unit);
}

const gatheredParameters = defineQuery((_program: Program, fn: FunctionFacts, unit: FileUnit): ListParameters | undefined => {
  const lists = unit.callsIn(fn.id).flatMap((call) => combinatorArgument(unit, call) ?? []);
  return lists.map((list) => parametersOf(unit, fn, list)).find((positions) => positions !== undefined);
});

function parametersOf(unit: FileUnit, facts: FunctionFacts, list: ValueId): ListParameters | undefined {
  const direct = positionOf(unit, facts, list);
  if (direct !== undefined) return { list: direct };
  const mapped = unit.callOf(list);
  const callee = unit.callee(mapped);
  if (mapped === undefined || callee?.kind !== 'member' || callee.property !== 'map') return undefined;
  const collection = positionOf(unit, facts, callee.object);
  const each = positionOf(unit, facts, argumentId(mapped, 0)) ?? parameterCalledIn(unit, facts, argumentId(mapped, 0));
  return collection === undefined || each === undefined ? undefined : { list: collection, each };
}

/** The index of the outer function's parameter that the callback calls: `run` in `items.map((item) => run(item))`. */
function parameterCalledIn(unit: FileUnit, facts: FunctionFacts, callback: ValueId | undefined): number | undefined {
  const value = unit.value(callback);
  const calls = value?.kind === 'function' ? unit.callsIn(value.function) : [];
  return calls.map((call) => positionOf(unit, facts, call.callee)).find((position) => position !== undefined);
}

function positionOf(unit: FileUnit, facts: FunctionFacts, id: ValueId | undefined): number | undefined {
  const value = unit.value(id);
  return value?.kind === 'parameter' && value.function === facts.id ? value.index : undefined;
}

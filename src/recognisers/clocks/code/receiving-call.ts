/** Which call receives a value that may be nested in its arguments: `findMany` for `filter` in `findMany({ where: { OR: [filter] } })`. */
import { search } from '../../../link/dataflow/index.ts';
import { LOGICAL_COMBINATOR } from '../../../link/heuristics/index.ts';
import { argumentIds, literalProperties, usesOfValue, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { callsTaking, resultsInCallers } from './calls.ts';
import { valueKind } from './values.ts';

interface ArgumentContext {
  readonly call: CallEvent;
  /** The keys of the value, of the object literals around it, and of the call's other arguments. */
  readonly keys: ReadonlySet<string>;
}

interface Options {
  /** Also follows a returned value to the callers in the same file: `find({ $or: expiredFilters() })`. */
  readonly throughReturns?: boolean;
}

export function receivingCall(program: Program, unit: FileUnit, id: ValueId, options?: Options): CallEvent | undefined {
  return argumentContextOf(program, unit, id, options)?.call;
}

/** The receiving call, with the keys around the value. Combinators such as `and(…)` count as nesting, not as the receiver. */
export function argumentContextOf(program: Program, unit: FileUnit, id: ValueId, options: Options = {}): ArgumentContext | undefined {
  const next = (value: ValueId): readonly ValueId[] => enclosingValues(program, unit, value, options);
  const { match: argument, visited } = search([id], {
    order: 'breadth-first',
    matches: (value) => callsTaking(unit, value).length > 0 && combinatorsTaking(unit, value).length === 0,
    next,
  });
  const [call] = callsTaking(unit, argument);
  if (call === undefined) return undefined;
  // The last visited value is the argument itself, so the values around it are left out.
  const literals = [id, ...visited.slice(0, -1).flatMap(next), ...argumentIds(call)];
  return { call, keys: new Set(literals.flatMap((literal) => literalProperties(unit, literal)).map(({ key }) => key)) };
}

function combinatorsTaking(unit: FileUnit, id: ValueId): readonly CallEvent[] {
  return callsTaking(unit, id).filter((call) => LOGICAL_COMBINATOR.test(unit.callName(call)));
}

/** The values that directly contain the value, or are aliases of it. */
function enclosingValues(program: Program, unit: FileUnit, id: ValueId, { throughReturns = false }: Options): readonly ValueId[] {
  const combinators = combinatorsTaking(unit, id);
  if (combinators.length > 0) return combinators.map(({ result }) => result);
  const uses = usesOfValue(unit, id);
  const results = uses.flatMap((use) => (throughReturns && use.as === 'return' ? resultsInCallers(program, unit, use.function) : []));
  return [
    ...results.filter((result) => result.unit === unit).map((result) => result.id),
    ...uses.flatMap((use) => ('by' in use && ['property', 'element', 'same', 'spread'].includes(use.as) ? [use.by] : [])),
    ...objectsAssignedArray(unit, id),
  ];
}

/** Returns `filter` for the array in `filter.$or = [ … ]`. */
function objectsAssignedArray(unit: FileUnit, id: ValueId): readonly ValueId[] {
  if (valueKind(unit, id) !== 'array') return [];
  return [...unit.index.memberWrites].flatMap(([object, writes]) => (writes.some(({ event }) => event.value === id) ? [object] : []));
}

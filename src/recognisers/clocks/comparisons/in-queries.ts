/** Collects the range conditions of a file's queries, in every notation, and finds the query that each belongs to. */
import { WHERE_METHOD } from '../../../link/heuristics/index.ts';
import { argumentId, callsNamed, type CallEvent, type FileUnit } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { lastSegment, previousCallInChain, type Program } from '../../../link/values/index.ts';
import { receivingCall } from '../code/receiving-call.ts';
import { stringAt } from '../code/values.ts';
import { filterConditionsIn, isStrictOperator, type QueryCondition } from './in-filters.ts';
import { stringConditionsIn } from './in-query-strings.ts';

const BUILDER_METHODS = ['where', 'andWhere', 'orWhere', 'eb', 'lt', 'lte', 'gt', 'gte'];
const RANGE_OPERATOR = /^([<>]=?|[gl]te?)$/;

/** The conditions in filter objects, query builders and query strings. */
export const queryConditionsIn = defineQuery(
  (program: Program, unit: FileUnit): readonly QueryCondition[] => [
    ...filterConditionsIn(unit),
    ...builderConditionsIn(unit),
    ...stringConditionsIn(program, unit),
  ],
  { initial: [] },
);

/** Matches `.where('at', '<', value)`, `.lt('at', value)` and `.where('at').lt(value)`. */
export function builderConditionsIn(unit: FileUnit): readonly QueryCondition[] {
  // Kysely passes its expression builder to a callback, under any name: `where((is) => is('at', '<', value))`.
  const built = unit.facts.calls.filter((call) => call.arguments.length === 3 && unit.callee(call)?.kind === 'parameter');
  return [...new Set([...callsNamed(unit, BUILDER_METHODS), ...built])].flatMap((call): readonly QueryCondition[] => {
    const namesColumn = call.arguments.length === 2 || call.arguments.length === 3;
    const column = stringAt(unit, argumentId(namesColumn ? call : previousCallInChain(unit, call), 0));
    const operator = call.arguments.length === 3 ? (stringAt(unit, argumentId(call, 1)) ?? '') : unit.callName(call);
    const value = argumentId(call, -1);
    if (column === undefined || value === undefined || !RANGE_OPERATOR.test(operator)) return [];
    return [
      {
        span: [call.anchors.open, call.span[1]],
        container: call.result,
        column: lastSegment(column),
        value,
        isLowerBound: /^[>g]/.test(operator),
        isStrict: isStrictOperator(operator),
      },
    ];
  });
}

/** The calls that make up the condition's query: all three in `db('jobs').where('at', '<', now).update(values)`. */
export function queryCallsOf(program: Program, unit: FileUnit, condition: QueryCondition): readonly CallEvent[] {
  const direct = unit.callOf(condition.container);
  const isBuilder = direct !== undefined && BUILDER_METHODS.includes(unit.callName(direct)) && unit.receiverId(direct) !== undefined;
  const call = isBuilder ? direct : receivingCall(program, unit, condition.container, { throughReturns: true });
  return call === undefined ? [] : builderChain(unit, call);
}

/** The method chain of a call. Inside a group, `where((group) => group.where(…))`, it includes the outer chain too. */
function builderChain(unit: FileUnit, call: CallEvent): readonly CallEvent[] {
  const calls = new Set([call]);
  for (const inner of calls) {
    const outer = unit.passedTo(inner.function)?.call;
    if (outer !== undefined && WHERE_METHOD.test(unit.callName(outer))) calls.add(outer);
  }
  // All calls of one chain start at the same offset.
  return [...calls].flatMap((one) => unit.callsIn(one.function).filter(({ span }) => span[0] === one.span[0]));
}

/** Queries that return one row per distinct value of a column, such as a currency, state or country. */
import { sourcesOf } from '../../link/dataflow/index.ts';
import { GROUPED_LIST, GROUPING_OPTION, PRIMARY_OR_FOREIGN_KEY } from '../../link/heuristics/index.ts';
import { argumentIds, functionBody, literalMembers, literalProperties, literalProperty, returnedIds } from '../../link/ir/index.ts';
import type { CallEvent, FileUnit, ValueId } from '../../link/ir/index.ts';
import { GROUP_BY_COLUMN } from '../../link/sql/index.ts';
import { sqlText, variableNamesOf, type Program } from '../../link/values/index.ts';
import { boundingStage, earlierCallsInChain } from './query-parts.ts';

/** Matches `{ group: ['currency'] }`, `.groupBy('state')` and `GROUP BY country`. Grouping by an id does not count: ids are many. */
export function isGrouped(program: Program, unit: FileUnit, call: CallEvent, given: readonly ValueId[]): boolean {
  const columns = [
    ...given.flatMap((id) => [...groupKeysInOptions(unit, id), ...groupKeysInPipeline(unit, id)]),
    ...[call, ...earlierCallsInChain(unit, call)].filter((link) => unit.callName(link) === 'groupBy').flatMap(argumentIds),
  ].flatMap((id) => columnNamesIn(unit, id));
  return (columns.length > 0 && columns.every((name) => !isId(name))) || given.some((id) => isGroupedInSql(program, unit, id));
}

/** Whether a call groups a list in memory by something other than an id: `groupBy(orders, 'currency')`, `orders.reduce(…, {})`. */
export function makesGroups(unit: FileUnit, call: CallEvent, name: string): boolean {
  return name === 'groupBy'
    ? !groupsById(unit, call)
    : name === 'reduce' && unit.argument(call, 1)?.kind !== 'array' && !variableNamesOf(unit, call.result).some(isId);
}

/** `groupBy(orders, 'customerId')`, `groupBy(orders, (order) => order.customerId)`. */
function groupsById(unit: FileUnit, { arguments: given }: CallEvent): boolean {
  const key = given.at(-1)?.value;
  const value = unit.value(key);
  const keys = value?.kind === 'function' ? returnedIds(functionBody(unit, value.function)) : [key];
  return value === undefined || keys.flatMap((id) => columnNamesIn(unit, id)).some(isId);
}

/** Matches a name such as `amountsByCurrency`, for lists whose query is built elsewhere. */
export function isNamedAsGroups(name: string): boolean {
  return GROUPED_LIST.test(name) && !isId(name);
}

const isId = (name: string) => PRIMARY_OR_FOREIGN_KEY.test(name);

function groupKeysInOptions(unit: FileUnit, id: ValueId): readonly ValueId[] {
  return literalProperties(unit, id).flatMap(({ key, value }) => (GROUPING_OPTION.test(key) ? value : []));
}

/** The keys of the last `$group` stage of a MongoDB pipeline, unless a later stage may add documents. */
function groupKeysInPipeline(unit: FileUnit, id: ValueId): readonly ValueId[] {
  const key = literalProperty(unit, boundingStage(unit, id, '$group'), '_id');
  if (key === undefined) return [];
  const parts = literalProperties(unit, key);
  return parts.length > 0 && parts.length === literalMembers(unit, key).length ? parts.map(({ value }) => value) : [key];
}

/** The names of the grouping columns. Any other expression counts as `id`, because its number of distinct values is unknown. */
function columnNamesIn(unit: FileUnit, id: ValueId | undefined): readonly string[] {
  return sourcesOf(unit, id, { edges: ['array'], matches: ({ kind }) => kind !== 'array' }).values.map((value) => {
    if (value.kind === 'template' && value.parts.length === 0) return value.quasis.join('');
    if (value.kind === 'member' && typeof value.property === 'string') return value.property;
    // A pipeline writes the field `id` as `'$id'`.
    return value.kind === 'constant' ? String(value.value).replace(/^\$/, '') : 'id';
  });
}

function isGroupedInSql(program: Program, unit: FileUnit, id: ValueId): boolean {
  const { kind } = unit.value(id) ?? {};
  const text = kind === 'constant' || kind === 'template' ? sqlText(program.evaluate({ unit, id })) : undefined;
  const column = text === undefined ? null : GROUP_BY_COLUMN.exec(text);
  return column?.[1] !== undefined && !isId(column[1]);
}

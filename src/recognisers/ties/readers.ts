/** The queries that read a chat in the order of a time. */
import { search, spreadFrom } from '../../link/dataflow/index.ts';
import { CHAT_TABLE, isTimeColumn, ORDER_OPTION, PARENT_KEY, SPEAKER_COLUMN } from '../../link/heuristics/index.ts';
import { argumentId, argumentIds, arrayElements, functionLiteral, presentIds, usesOfValue } from '../../link/ir/index.ts';
import { literalProperties, literalProperty, returnedIds, type FileUnit, type Use, type ValueId } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { joinedTable, listedIn, schemaName } from '../../link/sql/index.ts';
import { lastSegment, textOf, variableNamesOf, type Program } from '../../link/values/index.ts';
import { argumentContextOf, sortCallsIn, sortOrdersIn } from '../clocks/index.ts';
import type { TableStatement } from '../tables/index.ts';
import { statementAround, tableAt } from './statements.ts';

/** Columns are named by `schemaName`, except for `time`. */
export interface Reader {
  readonly table: string;
  readonly time: string;
  /** The query's other sort keys. */
  readonly tieBreaks: readonly string[];
  readonly statement: TableStatement;
  /** The columns that select the rows. */
  readonly keys: readonly string[];
  /** The table from which they are loaded as a relation. */
  readonly parent: string | undefined;
}

export const readersIn = defineQuery((program: Program, unit: FileUnit): readonly Reader[] =>
  sortOrdersIn(unit).flatMap(({ container, column }) => {
    const callback = functionLiteral(unit, literalProperty(unit, container, 'orderBy'));
    const mayBeByTime = callback !== undefined || isTimeColumn(column);
    return mayBeByTime ? (readerAt(program, unit, container) ?? []) : [];
  }),
);

function readerAt(program: Program, unit: FileUnit, sort: ValueId): Reader | undefined {
  const statement = statementAround(program, unit, unit.callOf(sort) ?? argumentContextOf(program, unit, sort)?.call);
  if (statement?.operation !== 'read') return undefined;
  const { sql, chain } = statement.effect.statement;
  const given = (name: RegExp): readonly string[] =>
    [
      ...literalProperties(unit, sort).flatMap(({ key, value }) => (name.test(key) ? value : [])),
      ...chain.filter((call) => name.test(unit.callName(call))).flatMap(argumentIds),
    ].flatMap((id) => columnsIn(unit, id));
  const [first = '', ...others] = sql === undefined ? [...given(ORDER_OPTION), ...given(/^addOrderBy$/)] : listedIn(sql, 'order');
  const joins = chain
    .filter((call) => /join$/i.test(unit.callName(call)))
    .map((call) => argumentIds(call).flatMap((id) => columnsIn(unit, id)));
  const joined = joinedTable(sql ?? joins.map(([name = '', ...on]) => `join ${lastSegment(name)} on ${on.join(' ')}`).join(' '), first);
  const table = joined?.table ?? tableAt(program, statement, sort);
  if (!CHAT_TABLE.test(table)) return undefined;

  const isOther = (name: string): boolean => schemaName(name) !== schemaName(first);
  const selected = sql === undefined ? given(/^(?:select|columns)$/) : listedIn(sql, 'select');
  if (selected.length > 0 && selected.filter(isOther).every((name) => PARENT_KEY.test(schemaName(name)))) return undefined;
  if ([statement.ref.call, ...chain].some(({ result }) => usesOnlyTime(unit, result, first))) return undefined;
  const parent = joined === undefined && table !== statement.table ? statement.table : undefined;
  const tests = statement.filter.filter(({ operator, constants = [] }) => operator !== '!=' && constants.length < 2);
  const filter = parent === undefined ? tests.map(({ column }) => column) : columnsIn(unit, literalProperty(unit, sort, 'where'));
  if (filter.some((name) => SPEAKER_COLUMN.test(schemaName(name)))) return undefined;
  const keys = (joined?.keys ?? filter).filter(isOther).map(schemaName);
  return { statement, table, parent, keys, time: lastSegment(first), tieBreaks: others.filter(isOther).map(schemaName) };
}

/** The columns of `'a desc, b'`, `[{ a: 'asc' }]`, `{ alias: t.a }` and `(t) => [asc(t.a)]`. An unresolved one has its variable's name. */
function columnsIn(unit: FileUnit, start: ValueId | undefined): readonly string[] {
  const partsOf = (id: ValueId): readonly ValueId[] | undefined => {
    const [callback, call] = [functionLiteral(unit, id), unit.callOf(id)];
    if (callback !== undefined) return returnedIds(callback.body);
    return call && !unit.callName(call).endsWith('Table') ? argumentIds(call) : arrayElements(unit, id);
  };
  const nameOf = (id: ValueId): string => unit.identifier(id) ?? variableNamesOf(unit, id)[0] ?? '?';
  const namesOf = (id: ValueId): readonly string[] => {
    const value = unit.value(id);
    if (value?.kind === 'member') return [`${nameOf(value.object)}.${nameOf(id)}`];
    if (value?.kind !== 'object') return textOf(value)?.match(/[\w.*?]+/g) ?? [nameOf(id)];
    return literalProperties(unit, id).map((one) => (isTimeColumn(nameOf(one.value)) ? nameOf(one.value) : one.key));
  };
  const { visited } = search(presentIds(start), { next: (id) => partsOf(id) ?? [] });
  return visited.flatMap((id) => (partsOf(id) ? [] : namesOf(id))).filter((name) => !/^(?:asc|desc|ascending|nullsFirst)$/i.test(name));
}

/** Whether the code takes nothing from these rows but their time or their number. */
function usesOnlyTime(unit: FileUnit, rows: ValueId, time: string): boolean {
  const isTaken = (id: ValueId): boolean => [schemaName(time), 'length'].includes(schemaName(unit.identifier(id) ?? ''));
  const usesOf = (id: ValueId): readonly Use[] => (isTaken(id) ? [] : usesOfValue(unit, id));
  const { visited } = search([rows], { next: (id) => usesOf(id).flatMap((use) => ('by' in use ? use.by : [])) });
  const readsOtherField = (use: Use): boolean => use.as === 'object' && !isTaken(use.by) && /\D/.test(String(use.property));
  return visited.some(isTaken) && visited.flatMap(usesOf).every((use) => ('by' in use ? !readsOtherField(use) : use.as === 'test'));
}

/** Whether code in any file may sort the result by more than its time. */
export const isSortedAgain = defineQuery((program: Program, { statement: { ref, effect }, time }: Reader): boolean => {
  // An object that holds the rows under another name is taken for a wider context, whose other lists may be sorted.
  const leavesList = (use: Use): boolean => use.as === 'part' || (use.as === 'property' && !/^(?:messages|rows|data)$/.test(use.key));
  return spreadFrom(program, [{ unit: ref.unit, id: ref.call.result }], leavesList).values.some(({ unit, id }) =>
    sortCallsIn(unit).some((call) => {
      if (effect.statement.chain.includes(call) || ![unit.receiverId(call), argumentId(call, 0)].includes(id)) return false;
      return functionLiteral(unit, argumentId(call, 0))?.parameters.every(({ value }) => usesOnlyTime(unit, value, time)) !== true;
    }),
  );
});

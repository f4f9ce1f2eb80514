/** The queries that read a chat in the order of a time. */
import { derivedFrom, search } from '../../link/dataflow/index.ts';
import { CHAT_TABLE, isTimeColumn, ORDER_OPTION, SPEAKER_COLUMN } from '../../link/heuristics/index.ts';
import { argumentId, argumentIds, arrayElements, callsNamed, contains, functionLiteral, presentIds } from '../../link/ir/index.ts';
import { literalProperties, literalProperty, locate, returnedIds, type FileUnit, type ValueId } from '../../link/ir/index.ts';
import type { Location } from '../../link/program-facts.ts';
import { defineQuery } from '../../link/query/index.ts';
import { joinedTable, listedIn, schemaName } from '../../link/sql/index.ts';
import { lastSegment, textOf, variableNamesOf, type Program } from '../../link/values/index.ts';
import { argumentContextOf, sortOrdersIn } from '../clocks/index.ts';
import { statementAround, tableAt } from './statements.ts';

/** Columns are named by `schemaName`, except for `time`. */
export interface Reader {
  readonly location: Location;
  readonly table: string;
  readonly time: string;
  /** The query's other sort keys. */
  readonly tieBreaks: readonly string[];
  /** The fields by which code sorts the result again. */
  readonly sortedAgainBy: readonly string[];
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
  if (selected.length > 0 && !selected.some(isOther)) return undefined;
  const parent = joined === undefined && table !== statement.table ? statement.table : undefined;
  const tests = statement.filter.filter(({ operator, constants = [] }) => operator !== '!=' && constants.length < 2);
  const filter = parent === undefined ? tests.map(({ column }) => column) : columnsIn(unit, literalProperty(unit, sort, 'where'));
  if (filter.some((name) => SPEAKER_COLUMN.test(schemaName(name)))) return undefined;
  return {
    location: locate(unit, statement.ref.call.span),
    table,
    parent,
    time: lastSegment(first),
    tieBreaks: others.filter(isOther).map(schemaName),
    sortedAgainBy: comparedFields(program, unit, statement.ref.call.result).filter(isOther),
    keys: (joined?.keys ?? filter).filter(isOther).map(schemaName),
  };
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

function comparedFields(program: Program, unit: FileUnit, result: ValueId): readonly string[] {
  const { ids } = derivedFrom(program, unit, [result]);
  const comparators = callsNamed(unit, ['sort', 'toSorted'])
    .filter((call) => presentIds(unit.receiverId(call)).some((id) => ids.has(id)))
    .flatMap((call) => functionLiteral(unit, argumentId(call, 0)) ?? []);
  return comparators.flatMap(({ span }) =>
    unit.facts.values.flatMap((value) => (value.kind === 'member' && contains(span, value.span) ? schemaName(String(value.property)) : [])),
  );
}

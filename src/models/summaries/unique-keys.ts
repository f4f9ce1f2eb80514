/** Inserts that a declared unique key rejects when they run twice. */
import { flowsFromRef } from '../../link/dataflow/index.ts';
import { FRESH_VALUE_CALL, SURROGATE_KEY } from '../../link/heuristics/index.ts';
import { ALIAS, chainOf, OPERATOR, type Edges } from '../../link/ir/index.ts';
import { insertedValues, schemaName } from '../../link/sql/index.ts';
import { callees, fieldIn, fieldsOf, frameOf, isNullish, possibleValuesOf } from '../../link/values/index.ts';
import type { CallRef, Program, Ref } from '../../link/values/index.ts';
import { producesFreshValue } from '../clock/index.ts';
import { boundSql, type BoundSql } from './bound-sql.ts';
import { certainKeysOf } from './table-keys.ts';

/** The inserted value of each column. A column that SQL computes, such as with `now()`, is missing. */
type Row = ReadonlyMap<string, Ref | 'literal' | undefined>;

/**
 * Whether an insert fills every column of a unique key with a value that a second run would use again.
 * A key on the row's own id does not count: ids are usually generated, often by a caller that is not in the frame.
 */
export function isDeduplicatedByUniqueKey(program: Program, ref: CallRef, table: string | undefined): boolean {
  return uniqueKeyValues(program, ref, table).length > 0;
}

/** For each unique key that would reject a repeat of the insert, the inserted values of its columns. SQL literals are left out. */
export function uniqueKeyValues(program: Program, ref: CallRef, table: string | undefined): readonly (readonly Ref[])[] {
  const sql = boundSql(program, ref);
  const row = sql === undefined ? rowOfBuilder(program, ref) : rowOfSql(sql);
  if (table === undefined || row.size === 0) return [];
  const keys = certainKeysOf(program, ref.unit.path, table).filter(({ columns }) =>
    columns.every((column) => {
      const value = row.get(column);
      return value !== undefined && !SURROGATE_KEY.test(column) && (value === 'literal' || isRepeatable(program, value));
    }),
  );
  return keys.map(({ columns }) => columns.map((column) => row.get(column)).filter((value) => typeof value === 'object'));
}

function rowOfSql({ text, values }: BoundSql): Row {
  return new Map(
    insertedValues(text).map(({ column, value }) => {
      const index = /^'?\?(\d+)\?/.exec(value)?.[1];
      const literal = /^(?:'[^'?]*'|\d)/.test(value) ? 'literal' : undefined;
      return [schemaName(column), index === undefined ? literal : values[Number(index)]];
    }),
  );
}

/** `create({ data: row })`, `insert(row)`, `insertInto(table).values(row)`. */
function rowOfBuilder(program: Program, { unit, call, frame }: CallRef): Row {
  const fields = chainOf(program, unit, call).flatMap(({ arguments: [first] }) => {
    const own = first === undefined ? [] : fieldsOf(program, { unit, id: first.value, frame });
    const data = fieldIn(own, 'data');
    return data === undefined ? own : [...own, ...fieldsOf(program, data.ref)];
  });
  return new Map(fields.map(({ key, ref }) => [schemaName(key), ref]));
}

/** Whether a second run would insert a conflicting value. False for a value that may be null, random or read from the clock. */
function isRepeatable(program: Program, start: Ref): boolean {
  return !possibleValuesOf(program.evaluate(start)).some(isNullish) && !mayBeGenerated(program, start);
}

/** Whether a value may be random or read from the clock. */
export function mayBeGenerated(program: Program, start: Ref, edges: Edges = ALIAS): boolean {
  return flowsFromRef(start, {
    edges: [...edges, ...OPERATOR, 'receiver', 'argument'],
    follow: (value, ref) => {
      if (value.kind === 'member') {
        return fieldsOf(program, { ...ref, id: value.object })
          .filter(({ key }) => key === value.property)
          .map((field) => field.ref);
      }
      const given = value.kind === 'parameter' ? frameOf(ref.frame, ref.unit, value.function)?.arguments[value.index] : undefined;
      return given && [given.ref];
    },
    matches: (_value, ref) => isFreshValue(program, ref),
  }).found;
}

function isFreshValue(program: Program, { unit, id, frame }: Ref): boolean {
  const call = unit.callOf(id);
  if (call === undefined) return false;
  return (
    FRESH_VALUE_CALL.test(unit.callName(call)) || callees(program, { unit, call, frame }).some((callee) => producesFreshValue(callee, call))
  );
}

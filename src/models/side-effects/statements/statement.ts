/** Finds the columns or fields that a database statement tests, and those that it writes. */
import { callsBehind, passedValue, search, sourcesOf } from '../../../link/dataflow/index.ts';
import {
  ADDITIVE_OPERATOR,
  BUILDER_VERB,
  COMPARISON_METHOD,
  DELETE_METHOD,
  FILTER_METHOD,
  INCREMENT_METHOD,
  INSERT_METHOD,
  LOGICAL_OPERATOR,
  MERGING_OPERATOR,
  REPLACE_METHOD,
  TABLE_METHOD,
  VALUES_METHOD,
  WHERE_METHOD,
} from '../../../link/heuristics/index.ts';
import { arrayElements, callsIncludingCallbacks, chainOf, isSameSyntax, type CallEvent, type ValueId } from '../../../link/ir/index.ts';
import { comparisonsIn, DELETE_OR_TRUNCATE, INSERT_KEYWORD, parseSql } from '../../../link/sql/index.ts';
import { fieldIn, fieldsOf, sqlOf, stringOf } from '../../../link/values/index.ts';
import type { CallRef, Field, FunctionValue, OperationCallee, Program, Ref } from '../../../link/values/index.ts';
import { appliesTest, argumentFactsOf, argumentsAfterEntity } from './arguments.ts';
import { argumentsAt, returnedBy } from './callback-uses.ts';
import { fieldComparisons } from './field-comparisons.ts';
import { itemRequest, type ItemRequest } from './item.ts';
import { alternativeFilters } from './postgrest.ts';

export type Verb = 'insert' | 'delete' | 'other';

/** A database statement, in the same form for SQL, query builders and ORM calls. */
export interface Statement {
  readonly verb: Verb;
  readonly condition: readonly StatementColumn[];
  readonly written: readonly StatementColumn[];
  /** Every call of the fluent statement. */
  readonly chain: readonly CallEvent[];
  readonly sql: string | undefined;
  /** Present for a DynamoDB request. */
  readonly item?: ItemRequest;
}

/** A column or field, with the value it is compared with or set to where that is an expression of its own. */
export interface StatementColumn {
  readonly name: string;
  readonly value?: Ref;
  /** The SQL that gives an inserted value, where no parameter does. */
  readonly expression?: string;
  /** The operator or method of a comparison, where the value does not contain it: `<`, `lt`, `whereNot`. For an added amount, its sign. */
  readonly operator?: string | undefined;
  /** The condition only requires that the field exists. */
  readonly anyValue?: true;
  /** The test is one of several alternatives in a callback, or is negated there. */
  readonly optional?: true;
  /** It may be under `NOT`. */
  readonly negated?: true;
  /** The SQL fragment that contains the test: `where('version = :seen', …)`. */
  readonly text?: string;
  readonly unset?: true;
  /** The field is written only on insert, as under `$setOnInsert`. An existing row keeps its value. */
  readonly onInsert?: true;
  /** The value is added to the stored one, as under `$inc`. */
  readonly added?: true;
  /** The value is merged with the stored one, as under `$addToSet`. */
  readonly merged?: true;
}

const data = ['data', 'set', 'values', '$set', 'create', 'update'] as const;

/** Reads the statement that a database call sends, from its SQL, its arguments and the other calls of its method chain. */
export function statementOf(
  program: Program,
  ref: CallRef,
  callee: OperationCallee,
  item: ItemRequest | undefined = itemRequest(program, ref, callee),
): Statement {
  const chain = chainOf(program, ref.unit, ref.call);
  if (item !== undefined) return { verb: item.verb, sql: undefined, chain, item, condition: item.condition, written: item.written };
  const sql = sqlOf(program, ref);
  const parts = sql === undefined ? undefined : parseSql(sql);
  const own = DELETE_METHOD.test(callee.name)
    ? erased(program, ref, callee)
    : (filteredIncrement(program, ref, callee) ?? ownArguments(program, ref, callee));
  // In `await db('cards').where('id', id)`, the call that sends the statement is also its filter.
  const isBuilder = callee.on?.kind === 'builder';
  const byBuilder = isBuilder ? writtenByName(program, ref) : [];
  const others = chain.filter((one) => one !== ref.call);
  return {
    verb: verbOf(program, ref, callee, sql),
    sql,
    chain,
    condition: [
      ...(parts?.condition ?? []).map(named),
      ...own.condition.filter(({ name }) => appliesTest(callee, name)),
      ...(isBuilder ? chain : others).flatMap((one) => conditionIn(program, { ...ref, call: one })),
    ],
    written: [
      ...(parts?.written ?? []).map(named),
      ...(byBuilder.length > 0 ? byBuilder : own.written),
      ...others.flatMap((one) => writtenIn(program, { ...ref, call: one })),
    ],
  };
}

/** The position of the argument with the new values. The argument before it, if any, is the filter. */
export function updateAt({ operation, name }: OperationCallee): number | undefined {
  if (REPLACE_METHOD.test(name)) return 1;
  return operation.is === 'remote-call' && typeof operation.effect === 'object' && 'update' in operation.effect
    ? operation.effect.update
    : undefined;
}

/** The verb of the SQL text, the method, or an earlier builder call as in `db.insertInto('rows').values(row).execute()`. */
function verbOf(program: Program, ref: CallRef, callee: OperationCallee, sql: string | undefined): Verb {
  if (sql !== undefined) return DELETE_OR_TRUNCATE.test(sql) ? 'delete' : INSERT_KEYWORD.test(sql) ? 'insert' : 'other';
  const name = callee.name.startsWith('execute') ? builtAs(program, ref) : callee.name;
  return itemRequest(program, ref, callee)?.verb ?? (DELETE_METHOD.test(name) ? 'delete' : INSERT_METHOD.test(name) ? 'insert' : 'other');
}

function builtAs(program: Program, { unit, call }: CallRef): string {
  return (
    chainOf(program, unit, call)
      .map((one) => unit.methodName(one))
      .find((method) => BUILDER_VERB.test(method)) ?? ''
  );
}

/** `repository.decrement({ id }, 'stock', n)`, `manager.increment(Product, { id }, 'stock', n)`. */
function filteredIncrement(program: Program, ref: CallRef, { name }: OperationCallee): Parts | undefined {
  if (name !== 'increment' && name !== 'decrement') return undefined;
  const [filter, column, amount] = ref.call.arguments.slice(-3).map(({ value }) => at(ref, value));
  const columnName = column && program.evaluate(column);
  if (filter === undefined || amount === undefined || columnName?.is !== 'constant') return undefined;
  return { condition: conditionFields(program, filter), written: [{ name: String(columnName.value), value: amount, added: true }] };
}

/** A delete writes no fields, so all fields in its arguments belong to the condition. */
function erased(program: Program, ref: CallRef, callee: OperationCallee): Parts {
  const { condition, written } = ownArguments(program, ref, callee);
  return { condition: [...condition, ...written], written: [] };
}

const named = (name: string): StatementColumn => ({ name });

/** Normalises a column name for comparison: lower case, without underscores, identifier quotes and `$`. */
export const normaliseColumnName = (name: string): string => name.replaceAll(/[_"`$]/g, '').toLowerCase();

type Parts = Pick<Statement, 'condition' | 'written'>;

function ownArguments(program: Program, ref: CallRef, callee: OperationCallee): Parts {
  const update = updateAt(callee);
  const objects = ref.call.arguments.map(({ value }) => fieldsOf(program, { unit: ref.unit, id: value, frame: ref.frame }));
  const wheres = objects.flatMap((fields) => fieldIn(fields, 'where') ?? []);
  if (wheres.length > 0 && argumentFactsOf(callee).ignoresFilter?.includes(callee.name) !== true) {
    const rest = objects.filter((fields) => fieldIn(fields, 'where') === undefined).flat();
    return {
      condition: wheres.flatMap((where) => conditionFields(program, where.ref)),
      written: [...rest.map(asNamed), ...objects.flatMap((fields) => dataOf(program, fields))],
    };
  }
  if (update !== undefined && update > 0)
    return { condition: flatFields(program, objects[update - 1] ?? []), written: operated(program, objects[update] ?? []) };
  const [first] = argumentsAfterEntity(ref, callee);
  const isRead = callee.operation.is === 'remote-call' && callee.operation.effect === 'read';
  if (first === undefined || isRead) return { condition: [], written: [] };
  // `updateFirst((row) => ({ … }))`
  const fields = fieldsOf(program, at(first, (update === 0 ? returnedBy(first) : undefined) ?? first.id));
  return (callee.name === 'upsert' ? upsertByKey(program, fields) : undefined) ?? { condition: [], written: operated(program, fields) };
}

/** `upsert({ create, update, conflictOn })` finds its row by the named fields of `create`, or else by `id`. */
function upsertByKey(program: Program, fields: readonly Field[]): Parts | undefined {
  const [create, update, keys] = ['create', 'update', 'conflictOn'].map((key) => fieldIn(fields, key)?.ref);
  if (create === undefined || update === undefined) return undefined;
  const names = keys === undefined ? ['id'] : (arrayElements(keys.unit, keys.id) ?? []).map((id) => stringOf(program, at(keys, id)));
  const condition = fieldsOf(program, create).filter(({ key }) => names.includes(key));
  return { condition: condition.map(asNamed), written: dataOf(program, fields) };
}

function asNamed({ key, ref }: Field): StatementColumn {
  return { name: key, value: ref };
}

function dataOf(program: Program, fields: readonly Field[]): readonly StatementColumn[] {
  return data.flatMap((key) => {
    const found = fieldIn(fields, key);
    return found === undefined ? [] : operated(program, fieldsOf(program, found.ref));
  });
}

/** Fields of an update document, those under `$set` and the like included. */
function operated(program: Program, fields: readonly Field[]): readonly StatementColumn[] {
  return fields.flatMap((field) => {
    if (field.key === '$unset') return fieldsOf(program, field.ref).map(({ key }) => ({ name: key, unset: true as const }));
    if (field.key === '$setOnInsert') return fieldsOf(program, field.ref).map((one) => ({ ...asNamed(one), onInsert: true as const }));
    if (MERGING_OPERATOR.test(field.key)) return fieldsOf(program, field.ref).map((one) => ({ ...asNamed(one), merged: true as const }));
    if (!field.key.startsWith('$')) return [asNamed(field)];
    return fieldsOf(program, field.ref).map((one) => ({
      ...asNamed(one),
      ...(ADDITIVE_OPERATOR.test(field.key) && { added: true as const }),
    }));
  });
}

/** Fields of a condition, those under AND, $or and the like included. */
export function conditionFields(program: Program, ref: Ref): readonly StatementColumn[] {
  return flatFields(program, fieldsOfEach(program, ref));
}

/** The fields of an object, or of every object in a list. */
export function fieldsOfEach(program: Program, ref: Ref): readonly Field[] {
  return sourcesOf(ref.unit, ref.id, { edges: ['array'] }).ids.flatMap((id) => fieldsOf(program, { ...ref, id }));
}

function flatFields(program: Program, fields: readonly Field[]): readonly StatementColumn[] {
  const isOperator = ({ key }: Field) => LOGICAL_OPERATOR.test(key);
  const { visited } = search(fields, {
    next: (field) => (isOperator(field) ? fieldsOfEach(program, field.ref) : []),
    // Only operators can form a cycle.
    key: (field) => (isOperator(field) ? field.ref.unit.value(field.ref.id) : field),
  });
  const negation = negationAmong(visited.map(({ key }) => key));
  return visited.filter((field) => !isOperator(field)).map((field) => ({ ...asNamed(field), ...negation }));
}

function negationAmong(operators: readonly string[]): Pick<StatementColumn, 'negated'> {
  return operators.some((name) => /^\$?no[rt]$/i.test(name)) ? { negated: true } : {};
}

// ------------------------------------------------------------------------------------------------ fluent calls

/** `.where({ id })`, `.where('state', 'open')`, `.whereNull('lockedAt')`, `.where(and(eq(t.id, id), isNull(t.lockedAt)))`. */
export function conditionIn(program: Program, ref: CallRef): readonly StatementColumn[] {
  const method = ref.unit.methodName(ref.call);
  if (method === '') return [];
  if (method === 'or') return alternativeFilters(program, ref);
  const comparesColumn = COMPARISON_METHOD.test(method) && ref.call.arguments.length > 1;
  if (!comparesColumn && !FILTER_METHOD.test(method)) return [];
  const [first, ...others] = ref.call.arguments;
  if (first === undefined) return [];
  const value = program.evaluate({ unit: ref.unit, id: first.value, frame: ref.frame });
  if (value.is === 'function') return /^(?:and|or)?where$/i.test(method) ? conditionInCallback(program, value) : [];
  if (value.is === 'constant')
    return columnsIn(String(value.value)).map((name) => ({
      name,
      text: String(value.value),
      operator: comparesColumn ? method : (operatorOf(ref, String(value.value), name) ?? method),
      ...(others.length > 0 && { value: at(ref, others.at(-1)?.value ?? first.value) }),
    }));
  const fields = conditionFields(program, at(ref, first.value));
  const passed = passedValue(at(ref, first.value));
  return fields.length > 0 ? fields.map((field) => ({ ...field, operator: method })) : comparedIn(passed, passed.id);
}

/** Knex's `(q) => q.whereNull('owner').orWhere('until', '<', now)` and Kysely's `(eb) => eb.or([eb('until', '<', now), …])`. */
function conditionInCallback(program: Program, callback: FunctionValue): readonly StatementColumn[] {
  const { unit, function: id, frame } = callback;
  const calls = callsIncludingCallbacks(unit, id).map((call) => ({ unit, call, frame }));
  const names = calls.map(({ call }) => unit.callName(call));
  // A subquery tests the columns of another table.
  if (names.some((name) => TABLE_METHOD.test(name))) return [];
  const byName = calls.flatMap((ref, index): readonly StatementColumn[] => {
    const [column, operator] = argumentsAt(ref).map((given) => program.evaluate(given));
    if (column?.is === 'function') return [];
    if (WHERE_METHOD.test(names[index] ?? '')) return conditionIn(program, ref);
    const value = argumentsAt(ref)[2];
    if (column?.is !== 'constant' || operator?.is !== 'constant' || value === undefined) return [];
    return columnsIn(String(column.value)).map((name) => ({ name, operator: String(operator.value), value }));
  });
  const tests = [...byName, ...fieldComparisons(callback)];
  return names.some((name) => /^(?:or|not)$|^orWhere/.test(name))
    ? tests.map((test) => ({ ...test, optional: true, ...negationAmong(names) }))
    : tests;
}

/** The `<` of `.where('fence', '<', token)` or `.where('fence < :token')`. */
function operatorOf({ unit, call }: CallRef, text: string, name: string): string | undefined {
  const middle = call.arguments.length === 3 ? unit.argument(call, 1) : undefined;
  return middle?.kind === 'constant' ? String(middle.value) : comparisonsIn(text).find(({ column }) => column === name)?.operator;
}

function at(ref: Omit<Ref, 'id'>, id: ValueId): Ref {
  return { unit: ref.unit, id, frame: ref.frame };
}

function columnsIn(text: string): readonly string[] {
  return /^[\w.]+$/.test(text) ? [text.split('.').at(-1) ?? text] : parseSql(`where ${text}`).condition;
}

/** Columns in calls of an expression builder: `eq(jobs.state, 'open')`. */
export function comparedIn(ref: Omit<Ref, 'id'>, id: ValueId): readonly StatementColumn[] {
  const columnOf = (call: CallEvent | undefined) => {
    const first = ref.unit.argument(call, 0);
    return first?.kind === 'member' && typeof first.property === 'string' ? first.property : undefined;
  };
  const nested = callsBehind(ref.unit, id, {
    edges: ['argument'],
    // A comparison is an object, so JavaScript reduces `eq(…) && eq(…)` to the last one and `eq(…) || eq(…)` to the first.
    follow: (value) => {
      if (value.kind !== 'choice' || value.operator === '?:') return undefined;
      const [left, right] = value.options;
      const operands = sourcesOf(ref.unit, left, { edges: ['choice'] }).values.filter(({ kind }) => kind !== 'choice');
      const areComparisons = operands.every((one) => one.kind === 'result' && columnOf(ref.unit.call(one.call)) !== undefined);
      return areComparisons ? [value.operator === '&&' ? right : left] : [];
    },
    barrier: (value) => value.kind === 'result' && columnOf(ref.unit.call(value.call)) !== undefined,
  });
  const negation = negationAmong(nested.map((call) => ref.unit.callName(call)));
  return nested.flatMap((call) => {
    const name = columnOf(call);
    const compared = call.arguments[1];
    return name === undefined
      ? []
      : [{ ...negation, name, operator: ref.unit.callName(call) || undefined, ...(compared && { value: at(ref, compared.value) }) }];
  });
}

/** A query builder's `.update('stock', left)`, `.decrement('stock', quantity)` and `.decrement({ stock: quantity })`. */
function writtenByName(program: Program, ref: CallRef): readonly StatementColumn[] {
  const method = ref.unit.methodName(ref.call);
  const [first, second] = ref.call.arguments;
  const column = ref.unit.value(first?.value);
  const byName = column?.kind === 'constant' ? [{ name: String(column.value), ...(second && { value: at(ref, second.value) }) }] : [];
  if (!INCREMENT_METHOD.test(method)) return (method === 'update' || method === 'set') && second !== undefined ? byName : [];
  const byObject = first !== undefined && second === undefined ? fieldsOf(program, at(ref, first.value)).map(asNamed) : [];
  return [...byName, ...byObject].map((field) => ({ ...field, operator: method === 'decrement' ? '-' : '+', added: true }));
}

function writtenIn(program: Program, ref: CallRef): readonly StatementColumn[] {
  const method = ref.unit.methodName(ref.call);
  const [first] = ref.call.arguments;
  if (INCREMENT_METHOD.test(method) || (method === 'set' && ref.call.arguments.length === 2)) return writtenByName(program, ref);
  return method !== '' && VALUES_METHOD.test(method) && first !== undefined
    ? operated(program, fieldsOf(program, at(ref, returnedBy(at(ref, first.value)) ?? first.value)))
    : [];
}

// ------------------------------------------------------------------------------------------------ compare and set

/** Whether the write changes a column that its condition tests, other than `id`, so that a second writer matches no row. */
export function comparesAndSets({ condition, written }: Statement): boolean {
  return condition.some((asked) => {
    const name = normaliseColumnName(asked.name);
    if (name === 'id') return false;
    return written.some((set) => normaliseColumnName(set.name) === name && !sameValue(asked.value, set.value));
  });
}

function sameValue(a: Ref | undefined, b: Ref | undefined): boolean {
  return b !== undefined && a?.unit === b.unit && isSameSyntax(b.unit, a.id, b.id);
}

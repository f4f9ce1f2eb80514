/** Reads DynamoDB-style requests, in which one object describes the operation: `{ TableName, Item, ConditionExpression }`. */
import type { ItemFacts } from '../../../catalog/schema.ts';
import { sourcesOf } from '../../../link/dataflow/index.ts';
import { DELETE_ITEM_COMMAND, TABLE_SUFFIX } from '../../../link/heuristics/index.ts';
import { comparisonsIn } from '../../../link/sql/index.ts';
import { argument, argumentRef, fieldIn, fieldsOf, possibleValuesOf, sqlText } from '../../../link/values/index.ts';
import type { CallRef, Field, OperationCallee, Program, Ref } from '../../../link/values/index.ts';
import { keyText } from './key-text.ts';
import type { StatementColumn, Verb } from './statement.ts';

export interface ItemRequest {
  /** The method, the command's class, or the action in a transaction: `put`, `UpdateCommand`, `ConditionCheck`. */
  readonly action: string;
  /** Its index, if it is part of a transaction. */
  readonly position?: number;
  /** A put counts as 'insert' only if its condition tests that the item is absent. */
  readonly verb: Verb;
  /** The name of the table or, if that is unresolved, of the variable or property that holds it. */
  readonly table: string;
  /** The patterns of the first two key or item fields. In a single-table design they show the kind of item: `LOCK#*`. */
  readonly keys: string;
  /** The fields that select the item. Empty for a put and a query. */
  readonly key: readonly StatementColumn[];
  /** The object that a put stores. */
  readonly record: Ref | undefined;
  /** The condition expression, with its `#names` resolved and `?` for any unresolved text. */
  readonly conditionText: string;
  readonly condition: readonly StatementColumn[];
  readonly written: readonly StatementColumn[];
  /** Part of the update expression is built at run time, so `written` may be incomplete. */
  readonly hasUnresolvedUpdate: boolean;
  /** The fields that the condition tests with `<` or `<=`, as in an expiry check. */
  readonly aged: readonly string[];
}

/** The verb, table, keys, condition and written fields of a request for one item. Undefined for any other call. */
export function itemRequest(program: Program, ref: CallRef, callee: OperationCallee): ItemRequest | undefined {
  const request = requestOf(program, ref, callee);
  return request && parseRequest(request);
}

/** The requests in `{ TransactItems: [{ Update: … }, { Put: … }] }`. Empty for any other call. */
export function transactionItems(program: Program, ref: CallRef, callee: OperationCallee): readonly ItemRequest[] {
  const request = requestOf(program, ref, callee);
  const list = request && fieldIn(request.fields, request.items.transaction)?.ref;
  if (request === undefined || list === undefined) return [];
  return possibleValuesOf(program.evaluate(list))
    .flatMap((value) => (value.is === 'array' ? value.ref : []))
    .flatMap((array) => sourcesOf(array.unit, array.id, { edges: ['array'] }).ids.flatMap((id) => fieldsOf(program, { ...array, id })))
    .flatMap(({ key: action, ref: body }) => parseRequest({ ...request, action, fields: fieldsOf(program, body) }) ?? [])
    .map((item, position) => ({ ...item, position }));
}

function requestOf(program: Program, ref: CallRef, callee: OperationCallee): Request | undefined {
  const { items } = callee.library;
  const sent = items && sentBy(program, ref, callee);
  const given = sent && argumentRef(sent, 0);
  if (items === undefined || sent === undefined || given === undefined || given === 'spread') return undefined;
  return { program, items, action: sent.unit.callName(sent.call), fields: fieldsOf(program, given) };
}

function parseRequest(request: Request): ItemRequest | undefined {
  const { program, items, action, fields } = request;
  const table = fieldIn(fields, items.table)?.ref;
  if (table === undefined) return undefined;
  const name = program.evaluate(table);
  const [key, item] = [membersOf(request, items.key), membersOf(request, items.item)];
  const [condition, update] = [textOf(request, items.condition), textOf(request, items.update)];
  return {
    action,
    verb: DELETE_ITEM_COMMAND.test(action) ? 'delete' : item.length > 0 && condition.includes(items.absent) ? 'insert' : 'other',
    table: name.is === 'constant' ? String(name.value) : (table.unit.identifier(table.id) ?? '').replace(TABLE_SUFFIX, ''),
    keys: [...key, ...item]
      .slice(0, 2)
      .map((field) => keyText(program, field.ref).pattern)
      .join(' '),
    key: key.map(asNamed),
    record: plainObject(request, items.item),
    conditionText: condition === '' && mayHaveCondition(request) ? '?' : condition,
    condition: [...key.map(asNamed), ...namesIn(condition, compared).map((one) => tested(request, condition, one))],
    written: [...item.map(asNamed), ...updated(request, update)],
    hasUnresolvedUpdate: update.includes('?') || (update === '' && fieldIn(fields, items.update) !== undefined),
    aged: namesIn(condition, /(\w+)\s*<(?!>)/g),
  };
}

/** A wrapper may pass on a condition that its caller left out. */
function mayHaveCondition({ program, items, fields }: Request): boolean {
  const given = fieldIn(fields, items.condition);
  return given !== undefined && program.evaluate(given.ref).is !== 'undefined';
}

/** The call that receives the request object: the constructor in `send(new PutCommand(…))`, or else the call itself. */
function sentBy(program: Program, ref: CallRef, { operation }: OperationCallee): CallRef | undefined {
  const effect = operation.is === 'remote-call' ? operation.effect : undefined;
  if (typeof effect !== 'object' || !('command' in effect)) return ref;
  const command = argument(program, ref, effect.command);
  return command?.is === 'library' ? command.creation : undefined;
}

interface Request {
  readonly program: Program;
  readonly items: ItemFacts;
  readonly action: string;
  readonly fields: readonly Field[];
}

const asNamed = ({ key, ref }: Field): StatementColumn => ({ name: key, value: ref });

/** `text` in `{ S: text }`. */
function untyped({ program, items }: Request, ref: Ref): Ref {
  return fieldsOf(program, ref).find(({ key }) => items.types.includes(key))?.ref ?? ref;
}

/** A member of the request: `order` in both `Item: order` and `Item: marshall(order)`. */
function plainObject({ items, fields }: Request, name: string): Ref | undefined {
  const ref = fieldIn(fields, name)?.ref;
  if (ref === undefined) return undefined;
  const call = ref.unit.callOf(ref.id);
  const encoded = call !== undefined && ref.unit.callName(call) === items.encoder ? call.arguments[0] : undefined;
  return encoded === undefined ? ref : { ...ref, id: encoded.value };
}

function membersOf(request: Request, name: string): readonly Field[] {
  const object = plainObject(request, name);
  return object === undefined ? [] : fieldsOf(request.program, object).map(({ key, ref }) => ({ key, ref: untyped(request, ref) }));
}

/** The text of one expression of the request, with each `#name` placeholder replaced by its attribute name. */
function textOf(request: Request, name: string): string {
  const { program, items, fields } = request;
  const read = (field: Field | undefined) => field && sqlText(program.evaluate(field.ref));
  const names = membersOf(request, items.names);
  return (read(fieldIn(fields, name)) ?? '').replaceAll(/#\w+/g, (short) => read(fieldIn(names, short)) ?? short.slice(1));
}

const compared = /(?<![:\w])(\w+)(?:\s*[=<>)]|\s+(?:in|between)\b)/gi;

function namesIn(text: string, pattern: RegExp): readonly string[] {
  return [...text.matchAll(pattern)].flatMap(([, name]) => name ?? []);
}

/** The operator and value with which the condition tests a field, as in `fence < :token`. */
function tested(request: Request, condition: string, name: string): StatementColumn {
  const comparison = comparisonsIn(condition).find(({ column }) => column === name);
  if (comparison === undefined && condition.includes(`${request.items.present}(${name})`)) return { name, anyValue: true };
  const value = comparison && fieldIn(membersOf(request, request.items.values), comparison.operand)?.ref;
  return { name, operator: comparison?.operator, ...(value && { value }) };
}

/** The fields that an update expression writes, as in `SET holder = :me REMOVE lockedUntil`. */
function updated(request: Request, text: string): readonly StatementColumn[] {
  const values = membersOf(request, request.items.values);
  const field = (name: string, placeholder: string): StatementColumn => {
    const value = fieldIn(values, placeholder)?.ref;
    return { name, ...(value && { value }) };
  };
  const sums = [...text.matchAll(ADDS_TO_ITSELF)];
  const set = [...text.matchAll(/(\w+)\s*=\s*(:\w+\b(?!\s*[+-]))?/g)].map(([, name = '', given = '']): StatementColumn => {
    const [, , operator, amount] = sums.find((sum) => sum[1] === name) ?? [];
    return amount === undefined ? field(name, given) : { ...field(name, amount), operator, added: true };
  });
  const removed = /\bremove\s+(\w+(?:\s*,\s*\w+)*)/i.exec(text)?.[1]?.split(',') ?? [];
  const addClause = /\badd\s(.*)/is.exec(text)?.[1] ?? '';
  const added = [...addClause.matchAll(/\b(\w+)\s+(:\w+)/g)].map(([, name = '', amount = '']): StatementColumn => ({
    ...field(name, amount),
    added: true,
  }));
  return [...set, ...added, ...removed.map((name): StatementColumn => ({ name: name.trim(), unset: true }))];
}

/** `stock = stock - :n`, `used = if_not_exists(used, :zero) + :n`. */
const ADDS_TO_ITSELF = /\b(\w+)\s*=\s*(?:\1|if_not_exists\(\1,\s*:\w+\))\s*([+-])\s*(:\w+)/g;

/** The strings that are SQL, condition expressions, or names of tables and columns. */
import { queryTexts } from '../../catalog/index.ts';
import { sourcesOf } from '../../link/dataflow/index.ts';
import { COMPARISON_METHOD, FILTER_METHOD, SQL_SENDER } from '../../link/heuristics/index.ts';
import {
  ALIAS,
  argumentId,
  argumentIds,
  arrayElements,
  callsOnReceiver,
  chainOf,
  literalProperties,
  literalProperty,
} from '../../link/ir/index.ts';
import type { FileUnit, Value, ValueId } from '../../link/ir/index.ts';
import type { KnownLiteral } from '../../link/program-facts.ts';
import { isSqlStatement, regionsOf } from '../../link/sql/index.ts';
import { calleeText, libraryCallees, type CallRef, type Program } from '../../link/values/index.ts';
import { isPostgrestQuery } from '../../models/side-effects/index.ts';
import { asName, stringsAt, writtenString } from './strings.ts';

export function queryLiteralsIn(program: Program, unit: FileUnit): readonly KnownLiteral[] {
  const options = unit.facts.values.flatMap((_, id) => literalProperties(unit, id));
  return [
    ...unit.facts.calls.flatMap((call) => inCall(program, { unit, call })),
    ...options.flatMap(({ key, value }) => (queryTexts.placeholderOptions.includes(key) ? placeholdersOf(unit, value) : [])),
    ...options.flatMap(({ key, value }) => {
      if (queryTexts.expressionOptions.includes(key)) return piecesOf(unit, value, 'expression');
      return queryTexts.nameOptions.includes(key) ? stringsAt(unit, [value], ['property']).map(asName) : [];
    }),
  ];
}

function inCall(program: Program, ref: CallRef): readonly KnownLiteral[] {
  const { unit, call } = ref;
  const first = argumentId(call, 0);
  if (first === undefined || call.construct) return [];
  const query = literalProperty(unit, first, 'text') ?? literalProperty(unit, first, 'sql') ?? first;
  const strings = stringsAt(unit, [query], ['binary', 'array']);
  if (strings.length === 0) return [];
  const method = unit.callName(call);
  const isStatement = (call.tagged || SQL_SENDER.test(method)) && isSqlStatement(strings.map(({ text }) => text).join(' '));
  const isRaw = queryTexts.raw.includes(method) || (call.tagged && queryTexts.raw.includes(calleeText(unit, call)));
  // The interpolations of a tagged template are values.
  if (isStatement || isRaw || takesSql(program, ref)) return piecesOf(unit, query, 'sql').slice(0, call.tagged ? 1 : undefined);
  if (!queryTexts.builders.includes(method) && !takesName(program, ref)) return [];
  // In `where(['a = ?', value])`, the list holds values.
  const names = stringsAt(unit, [first], FILTER_METHOD.test(method) ? [] : ['array']);
  return [...piecesOf(unit, first, 'sql'), ...names.map(asName)];
}

function takesSql(program: Program, ref: CallRef): boolean {
  return libraryCallees(program, ref).some(
    ({ operation }) => operation.is === 'remote-call' && typeof operation.effect === 'object' && 'sql' in operation.effect,
  );
}

/** `db('orders')`, `db.from('orders')` and `.eq('status', value)`. Mongoose's `.eq(value)` has no column. */
function takesName(program: Program, ref: CallRef): boolean {
  const { unit, call } = ref;
  const callees = libraryCallees(program, ref);
  if (callees.some(({ operation }) => operation.is === 'client')) return false;
  const method = unit.callName(call);
  const hasColumn = call.arguments.length > 1 && (FILTER_METHOD.test(method) || COMPARISON_METHOD.test(method));
  if (hasColumn) return chainOf(program, unit, call).some((link) => libraryCallees(program, { unit, call: link }).some(isPostgrestQuery));
  if (queryTexts.onClient.includes(method)) {
    return callees.some((one) => one.library.category === 'database' || isPostgrestQuery(one) || one.operation.returns === 'table');
  }
  const called = program.evaluate({ unit, id: call.callee });
  return called.is === 'library' && called.library.category === 'database';
}

/** The strings that are joined to a query, until one ends inside a quote or comment: the next would be its content. */
function piecesOf(unit: FileUnit, id: ValueId, role: KnownLiteral['role']): readonly KnownLiteral[] {
  const { values } = sourcesOf(unit, id, { edges: ALIAS, follow: (value) => joinedBy(unit, value) });
  const pieces = values.flatMap(writtenString);
  const open = pieces.findIndex(({ text }) => endsOpen(text));
  return pieces.slice(0, open === -1 ? undefined : open + 1).map(({ span }) => ({ span, role }));
}

const endsOpen = (sql: string): boolean => regionsOf(`${sql} `).at(-1)?.text === '';

/** The operands that become text of the query: those of `+`, of `list.join()`, and of a template up to its first quoted one. */
function joinedBy(unit: FileUnit, value: Value): readonly ValueId[] | undefined {
  if (value.kind === 'binary') return value.operator === '+' ? [value.left, value.right] : [];
  if (value.kind === 'template') {
    const quoted = value.quasis.findIndex(endsOpen);
    return value.parts.slice(0, quoted === -1 ? undefined : quoted);
  }
  const call = value.kind === 'result' ? unit.call(value.call) : undefined;
  const list = unit.callName(call) === 'join' ? unit.receiverId(call) : undefined;
  if (list === undefined) return undefined;
  const pushes = callsOnReceiver(unit, list).filter((one) => unit.callName(one) === 'push');
  return [...(arrayElements(unit, list) ?? []), ...pushes.flatMap(argumentIds)];
}

/** The quoted keys of `{ '#v': 'version' }` and `{ ':seen': seen }`. */
function placeholdersOf(unit: FileUnit, id: ValueId): readonly KnownLiteral[] {
  return literalProperties(unit, argumentId(unit.callOf(id), 0) ?? id)
    .filter(({ key }) => /^[#:]/.test(key))
    .map(({ key, span: [start] }) => ({ span: [start, start + key.length + 2], role: 'name' }));
}

/** The strings that are SQL, condition expressions, or names of tables and columns. */
import { queryTexts } from '../../catalog/index.ts';
import type { ValueId } from '../../extract/file-facts.ts';
import { COMPARISON_METHOD, FILTER_METHOD, SQL_SENDER } from '../../link/heuristics/lock-queries.ts';
import { literalProperties, literalProperty } from '../../link/ir/literals.ts';
import type { FileUnit } from '../../link/ir/unit.ts';
import type { KnownLiteral } from '../../link/program-facts.ts';
import { regionsOf } from '../../link/sql/regions.ts';
import { isSqlStatement } from '../../link/sql/statement-start.ts';
import type { CallRef } from '../../link/values/abstract.ts';
import { libraryCallees } from '../../link/values/callee.ts';
import type { Program } from '../../link/values/program.ts';
import { callName } from '../../link/values/words.ts';
import { isPostgrestQuery } from '../../models/side-effects/statements/postgrest.ts';
import { asName, stringsAt } from './strings.ts';

export function queryLiteralsIn(program: Program, unit: FileUnit): readonly KnownLiteral[] {
  const options = unit.facts.values.flatMap((_, id) => literalProperties(unit, id));
  return [
    ...unit.facts.calls.flatMap((call) => inCall(program, { unit, call })),
    ...options.flatMap(({ key, value }) => {
      if (queryTexts.expressionOptions.includes(key)) return piecesOf(unit, value, 'expression');
      return queryTexts.nameOptions.includes(key) ? stringsAt(unit, [value], ['property']).map(asName) : [];
    }),
  ];
}

function inCall(program: Program, ref: CallRef): readonly KnownLiteral[] {
  const { unit, call } = ref;
  const first = call.arguments[0]?.value;
  if (first === undefined || call.construct) return [];
  const query = literalProperty(unit, first, 'text') ?? literalProperty(unit, first, 'sql') ?? first;
  const strings = stringsAt(unit, [query], ['binary', 'array']);
  if (strings.length === 0) return [];
  const method = callName(unit, call);
  const isStatement = (call.tagged || SQL_SENDER.test(method)) && isSqlStatement(strings.map(({ text }) => text).join(' '));
  if (isStatement || queryTexts.raw.includes(method) || takesSql(program, ref)) return piecesOf(unit, query, 'sql');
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
  const method = callName(unit, call);
  const hasColumn = call.arguments.length > 1 && (FILTER_METHOD.test(method) || COMPARISON_METHOD.test(method));
  if (hasColumn) return callees.some(isPostgrestQuery);
  if (queryTexts.onClient.includes(method)) {
    return callees.some((one) => one.library.category === 'database' || isPostgrestQuery(one) || one.operation.returns === 'table');
  }
  const called = program.evaluate({ unit, id: call.callee });
  return called.is === 'library' && called.library.category === 'database';
}

/** The strings that are joined to a query, until one ends inside a quote or comment: the next would be its content. */
function piecesOf(unit: FileUnit, id: ValueId, role: KnownLiteral['role']): readonly KnownLiteral[] {
  const pieces = stringsAt(unit, [id], ['binary']);
  const open = pieces.findIndex(({ text }) => regionsOf(`${text} `).at(-1)?.text === '');
  return pieces.slice(0, open === -1 ? undefined : open + 1).map(({ span }) => ({ span, role }));
}

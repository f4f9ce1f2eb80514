/** What a write's condition requires of each column, and what the write stores there. */
import { argumentIds } from '../../../ir/calls.ts';
import { arrayElements } from '../../../ir/literals.ts';
import { isSameSyntax } from '../../../ir/same.ts';
import { insertedValues, setClauses, whereClause } from '../../../sql/clauses.ts';
import { comparisonsIn } from '../../../sql/comparisons.ts';
import type { Ref } from '../../../values/abstract.ts';
import { fieldsOf } from '../../../values/fields.ts';
import type { Program } from '../../../values/program.ts';
import { callName, callOf, wordOf } from '../../../values/words.ts';
import { boundSql } from '../../bound-sql.ts';
import { passedValue } from './callback-uses.ts';
import type { Access } from './operation.ts';
import { normaliseColumnName, type Named } from './statement.ts';

/** How the stored value must relate to the operand. A list, and `IS NULL`, count as 'equal'. */
type Relation = 'equal' | 'different' | 'below' | 'above';

export interface ColumnTest {
  /** Normalised. */
  readonly column: string;
  readonly relation: Relation;
  readonly operand: Ref | undefined;
  /** What the write stores in the column: nothing new, the operand of the test, or another value. */
  readonly stores: 'nothing' | 'operand' | 'other';
}

/** An expression of the program, or SQL text. */
type Operand = Ref | string;

export function columnTestsOf(program: Program, access: Access): readonly ColumnTest[] {
  const expected = expectedValueOfSet(program, access);
  if (expected !== undefined) return [{ column: 'value', relation: 'equal', operand: expected, stores: 'other' }];
  const { sql, condition, written } = access.statement;
  const parsed = sql === undefined ? [] : sqlTests(program, access, sql);
  const others = condition.filter(({ name }) => !parsed.some(({ column }) => column === normaliseColumnName(name)));
  const tests = [...parsed, ...others.map((test) => fieldTest(program, test, written))].filter(({ column }) => column !== 'id');
  // In `fence IS NULL OR fence < $2`, the range decides for every write but the first.
  const ranged = new Set(tests.filter(({ relation }) => relation === 'below' || relation === 'above').map(({ column }) => column));
  return tests.filter(({ column, relation }) => relation !== 'equal' || !ranged.has(column));
}

/** `before` in Redis's `set(key, next, 'IFEQ', before)` and `set(key, next, { condition: 'IFEQ', matchValue: before })`. */
function expectedValueOfSet(program: Program, { ref, callee }: Access): Ref | undefined {
  if (callee.library.category !== 'cache' || callee.name.toLowerCase() !== 'set') return undefined;
  const options = argumentIds(ref.call)
    .slice(2)
    .map((id): Ref => ({ ...ref, id }));
  const isIfEqual = (option: Ref): boolean => textOf(program, option)?.toUpperCase() === 'IFEQ';
  if (options.some(isIfEqual)) return options[options.findIndex(isIfEqual) + 1];
  const fields = options.flatMap((option) => fieldsOf(program, option));
  const hasCondition = fields.some((field) => field.key === 'condition' && isIfEqual(field.ref));
  return hasCondition ? fields.find(({ key }) => key === 'matchValue')?.ref : undefined;
}

function relationOf(operator: string): Relation | undefined {
  if (/^(?:<=?|\$?lte?|LessThan\w*)$/.test(operator)) return 'below';
  if (/^(?:>=?|\$?gte?|MoreThan\w*)$/.test(operator)) return 'above';
  if (/^(?:<>|!=|\$?(?:neq?|nin)|(?:where|andWhere)?not(?: ?in\w*)?)$/i.test(operator)) return 'different';
  return /^(?:=|\$?(?:eq|in)|equals?)$/i.test(operator) ? 'equal' : undefined;
}

function sqlTests(program: Program, { ref }: Access, sql: string): readonly ColumnTest[] {
  const { text, values } = boundSql(program, ref) ?? { text: sql, values: [] };
  const valueOf = (list: ReturnType<typeof setClauses>, name: string): string | undefined =>
    list.find(({ column }) => normaliseColumnName(column) === normaliseColumnName(name))?.value;
  const resolve = (expression: string): Operand => {
    const inserted = /^excluded\./i.test(expression) ? valueOf(insertedValues(text), expression.slice('excluded.'.length)) : undefined;
    const plain = (inserted ?? expression).replace(/::\w+$/, '').trim();
    return (/^\?\d+\?$/.test(plain) ? values[Number(plain.slice(1, -1))] : undefined) ?? plain;
  };
  return comparisonsIn(whereClause(text)).map(({ column: name, operator, operand }) => {
    const column = normaliseColumnName(name);
    const operands = (operand.startsWith('(') ? operand.slice(1, -1).split(',') : [operand]).map(resolve);
    const stored = valueOf(setClauses(text), name);
    const isUnchanged = stored === undefined || normaliseColumnName(stored) === column;
    return {
      column,
      relation: relationOf(operator) ?? 'equal',
      operand: operands.find((one) => typeof one !== 'string'),
      stores: isUnchanged ? 'nothing' : classifyStored(program, resolve(stored), operands),
    };
  });
}

function fieldTest(program: Program, { name, value, operator = '', anyValue }: Named, written: readonly Named[]): ColumnTest {
  const column = normaliseColumnName(name);
  const wrapped = value && operatorsIn(program, value).find(({ key }) => relationOf(key) !== undefined);
  const operand = wrapped?.ref ?? value;
  const test = { column, relation: relationOf(wrapped?.key ?? operator) ?? 'equal', operand };
  const stored = written.find((field) => normaliseColumnName(field.name) === column && field.onInsert !== true);
  if (stored === undefined || (anyValue === true && stored.unset !== true)) return { ...test, stores: 'nothing' };
  if (stored.value === undefined || operand === undefined || stored.added === true) return { ...test, stores: 'other' };
  const listed = (arrayElements(operand.unit, operand.id) ?? []).map((id) => ({ ...operand, id }));
  return { ...test, stores: classifyStored(program, stored.value, [operand, ...listed]) };
}

/** `{ lt: token }`, `{ [Op.lt]: token }`, `LessThan(token)`. */
function operatorsIn(program: Program, ref: Ref): readonly { readonly key: string; readonly ref: Ref }[] {
  const { unit } = ref;
  const call = callOf(unit, ref.id);
  if (call !== undefined) return argumentIds(call).map((id) => ({ key: callName(unit, call), ref: { ...ref, id } }));
  const object = unit.facts.values[ref.id];
  const computed = object?.kind === 'object' ? object.members.filter((member) => member.kind === 'computed') : [];
  return [...fieldsOf(program, ref), ...computed.map(({ key, value: id }) => ({ key: wordOf(unit, key) ?? '', ref: { ...ref, id } }))];
}

function classifyStored(program: Program, stored: Operand, operands: readonly Operand[]): ColumnTest['stores'] {
  return operands.some((operand) => isSameOperand(program, stored, operand)) ? 'operand' : 'other';
}

function isSameOperand(program: Program, a: Operand, b: Operand): boolean {
  const text = textOf(program, a);
  if (text !== undefined) return text === textOf(program, b);
  if (typeof a === 'string' || typeof b === 'string') return false;
  const [left, right] = [passedValue(a), passedValue(b)];
  return left.unit === right.unit && (left.id === right.id || (isSameSyntax(left.unit, left.id, right.id) && !isReassigned(left)));
}

/** `const seen = row.version; row.version += 1;` leaves two different values with the same syntax. */
function isReassigned({ unit, id }: Ref): boolean {
  const value = unit.facts.values[id];
  return value?.kind === 'member' && (unit.index.memberWrites.get(value.object) ?? []).some(({ property }) => property === value.property);
}

function textOf(program: Program, operand: Operand): string | undefined {
  if (typeof operand === 'string') return operand.replaceAll("'", '');
  const value = program.evaluate(operand);
  return value.is === 'constant' ? String(value.value) : undefined;
}

export { passedValue };

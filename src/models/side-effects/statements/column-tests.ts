/** What a write's condition requires of each column, and what the write stores there. */
import { passedArgument, passedValue } from '../../../link/dataflow/index.ts';
import { argumentIds, isSameSyntax } from '../../../link/ir/index.ts';
import { setClauses } from '../../../link/sql/index.ts';
import { fieldsOf, type Program, type Ref } from '../../../link/values/index.ts';
import { boundSql } from '../../schemas/index.ts';
import { comparisonsOf, elementsOf, sqlOperand, type Comparison, type Operand } from './filter.ts';
import type { Access } from './operation.ts';
import { normaliseColumnName } from './statement.ts';
import { raisesVersion } from './versions.ts';

/** How the stored value must relate to the operand. A list, and `IS NULL`, count as 'equal'. */
type Relation = 'equal' | 'different' | 'below' | 'above';

export interface ColumnTest {
  /** The column name after `normaliseColumnName`. */
  readonly column: string;
  readonly relation: Relation;
  readonly operand: Ref | undefined;
  /** What the write stores in the column: nothing new, the operand of the test, or another value. */
  readonly stores: 'nothing' | 'operand' | 'other';
  /** The other value and the operand are both only passed on, so they may be equal. */
  readonly mayBeUnchanged?: true;
}

type Stored = Pick<ColumnTest, 'stores' | 'mayBeUnchanged'>;

const RELATIONS = { '=': 'equal', unknown: 'equal', '!=': 'different', '<': 'below', '<=': 'below', '>': 'above', '>=': 'above' } as const;

export function columnTestsOf(program: Program, access: Access): readonly ColumnTest[] {
  const expected = expectedValueOfSet(program, access);
  if (expected !== undefined) return [{ column: 'value', relation: 'equal', operand: expected, stores: 'other' }];
  const tests = comparisonsOf(program, access)
    .filter(({ column }) => column !== 'id')
    .map((test) => ({
      column: test.column,
      relation: RELATIONS[test.operator],
      operand: test.operands.find((one) => typeof one !== 'string'),
      ...classifyStored(program, access, test),
    }));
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

function classifyStored(program: Program, access: Access, test: Comparison): Stored {
  const { ref, statement } = access;
  const { sql, written } = statement;
  const isTested = (name: string): boolean => normaliseColumnName(name) === test.column;
  const compare = (stored: Operand): Stored => {
    const operands = test.operands.flatMap((one) => [one, ...elementsOf(program, one)]);
    if (operands.some((one) => isSameOperand(program, stored, one))) return { stores: 'operand' };
    const isUnproved = isPassedOn(program, stored) && operands.some((one) => isPassedOn(program, one));
    return { stores: 'other', ...(isUnproved && { mayBeUnchanged: true }) };
  };
  if (sql !== undefined && test.operands.length > 0) {
    const bound = boundSql(program, ref) ?? { text: sql, values: [] };
    const stored = setClauses(bound.text).find(({ column }) => isTested(column))?.value;
    return stored === undefined || isTested(stored) ? { stores: 'nothing' } : compare(sqlOperand(bound, stored));
  }
  const field = written.find(({ name, onInsert }) => isTested(name) && onInsert !== true);
  if (field === undefined) return { stores: raisesVersion(program, access, test.column) === 'yes' ? 'other' : 'nothing' };
  if (test.anyValue === true && field.unset !== true) return { stores: 'nothing' };
  return field.value === undefined || field.added === true ? { stores: 'other' } : compare(field.value);
}

/** `card.reference` or a parameter, but no constant, and nothing that is computed or drawn. */
function isPassedOn(program: Program, operand: Operand): boolean {
  if (typeof operand === 'string' || textOf(program, operand) !== undefined) return false;
  const origin = originOf(program, operand);
  const kind = origin.unit.value(origin.id)?.kind;
  return (kind === 'member' || kind === 'parameter') && !isReassigned(origin);
}

/** The expression that a caller wrote for a parameter, or for its field: `ref` for `card.reference`, after `store({ reference: ref })`. */
function originOf(program: Program, ref: Ref): Ref {
  const passed = passedValue(ref);
  const value = passed.unit.value(passed.id);
  if (value?.kind !== 'member' || isReassigned(passed)) return passed;
  const object = passedArgument({ ...passed, id: value.object });
  const field = object && fieldsOf(program, object).findLast(({ key }) => key === value.property);
  return field === undefined ? passed : passedValue(field.ref);
}

function isSameOperand(program: Program, a: Operand, b: Operand): boolean {
  const text = textOf(program, a);
  if (text !== undefined) return text === textOf(program, b);
  if (typeof a === 'string' || typeof b === 'string') return false;
  const [left, right] = [originOf(program, a), originOf(program, b)];
  return left.unit === right.unit && (left.id === right.id || (isSameSyntax(left.unit, left.id, right.id) && !isReassigned(left)));
}

/** `const seen = row.version; row.version += 1;` leaves two different values with the same syntax. */
function isReassigned({ unit, id }: Ref): boolean {
  const value = unit.value(id);
  return value?.kind === 'member' && unit.writesTo(value.object).some(({ property }) => property === value.property);
}

function textOf(program: Program, operand: Operand): string | undefined {
  if (typeof operand === 'string') return operand.replaceAll("'", '');
  const value = program.evaluate(operand);
  return value.is === 'constant' ? String(value.value) : undefined;
}

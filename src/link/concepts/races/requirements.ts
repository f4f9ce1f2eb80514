/** What a test requires of a status or a quantity. */
import type { ValueId } from '../../../extract/file-facts.ts';
import { search, sourcesOf } from '../../dataflow/index.ts';
import { ADDS, IS_GREATER, IS_LESS, STATUS_WORD, SUBTRACTS } from '../../heuristics/races.ts';
import { tokenise } from '../../heuristics/tokenise.ts';
import { AMOUNT_WORD, valueHeldIn } from '../../heuristics/value-movement.ts';
import { atomsOf } from '../../ir/atoms.ts';
import { functionBody } from '../../ir/enclosing.ts';
import { returnsOf } from '../../ir/exits.ts';
import { arrayElements } from '../../ir/literals.ts';
import { isNegation } from '../../ir/negation.ts';
import { ALIAS, operands, OPERATOR } from '../../ir/operands.ts';
import { passedValue } from '../../summaries/side-effects/statements/column-tests.ts';
import type { CallRef, FunctionValue, Ref } from '../../values/abstract.ts';
import { callees } from '../../values/callee.ts';
import type { Program } from '../../values/program.ts';
import { refKeys } from '../../values/ref-keys.ts';
import { callName, callOf, receiverOf, wordOf } from '../../values/words.ts';

export interface Test {
  readonly ref: Ref;
  readonly truth: boolean;
}

export type Requirement =
  /** A lookup by status returned a record. */
  | { readonly kind: 'found'; readonly subject: Ref }
  /** `values` is empty where they are unresolved. */
  | { readonly kind: 'status'; readonly subject: Ref; readonly isAmong: boolean; readonly values: readonly Ref[] }
  /** `names` are those on both sides of the comparison. */
  | { readonly kind: 'limit'; readonly subject: Ref; readonly isMinimum: boolean; readonly names: readonly string[] };

export const isStatusName = (name: string): boolean => tokenise(name).some((word) => STATUS_WORD.test(word));
const isQuantityName = (name: string): boolean => valueHeldIn(name) !== undefined || tokenise(name).some((word) => AMOUNT_WORD.test(word));

/** Looks through `&&`, `||`, `!` and predicates such as `isRefundable(order)`. */
export function requirementsOf(program: Program, test: Test): readonly Requirement[] {
  const keyOf = refKeys();
  const found: Requirement[] = [];
  search([test], {
    key: ({ ref }) => keyOf(ref),
    maxNodes: 'updates.testParts',
    next: (one) => {
      if (one.truth && looksUpStatus(one.ref)) found.push({ kind: 'found', subject: one.ref });
      const parts = partsOf(program, one);
      if (parts.length === 0) found.push(...limitsIn(one), ...statusesIn(one));
      return parts;
    },
  });
  return found;
}

function looksUpStatus({ unit, id }: Ref): boolean {
  if (unit.facts.values[id]?.kind !== 'awaited') return false;
  const { values } = sourcesOf(unit, id, { edges: ['awaited', 'receiver', 'argument', 'property'] });
  return values.some((value) => value.kind === 'object' && value.members.some((one) => one.kind === 'property' && isStatusName(one.key)));
}

export function functionsCalledBy(program: Program, ref: CallRef): readonly FunctionValue[] {
  return callees(program, ref).flatMap((callee) =>
    callee.is === 'function' ? { ...callee.fn, frame: program.frame(callee.fn, ref) } : [],
  );
}

function partsOf(program: Program, { ref, truth }: Test): readonly Test[] {
  const { facts } = ref.unit;
  const value = facts.values[ref.id];
  if (isNegation(value)) return atomsOf(facts, ref.id, truth).map((atom) => ({ ref: { ...ref, id: atom.value }, truth: atom.truth }));
  const call = value?.kind === 'result' ? facts.calls[value.call] : undefined;
  if (call === undefined) return value === undefined ? [] : operands(facts, value, ALIAS).map((id) => ({ ref: { ...ref, id }, truth }));
  return functionsCalledBy(program, { ...ref, call }).flatMap(({ unit, function: fn, frame }) =>
    returnsOf(functionBody(unit, fn)).flatMap(({ value: id }) => (id === undefined ? [] : { ref: { unit, id, frame }, truth })),
  );
}

/** `a < b` and `a.lt(b)` in one form. */
function operationAt(ref: Ref): { readonly operator: string; readonly left: Ref; readonly right: Ref } | undefined {
  const { unit } = ref;
  const at = (id: ValueId): Ref => passedValue({ ...ref, id });
  const value = unit.facts.values[ref.id];
  if (value?.kind === 'binary') return { operator: value.operator, left: at(value.left), right: at(value.right) };
  const call = callOf(unit, ref.id);
  const [left, right] = [call && receiverOf(unit, call), call?.arguments[0]?.value];
  return call && left !== undefined && right !== undefined
    ? { operator: callName(unit, call), left: at(left), right: at(right) }
    : undefined;
}

function namesIn({ unit, id }: Ref): readonly string[] {
  const { ids, values } = sourcesOf(unit, id, { edges: [...ALIAS, ...OPERATOR, 'receiver', 'argument'] });
  const keyTexts = values.flatMap((value) => {
    if (value.kind === 'template') return value.quasis;
    return value.kind === 'constant' && typeof value.value === 'string' ? value.value : [];
  });
  return [...ids.flatMap((one) => wordOf(unit, one) ?? []), ...keyTexts];
}

/** `capacity - taken >= wanted` sets a minimum for `capacity`, and a maximum for `taken`. */
function limitsIn({ ref, truth }: Test): readonly Requirement[] {
  const comparison = operationAt(ref);
  if (comparison === undefined) return [];
  const { operator, left, right } = comparison;
  const limit = right.unit.facts.values[right.id];
  const excludesZero = EQUALITY.get(operator) === !truth && limit?.kind === 'constant' && limit.value === 0;
  if (!excludesZero && !IS_LESS.test(operator) && !IS_GREATER.test(operator)) return [];
  const names = [left, right].flatMap(namesIn);
  if (!names.some(isQuantityName)) return [];
  const termsOf = (subject: Ref, isMinimum: boolean): readonly Requirement[] => {
    const sum = operationAt(subject);
    if (sum === undefined || !(ADDS.test(sum.operator) || SUBTRACTS.test(sum.operator)))
      return [{ kind: 'limit', subject, isMinimum, names }];
    return [
      { kind: 'limit', subject: sum.left, isMinimum, names },
      { kind: 'limit', subject: sum.right, isMinimum: isMinimum === ADDS.test(sum.operator), names },
    ];
  };
  const isLeftGreater = excludesZero || IS_GREATER.test(operator) === truth;
  return [...termsOf(left, isLeftGreater), ...termsOf(right, !isLeftGreater)];
}

const EQUALITY = new Map([
  ['===', true],
  ['==', true],
  ['!==', false],
  ['!=', false],
]);

/** `order.status === 'paid'`, `OPEN.includes(order.status)`, `NEXT[order.status].includes(next)`, `!order.refundedAt`. */
function statusesIn({ ref, truth }: Test): readonly Requirement[] {
  const operation = operationAt(ref);
  if (operation === undefined) return truth ? [] : statusAmong(ref, [], false);
  const { operator, left, right } = operation;
  if (EQUALITY.has(operator)) {
    const isEqual = EQUALITY.get(operator) === truth;
    return [...statusAmong(left, [right], isEqual), ...statusAmong(right, [left], isEqual)];
  }
  if (operator !== 'includes' && operator !== 'has') return [];
  const listed = (arrayElements(left.unit, left.id) ?? []).map((id) => ({ ...left, id }));
  const tableKeys = sourcesOf(left.unit, left.id, { edges: ALIAS }).values.flatMap((value) =>
    value.kind === 'member' && typeof value.property !== 'string' ? passedValue({ ...left, id: value.property }) : [],
  );
  return [...statusAmong(right, listed, truth), ...tableKeys.flatMap((key) => statusAmong(key, [], true))];
}

export function statusAmong(subject: Ref, values: readonly Ref[], isAmong: boolean): readonly Requirement[] {
  return namesIn(subject).some(isStatusName) ? [{ kind: 'status', subject, values, isAmong }] : [];
}

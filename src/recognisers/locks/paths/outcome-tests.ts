/** Does a condition test whether the lock was acquired, as `if (!lock)` does, and which branch does the holder take? */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { SUCCESS_PROPERTY } from '../../../link/heuristics/index.ts';
import {
  EXPRESSION,
  isLiteral,
  isNegation,
  logical,
  not,
  type CallEvent,
  type FileUnit,
  type Value,
  type ValueId,
} from '../../../link/ir/index.ts';
import { limits } from '../../../link/query/index.ts';
import type { CallRef } from '../../../link/values/index.ts';
import { continuationOf } from '../../../models/completion/index.ts';

type Binary = Extract<Value, { kind: 'binary' }>;

const EQUALITY = /^[!=]==?$/;

/** Whether the test depends on the call's result, on a parameter of its callback, or on a flag such as `acquired = true`. */
export function testsOutcome({ unit, call }: CallRef, test: ValueId): boolean {
  const callback = continuationOf(unit, call)?.id;
  const isFlag = (value: Value): boolean => value.kind === 'merge' && value.values.some((id) => isLiteral(unit, id, true));
  return flowsFrom(unit, test, {
    edges: [...EXPRESSION, 'variable', 'element'],
    matches: (value, id) => id === call.result || (value.kind === 'parameter' && value.function === callback) || isFlag(value),
  }).found;
}

/** The value of the test if the lock was acquired: true for `reply === 'OK'`, false for `!lock`, undefined for `lock && ready`. */
export function truthWhenAcquired(acquire: CallRef, test: ValueId, depth = 0): boolean | undefined {
  const value = acquire.unit.value(test);
  if (value === undefined || depth > limits.locks.truthDepth || !testsOutcome(acquire, test)) return undefined;
  const evaluate = (operand: ValueId): boolean | undefined => truthWhenAcquired(acquire, operand, depth + 1);
  switch (value.kind) {
    case 'unary':
      return isNegation(value) ? not(evaluate(value.operand)) : undefined;
    case 'choice':
      return value.operator === '&&' || value.operator === '||' ? logical(value.operator, value.options.map(evaluate)) : undefined;
    case 'binary':
      return EQUALITY.test(value.operator) && evaluate(value.left) === true ? compareSuccess(acquire.unit, value) : undefined;
    default:
      return isOutcomeValue(value, acquire.call) ? true : undefined;
  }
}

/** The result itself, a variable that holds it, or `result.acquired`. */
function isOutcomeValue(value: Value, acquire: CallEvent): boolean {
  if (value.kind === 'member') return SUCCESS_PROPERTY.test(String(value.property));
  return value.kind === 'result' ? value.call === acquire.id : ['awaited', 'merge', 'variable'].includes(value.kind);
}

/** Evaluates `reply === 'OK'` or `lock !== null`, where the left operand is a successful result. */
function compareSuccess(unit: FileUnit, { operator, right }: Binary): boolean | undefined {
  const other = unit.value(right);
  const literal = other?.kind === 'constant' ? other.value : other?.kind;
  if (literal === 'OK' || literal === true || literal === 1) return operator.startsWith('=');
  return literal === 'undefined' || literal === null || literal === false || literal === 0 ? operator.startsWith('!') : undefined;
}

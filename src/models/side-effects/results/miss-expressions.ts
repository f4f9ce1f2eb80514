/** Evaluates expressions on the assumption that a conditional write matched nothing (a miss, see miss.ts). */
import { DUPLICATE_KEY_ERROR } from '../../../link/heuristics/index.ts';
import { contains, EXPRESSION, functionBody, isNegation, nodesIn, operands } from '../../../link/ir/index.ts';
import type { BindingId, CallEvent, FileUnit, Value, ValueId } from '../../../link/ir/index.ts';
import { limits } from '../../../link/query/index.ts';
import {
  bigintLiteral,
  compare,
  computedFrom,
  constant,
  dependsOnMiss,
  either,
  EMPTY,
  literal,
  memberOf,
  NOTHING,
  truthOf,
  UNKNOWN,
  UNRELATED,
  type MissValue,
} from './miss-values.ts';

/** The values assigned on the current path. Variables are keyed by binding, and properties by name. */
export type Assigned = ReadonlyMap<BindingId | string, MissValue>;

export interface MissScope {
  readonly unit: FileUnit;
  readonly claim: CallEvent;
  /** The claim's result, if that is known to be a promise. Tested without `await`, it is always truthy. */
  readonly promise: ValueId | undefined;
  /** The results of the calls so far, the parameters and the caught error. */
  readonly known: Map<ValueId, MissValue>;
}

type Evaluate = (id: ValueId) => MissValue;

export function evaluatorAt(scope: MissScope, assigned: Assigned): Evaluate {
  const memo = new Map<ValueId, MissValue>();
  let depth = 0;
  const evaluate = (id: ValueId): MissValue => {
    const value = scope.unit.value(id);
    const known = scope.known.get(id) ?? memo.get(id);
    if (known !== undefined || value === undefined) return known ?? UNRELATED;
    if (depth > limits.summaries.missExpressionDepth) return UNKNOWN;
    depth += 1;
    const result = evaluateValue(scope, assigned, value, evaluate);
    depth -= 1;
    memo.set(id, result);
    return result;
  };
  return evaluate;
}

function evaluateValue(scope: MissScope, assigned: Assigned, value: Value, evaluate: Evaluate): MissValue {
  const { unit } = scope;
  switch (value.kind) {
    case 'constant':
      return literal(value.value);
    case 'undefined':
      return literal(undefined);
    case 'bigint':
      return bigintLiteral(Number.parseInt(value.text));
    case 'result':
      return UNRELATED;
    case 'awaited':
      return evaluate(value.value);
    case 'merge':
    case 'variable':
      return assigned.get(value.binding) ?? initialValue(scope, value.binding, evaluate);
    case 'member': {
      const key = typeof value.property === 'string' ? literal(value.property) : evaluate(value.property);
      const object = evaluate(value.object);
      if (key.is !== 'constant') return computedFrom([object]);
      return object === UNRELATED ? (assigned.get(String(key.value)) ?? UNRELATED) : memberOf(object, String(key.value));
    }
    case 'unary': {
      const operand = value.operand === scope.promise ? constant(true) : evaluate(value.operand);
      const truth = isNegation(value) ? truthOf(operand) : undefined;
      if (truth === undefined) return computedFrom([operand]);
      return dependsOnMiss(operand) ? constant(!truth) : literal(!truth);
    }
    case 'binary': {
      const [left, right] = [evaluate(value.left), evaluate(value.right)];
      const name = right.is === 'constant' ? String(right.value) : (unit.identifier(value.right) ?? '');
      // `error.code === '23505'`
      if (left === UNKNOWN && DUPLICATE_KEY_ERROR.test(name) && name !== 'duplicate') return constant(!value.operator.startsWith('!'));
      return compare(value.operator, left, right);
    }
    case 'choice':
      return evaluateChoice(value, evaluate);
    case 'object': {
      const properties = value.members.filter((member) => member.kind === 'property');
      return { is: 'object', members: new Map(properties.map((member) => [member.key, evaluate(member.value)])) };
    }
    case 'array':
      return { is: 'object', members: new Map(value.elements.map((element, index) => [String(index), evaluate(element.value)])) };
    default:
      return computedFrom(operands(unit.facts, value, [...EXPRESSION, 'element', 'rest']).map(evaluate));
  }
}

/** The value of a variable that the path has not assigned. */
export function initialValue({ unit, claim }: MissScope, id: BindingId, evaluate: Evaluate): MissValue {
  const binding = unit.binding(id);
  const [first] = binding?.writes ?? [];
  if (binding === undefined || first === undefined) return UNRELATED;
  // `await db.transaction(async (tx) => { won = … })`
  if (binding.writes.some(({ span }) => contains(claim.span, span))) return UNKNOWN;
  const isLocal = binding.kind !== 'parameter' && binding.writes.every((write) => write.function === binding.function);
  if (!isLocal || binding.function !== claim.function) return UNRELATED;
  const isDeclaredWithValue = !nodesIn(functionBody(unit, binding.function)).some(
    (node) => node.kind === 'write' && node.span[0] === first.span[0],
  );
  return isDeclaredWithValue ? evaluate(first.value) : literal(undefined);
}

function evaluateChoice({ operator, test, options }: Extract<Value, { kind: 'choice' }>, evaluate: Evaluate): MissValue {
  const [left, right] = [evaluate(options[0]), evaluate(options[1])];
  if (test !== undefined) {
    const truth = truthOf(evaluate(test));
    if (truth === undefined) return evaluate(test) === UNKNOWN ? UNKNOWN : either(left, right);
    return truth ? left : right;
  }
  if (operator === '??') {
    const isNullish = left === NOTHING || (left.is === 'constant' && (left.value ?? null) === null);
    return isNullish ? asEmptyList(right) : left;
  }
  const shortCircuit = operator === '||';
  if (truthOf(left) !== undefined) return truthOf(left) === shortCircuit ? left : right;
  if (truthOf(right) === shortCircuit && dependsOnMiss(right)) return shortCircuit ? constant(true) : NOTHING;
  return left === UNKNOWN || right === UNKNOWN ? UNKNOWN : UNRELATED;
}

/** Treats an empty literal, as in `rows ?? []`, as a result without rows. */
function asEmptyList(value: MissValue): MissValue {
  return value.is === 'object' && value.members.size === 0 ? EMPTY : value;
}

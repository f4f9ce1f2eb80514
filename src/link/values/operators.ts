/** Evaluates operators, templates and conditions over abstract values. */
import type { Value } from '../../extract/file-facts.ts';
import { isNegation } from '../ir/negation.ts';
import { limits } from '../query/limits.ts';
import { absent, choose, possibleValuesOf, type Abstract, type Ref } from './abstract.ts';

type Evaluate = (id: number) => Abstract;
type Of<K extends Value['kind']> = Extract<Value, { kind: K }>;

export function foldTemplate(ref: Ref, value: Of<'template'>, evaluate: Evaluate): Abstract {
  let text = value.quasis[0] ?? '';
  for (const [index, part] of value.parts.entries()) {
    const filled = evaluate(part);
    if (filled.is !== 'constant') return { is: 'template', ref };
    text += String(filled.value) + (value.quasis[index + 1] ?? '');
  }
  return { is: 'constant', value: text };
}

/** Folds a binary operator over constants, once for each alternative: `base * 2` is `1000 | 2000` if `base` is `500 | 1000`. */
export function foldBinary(ref: Ref, value: Of<'binary'>, evaluate: Evaluate): Abstract {
  const left = evaluate(value.left);
  const right = evaluate(value.right);
  const results: Abstract[] = [];
  for (const a of possibleValuesOf(left)) {
    for (const b of possibleValuesOf(right)) {
      const folded =
        foldComparison(value.operator, a, b) ??
        (a.is === 'constant' && b.is === 'constant' ? fold(value.operator, a.value, b.value) : undefined);
      results.push(folded === undefined ? { is: 'computed', ref } : { is: 'constant', value: folded });
    }
  }
  const [last] = results.slice(-1);
  // If exactly one operand has a default, the result has one too: `(options.seconds ?? 5) * 1000` defaults to 5000.
  if (results.length <= limits.values.foldedResults && last?.is === 'constant' && hasDefault(left) !== hasDefault(right))
    return choose(results, true);
  if (results.length > limits.values.foldedResults || results.some(({ is }) => is === 'computed')) return { is: 'computed', ref };
  return choose(results);
}

function hasDefault(value: Abstract): boolean {
  return value.is === 'choice' && value.fallback;
}

/**
 * Evaluates an equality or ordering operator. Undefined if the outcome is unknown. A value that is known to be defined differs from
 * `undefined` even if it is not a constant.
 */
function foldComparison(operator: string, left: Abstract, right: Abstract): boolean | undefined {
  const same = isSame(left, right, operator === '==' || operator === '!=');
  if (operator === '===' || operator === '==') return same;
  if (operator === '!==' || operator === '!=') return same === undefined ? undefined : !same;
  if (left.is !== 'constant' || right.is !== 'constant' || typeof left.value !== 'number' || typeof right.value !== 'number')
    return undefined;
  switch (operator) {
    case '<':
      return left.value < right.value;
    case '<=':
      return left.value <= right.value;
    case '>':
      return left.value > right.value;
    case '>=':
      return left.value >= right.value;
    default:
      return undefined;
  }
}

function isSame(left: Abstract, right: Abstract, loosely: boolean): boolean | undefined {
  if (left.is === 'constant' && right.is === 'constant') return left.value === right.value;
  const [nothing, other] = equalsUndefined(left, loosely) ? [left, right] : [right, left];
  if (!equalsUndefined(nothing, loosely)) return undefined;
  if (equalsUndefined(other, loosely)) return true;
  // Any remaining constant differs, including `null` under strict equality.
  return isDefined(other) === true || other.is === 'constant' ? false : undefined;
}

function equalsUndefined(value: Abstract, loosely: boolean): boolean {
  return value.is === 'undefined' || (loosely && value.is === 'constant' && value.value === null);
}

type Constant = string | number | boolean | null;

function fold(operator: string, left: Constant, right: Constant): Constant | undefined {
  if (operator === '+' && (typeof left === 'string' || typeof right === 'string')) return String(left) + String(right);
  if (typeof left !== 'number' || typeof right !== 'number') return undefined;
  switch (operator) {
    case '+':
      return left + right;
    case '-':
      return left - right;
    case '*':
      return left * right;
    case '/':
      return left / right;
    case '%':
      return left % right;
    case '**':
      return left ** right;
    case '<<':
      return left << right;
    default:
      return undefined;
  }
}

export function foldUnary(ref: Ref, value: Of<'unary'>, evaluate: Evaluate): Abstract {
  const operand = evaluate(value.operand);
  if (value.operator === 'void') return absent;
  if (value.operator === 'typeof' && isAlwaysAvailableGlobal(ref, value.operand)) return { is: 'constant', value: 'function' };
  const truth = isNegation(value) ? truthOf(operand) : undefined;
  if (truth !== undefined) return { is: 'constant', value: !truth };
  if (operand.is !== 'constant') return value.operator === '+' ? operand : { is: 'computed', ref };
  switch (value.operator) {
    case '-':
      return { is: 'constant', value: -Number(operand.value) };
    case '+':
      return { is: 'constant', value: Number(operand.value) };
    default:
      return { is: 'computed', ref };
  }
}

/** Whether the value is a global that old code tests for with `typeof`, but that Node has had since version 15. */
function isAlwaysAvailableGlobal({ unit }: Ref, id: number): boolean {
  const value = unit.value(id);
  return value?.kind === 'global' && (value.name === 'AbortController' || value.name === 'AbortSignal');
}

export function foldChoice(value: Of<'choice'>, evaluate: Evaluate, evaluateTest: Evaluate): Abstract {
  const [first, second] = value.options;
  if (value.operator === '?:') return conditional(value, evaluate, evaluateTest);
  if (value.operator === '&&') {
    const left = evaluateTest(first);
    const truth = truthOf(left);
    if (truth === true) return evaluate(second);
    return truth === false ? left : choose([absent, evaluate(second)], truthAssumingDefaults(left) === true);
  }
  return fallback(value.operator, evaluate(first), () => evaluate(second));
}

function conditional(value: Of<'choice'>, evaluate: Evaluate, evaluateTest: Evaluate): Abstract {
  const test = value.test === undefined ? undefined : evaluateTest(value.test);
  const truth = test && truthOf(test);
  if (truth !== undefined) return evaluate(value.options[truth ? 0 : 1]);
  const [first, second] = value.options.map(evaluate);
  if (first === undefined || second === undefined) return absent;
  const usual = test && truthAssumingDefaults(test);
  if (usual === undefined) return choose([first, second]);
  // If the condition has a default, as in `(options.fast ?? true) ? a : b`, the branch that it selects goes last, as the default.
  return choose(usual ? [second, first] : [first, second], true);
}

function fallback(operator: '??' | '||', left: Abstract, right: () => Abstract): Abstract {
  const keeps = (option: Abstract) => (operator === '||' ? truthOf(option) : isDefined(option));
  const options = possibleValuesOf(left);
  const kept = options.filter((option) => keeps(option) !== false);
  if (kept.length === options.length && kept.every((option) => keeps(option) === true)) return left;
  return choose([...kept, right()], true);
}

/** Whether the value is truthy. Undefined if that is not known. */
export function truthOf(value: Abstract): boolean | undefined {
  if (value.is === 'constant') return Boolean(value.value);
  if (value.is === 'undefined') return false;
  if (isAwaitedQueryResult(value)) return undefined;
  return alwaysObjects.has(value.is) ? true : undefined;
}

/** Whether the value is the awaited result of a library query, which may be null if no row matches. */
function isAwaitedQueryResult(value: Abstract): boolean {
  return value.is === 'library' && value.from !== undefined && value.library.kinds[value.from.kind]?.awaited === value.kind;
}

/** Like {@link truthOf}, but a value with a default counts as that default: `options.retry ?? true` is true. */
export function truthAssumingDefaults(value: Abstract): boolean | undefined {
  const last = value.is === 'choice' && value.fallback ? value.options.at(-1) : undefined;
  return truthOf(last ?? value);
}

export function isDefined(value: Abstract): boolean | undefined {
  if (value.is === 'constant') return value.value !== null;
  if (value.is === 'undefined') return false;
  return alwaysObjects.has(value.is) || value.is === 'template' || value.is === 'computed' ? true : undefined;
}

const alwaysObjects: ReadonlySet<Abstract['is']> = new Set(['object', 'array', 'function', 'class', 'namespace', 'library', 'operation']);

/** Applies the default of a parameter or destructuring pattern: `fallback` is added wherever the value may be undefined. */
export function withDefault(value: Abstract, fallback: () => Abstract): Abstract {
  const options = possibleValuesOf(value);
  const defined = options.filter((option) => option.is !== 'undefined');
  if (defined.length === options.length && defined.every(isDefinitelyDefined)) return value;
  return choose([...defined, fallback()], true);
}

function isDefinitelyDefined(value: Abstract): boolean {
  return !['unknown', 'parameter', 'environment', 'element', 'external', 'interface', 'typed'].includes(value.is);
}

/** Classifies one update by how it changes the previous value: `attempt + 1`, `Math.min(delay * 2, cap)`, `nextDelay(delay)`. */
import { factsOf } from '../../../link/callgraph/index.ts';
import { flowsFrom, search } from '../../../link/dataflow/index.ts';
import { operands, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { limits } from '../../../link/query/index.ts';
import { asNumber, callees, returnsOf, type CallRef, type FunctionValue, type Program, type Ref } from '../../../link/values/index.ts';
import type { Expression } from '../conditions/expressions.ts';

export interface Change {
  readonly kind: 'added' | 'multiplied' | 'other';
  /** The amount that is added in each iteration, if it is a constant. */
  readonly step?: number;
  /** The value decreases by subtraction. */
  readonly decreases?: boolean;
  /** No update is known to increase the value: `delay -= 100`, `delay *= 0.5`, `delay = unresolved(delay)`. */
  readonly shrinks?: boolean;
  /** The constant cap of the update: `Math.min(delay * 2, 30_000)`. */
  readonly cap?: number;
}

/** Whether an expression reads the previous value of the variable that is being updated. */
type IsPrevious = (id: ValueId) => boolean;

/** How the new value `ref` relates to the previous value. Of several alternatives, the fastest growth counts. */
export function classifyUpdate(program: Program, ref: Ref, isPrevious: IsPrevious, depth = 0): Change | undefined {
  const { visited: alternatives } = search([ref.id], {
    next: (id) => {
      const value = ref.unit.value(id);
      if (value === undefined || isPrevious(id)) return [];
      const element = destructuredElement(ref.unit, id);
      return element === undefined ? operands(ref.unit.facts, value, ['choice', 'merge', 'awaited', 'default', 'unary']) : [element];
    },
  });
  return fastestChange(
    alternatives.map((id) => {
      const value = ref.unit.value(id);
      if (value?.kind === 'binary') return arithmeticUpdate(program, ref, value, isPrevious);
      return callUpdate(program, { ...ref, id }, isPrevious, depth);
    }),
  );
}

const GROWTH_RANK = { other: 0, added: 1, multiplied: 2 } as const;

export function fastestChange(changes: readonly (Change | undefined)[]): Change | undefined {
  const sorted = changes.filter((change) => change !== undefined).sort((a, b) => GROWTH_RANK[b.kind] - GROWTH_RANK[a.kind]);
  const [fastest] = sorted;
  // An adaptive delay, which a failure doubles and a success halves, still backs off.
  return fastest && { ...fastest, shrinks: sorted.every(({ shrinks }) => shrinks === true) };
}

function dependsOnPrevious(unit: FileUnit, id: ValueId, isPrevious: IsPrevious): boolean {
  return flowsFrom(unit, id, {
    edges: ['binary', 'choice', 'unary', 'default', 'awaited', 'argument'],
    matches: (_value, source) => isPrevious(source),
  }).found;
}

/** Matches `attempt + 1`, `delay * 2` and `delay + delay`. */
function arithmeticUpdate(program: Program, ref: Ref, update: Expression<'binary'>, isPrevious: IsPrevious): Change | undefined {
  const { left, operator, right } = update;
  const isOnLeft = dependsOnPrevious(ref.unit, left, isPrevious);
  const isOnRight = dependsOnPrevious(ref.unit, right, isPrevious);
  if (!isOnLeft && !isOnRight) return undefined;
  if (isOnLeft && isOnRight) return { kind: 'multiplied' };
  const amount = asNumber(program.evaluate({ ...ref, id: isOnLeft ? right : left }));
  // The previous value must be the operand itself, because `(delay * 3) / 2` grows.
  const shrinks = isPrevious(isOnLeft ? left : right) && reducesOperand(operator, amount);
  if (['*', '**', '<<'].includes(operator)) return amount === 1 ? undefined : { kind: 'multiplied', shrinks };
  if (operator !== '+' && operator !== '-') return { kind: 'other', shrinks };
  if (amount === undefined) return { kind: 'added', decreases: operator === '-', shrinks };
  const step = operator === '-' ? -amount : amount;
  return step === 0 ? undefined : { kind: 'added', step, decreases: step < 0, shrinks };
}

/** Whether `value operator amount` is less than `value`. An unresolved amount is assumed to be greater than one. */
function reducesOperand(operator: string, amount = Infinity): boolean {
  if (operator === '*' || operator === '**') return amount < 1;
  if (operator === '/') return amount > 1;
  if (operator === '+') return amount < 0;
  return ['-', '>>', '>>>'].includes(operator) && amount > 0;
}

/** Matches `Math.min(delay * 2, cap)` and `nextDelay(delay)`. The growth may be in an argument or in the called function. */
function callUpdate(program: Program, ref: Ref, isPrevious: IsPrevious, depth: number): Change | undefined {
  const call = ref.unit.callOf(ref.id);
  if (!call?.arguments.some(({ value }) => dependsOnPrevious(ref.unit, value, isPrevious))) return undefined;
  if (depth > limits.retryPaths.updateDepth) return { kind: 'multiplied', shrinks: true };
  const targets = callees(program, { ...ref, call });
  const [callee] = targets;
  const inputs = call.arguments.map(({ value }) => ({ ...ref, id: value }));
  const change = fastestChange(inputs.map((input) => classifyUpdate(program, input, isPrevious, depth + 1)));
  if (callee?.is !== 'builtin' || !callee.name.startsWith('Math.')) {
    const inCallees = targets
      .filter((target) => target.is === 'function')
      .map(({ fn }) => updateInCallee(program, { ...ref, call }, fn, isPrevious, depth + 1));
    const known = [change, ...inCallees].filter((update) => update !== undefined);
    return { kind: 'multiplied', shrinks: known.length === 0 || known.some(({ shrinks }) => shrinks === true) };
  }
  const [cap] = callee.name === 'Math.min' ? inputs.flatMap((input) => asNumber(program.evaluate(input)) ?? []) : [];
  return change !== undefined && cap !== undefined ? { ...change, cap } : change;
}

/** How `(ms) => ms * 2` changes the parameter that receives the previous value. */
function updateInCallee(program: Program, ref: CallRef, fn: FunctionValue, isPrevious: IsPrevious, depth: number): Change | undefined {
  const facts = factsOf(fn);
  const frame = program.frame(fn, ref);
  if (facts === undefined || frame === undefined) return undefined;
  const { unit } = fn;
  const receivesPrevious = (id: ValueId): boolean => {
    const value = unit.value(id);
    // The frame would replace a forwarded `...rest` by arguments that `isPrevious` does not know.
    const argument = value?.kind === 'parameter' && value.function === fn.function ? ref.call.arguments[value.index] : undefined;
    return argument !== undefined && dependsOnPrevious(ref.unit, argument.value, isPrevious);
  };
  const results = returnsOf(program, facts).flatMap(({ value }) => value ?? []);
  return fastestChange(results.map((id) => classifyUpdate(program, { unit, frame, id }, receivesPrevious, depth)));
}

/** The element that one target of a destructuring assignment receives, as in the Fibonacci step `[a, b] = [b, a + b]`. */
export function destructuredElement(unit: FileUnit, id: ValueId): ValueId | undefined {
  const read = unit.value(id);
  if (read?.kind !== 'member') return undefined;
  const array = unit.value(read.object);
  if (array?.kind !== 'array' || array.elements.some(({ spread }) => spread)) return undefined;
  if (typeof read.property === 'string') return array.elements[Number(read.property)]?.value;
  const index = unit.value(read.property);
  return index?.kind === 'constant' ? array.elements[Number(index.value)]?.value : undefined;
}

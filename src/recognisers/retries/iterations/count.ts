/** Computes how many attempts a test such as `attempt < 3` allows, by simulating its counter. */
import { passedArgument } from '../../../link/dataflow/index.ts';
import { callsNamed, contains, type CallEvent, type FileUnit, type Span, type Value, type ValueId } from '../../../link/ir/index.ts';
import { limits } from '../../../link/query/index.ts';
import { asNumber, type Program, type Ref } from '../../../link/values/index.ts';
import { changeOf, parameterChange } from './changes.ts';
import { isRepeated, type Iteration } from './iteration.ts';
import { compareNumbers } from './numbers.ts';

/** The comparison `counter operator limit`. */
export interface CounterTest {
  readonly counter: Ref;
  readonly operator: string;
  /** Undefined stands for zero, as in `while (retries--)`. */
  readonly limit: Ref | undefined;
  /** The outcome of the comparison that lets the retry continue. */
  readonly truth: boolean;
  /** The source offset of the comparison. */
  readonly offset: number;
}

/** Gives the value of a counter in iteration `n`, counted from zero. */
type Sequence = (n: number) => number;

/** The total number of attempts, or undefined unless the initial value, the step and the limit are all constants. */
export function attemptsAllowedBy(program: Program, test: CounterTest, iteration: Iteration): number | undefined {
  const counterAt = sequenceOf(program, test.counter, iteration);
  const limit = test.limit === undefined ? 0 : numberOrDefault(program, test.limit);
  if (counterAt === undefined || limit === undefined) return undefined;
  const stepsBeforeFirstTest = isIncrementedBeforeTest(test, iteration) ? 1 : 0;
  const attemptsBeforeFirstTest = precedesAttempt(test, iteration) ? 0 : 1;
  for (let n = 0; n < limits.retryPaths.simulatedIterations; n++) {
    const continues = compareNumbers(test.operator, counterAt(n + stepsBeforeFirstTest), limit) === test.truth;
    if (!continues) return Math.max(1, n + attemptsBeforeFirstTest);
  }
  return undefined;
}

/** Matches `tries += 1; try { … } catch { if (tries < 3) … }` in a recursive function, where `tries` is declared outside it. */
function isIncrementedBeforeTest(test: CounterTest, iteration: Iteration): boolean {
  const counter = test.counter.unit === iteration.unit ? iteration.unit.value(test.counter.id) : undefined;
  if (counter?.kind !== 'variable' || iteration.beforeAttempt === undefined) return false;
  const beforeTest: Span = [iteration.beforeAttempt[0], test.offset];
  const assignments = iteration.unit.binding(counter.binding)?.writes.slice(1) ?? [];
  return assignments.some(({ span, value }) => contains(beforeTest, span) && iteration.unit.value(value)?.kind === 'binary');
}

/** Whether the test is in the condition of a loop or at the top of a recursive function. */
function precedesAttempt(test: CounterTest, iteration: Iteration): boolean {
  const prologue = iteration.beforeAttempt;
  if (prologue !== undefined) return test.counter.unit === iteration.unit && prologue[0] <= test.offset && test.offset < prologue[1];
  return iteration.headEnd !== undefined && test.offset < iteration.headEnd;
}

/** The values of a counter expression such as `attempt + 1`. Only sums and differences are followed. */
function sequenceOf(program: Program, ref: Ref, iteration: Iteration, depth = 0): Sequence | undefined {
  const value = ref.unit.value(ref.id);
  if (value === undefined || depth > limits.retryPaths.counterDepth) return undefined;
  if (value.kind === 'binary') {
    const left = sequenceOf(program, { ...ref, id: value.left }, iteration, depth + 1);
    const right = sequenceOf(program, { ...ref, id: value.right }, iteration, depth + 1);
    if (left === undefined || right === undefined) return undefined;
    if (value.operator === '+') return (n) => left(n) + right(n);
    return value.operator === '-' ? (n) => left(n) - right(n) : undefined;
  }
  if (value.kind === 'parameter' && parameterChange(program, ref.unit, value, iteration) === undefined) {
    // Inside `canRetry(attempt)`, the parameter stands for the caller's counter.
    const argument = passedArgument(ref);
    if (argument !== undefined) return sequenceOf(program, argument, iteration, depth + 1);
  }
  return arrayLengthSequence(ref.unit, value, iteration) ?? linearSequence(program, ref, iteration);
}

/** The sequence of a constant, or of a variable that changes by a constant step. */
function linearSequence(program: Program, ref: Ref, iteration: Iteration): Sequence | undefined {
  const change = changeOf(program, ref, iteration);
  const step = change === undefined ? 0 : change.step;
  const initialRef = change === undefined ? ref : initialValueOf(ref);
  const initial = initialRef && numberOrDefault(program, initialRef);
  return initial === undefined || step === undefined ? undefined : (n) => initial + n * step;
}

/** The value of a counter in the first iteration: its initialiser, the caller's argument or the parameter's default. */
export function initialValueOf(ref: Ref): Ref | undefined {
  const value = ref.unit.value(ref.id);
  if (value?.kind === 'merge' || value?.kind === 'variable') {
    const declaration = ref.unit.binding(value.binding)?.writes[0];
    return declaration && { ...ref, id: declaration.value };
  }
  if (value?.kind === 'parameter') return passedArgument(ref);
  if (value?.kind !== 'default') return undefined;
  // For `{ tries = 1 }` with a known caller, the evaluator chooses between the caller's option and the default.
  if (ref.frame !== undefined && ref.unit.value(value.value)?.kind === 'member') return ref;
  return initialValueOf({ ...ref, id: value.value }) ?? { ...ref, id: value.fallback };
}

/** Evaluates a number. A parameter such as `attempts = 3` whose argument is unknown counts as its default. */
function numberOrDefault(program: Program, ref: Ref): number | undefined {
  const value = program.evaluate(ref);
  return asNumber(value.is === 'choice' && value.fallback ? value.options.at(-1) : value);
}

/** The sequence of `errors.length`, where `errors` starts as an array literal and each iteration pushes one element. */
function arrayLengthSequence(unit: FileUnit, value: Value, iteration: Iteration): Sequence | undefined {
  if (value.kind !== 'member' || value.property !== 'length') return undefined;
  const array = throughSingleAssignment(unit, value.object);
  const pushed = repeatedPushes(unit, value.object, iteration).flatMap((push) => push.arguments);
  if (array?.kind !== 'array' || pushed.length !== 1 || [...array.elements, ...pushed].some(({ spread }) => spread)) return undefined;
  return (n) => array.elements.length + n;
}

function throughSingleAssignment(unit: FileUnit, id: ValueId): Value | undefined {
  const value = unit.value(id);
  if (value?.kind !== 'variable' && value?.kind !== 'merge') return value;
  const writes = unit.binding(value.binding)?.writes ?? [];
  return writes.length === 1 ? unit.value(writes[0]?.value) : undefined;
}

/** The calls `array.push(…)` in the repeated code. */
export function repeatedPushes(unit: FileUnit, array: ValueId, iteration: Iteration): readonly CallEvent[] {
  return callsNamed(unit, ['push']).filter((call) => unit.receiverId(call) === array && isRepeated(iteration, call.span));
}

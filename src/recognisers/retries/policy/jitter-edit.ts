/** Plans the edit that adds jitter to a hand-written delay. It changes an argument or a constant in the retry, and never the body of a sleep helper. */
import { passedArgument } from '../../../link/dataflow/index.ts';
import { argumentIds, contains, type CallEvent, type FunctionId, type Span, type Value, type ValueId } from '../../../link/ir/index.ts';
import type { DelayChange, RetryConstruct } from '../../../link/program-facts.ts';
import { awaitedCall, calleeText, possibleValuesOf, type Program, type Ref } from '../../../link/values/index.ts';
import { waitsOf } from '../../../models/sleep/index.ts';
import type { Path } from '../conditions/path.ts';
import { mayBeExactDelay } from '../delays/exact-delay.ts';
import { MAX_TIMER_MS } from '../delays/shape.ts';
import { placeForJitter } from './delay-uses.ts';
import { delayOf, delayTimesOf, type Timer } from './delay.ts';
import type { RetryPaths } from './failure-paths.ts';

/** The change of a wait's argument. */
interface WaitChange extends DelayChange {
  readonly delay: ValueId;
  readonly call: CallEvent;
  /** The function that waits. */
  readonly within: FunctionId;
}

/** One change for each wait that lacks jitter, or none at all if one of them cannot be edited. */
export function jitterEdit(retry: RetryPaths, attempts: RetryConstruct['attempts'], timer?: Timer): Pick<RetryConstruct, 'delayChanges'> {
  const waits: WaitChange[] = [];
  for (const path of retry.failing) {
    const { delay, jitter } = delayOf(retry.program, retry.iteration, retry.scope, [path], timer);
    if (delay.kind === 'none' || jitter.kind !== 'no') continue;
    const change = timer === undefined ? changeOfWait(retry, path) : changeOfTimer(retry, timer);
    if (change === undefined) return {};
    waits.push({ ...change, mayOverflow: change.mayOverflow && lastDelay(retry, path, attempts, timer) > MAX_TIMER_MS / 2 });
  }
  const changes = new Map<number, DelayChange>();
  for (const wait of new Map(waits.map((one) => [one.call, one])).values()) {
    const span = spanToEdit(retry, wait, waits);
    if (span === undefined) return {};
    changes.set(span[0], { span, mayOverflow: wait.mayOverflow });
  }
  return changes.size === 0 ? {} : { delayChanges: [...changes.values()] };
}

function spanToEdit({ program, scope: { unit }, iteration }: RetryPaths, wait: WaitChange, all: readonly WaitChange[]): Span | undefined {
  const retry = iteration.body ?? unit.function(wait.within)?.span ?? wait.span;
  const found = placeForJitter(program, { unit, id: wait.delay, waits: all.map(({ call }) => call), retry });
  return found === 'at-wait' ? wait.span : found;
}

/** Assumed where the first delay is unresolved or zero, and where the factor of a growing delay is unresolved. */
const LONG_FIRST_MS = 60_000;
const STEEP_FACTOR = 10;

/** A high estimate of the delay after the last attempt. Infinity if the number of attempts is unresolved. */
function lastDelay({ program, iteration, scope }: RetryPaths, path: Path, attempts: RetryConstruct['attempts'], timer?: Timer): number {
  if (attempts.kind !== 'finite' || attempts.count === undefined) return Infinity;
  const { first = 0, growth, factor = STEEP_FACTOR } = delayTimesOf(program, iteration, scope, [path], timer);
  const start = first > 0 ? first : LONG_FIRST_MS;
  return growth === 'same' || growth === 'linear' ? start * attempts.count : start * factor ** attempts.count;
}

/** `setTimeout(connect, delay)` */
function changeOfTimer(retry: RetryPaths, { duration, at }: Timer): WaitChange | undefined {
  const calls = retry.scope.unit.facts.calls.filter(({ span }) => span[0] === at.start.offset && span[1] === at.end.offset);
  return duration && changeAmong(retry, calls, duration);
}

/** `await sleep(delay)`, `await new Promise((resolve) => setTimeout(resolve, delay))` */
function changeOfWait(retry: RetryPaths, path: Path): WaitChange | undefined {
  const { program, scope } = retry;
  const { unit } = scope;
  const id = path.waits.at(-1);
  if (id === undefined) return undefined;
  const awaited = unit.callOf(id) ?? awaitedCall(unit, id);
  const [wait, ...others] = waitsOf(program, { unit, id });
  if (awaited === undefined || wait?.duration === undefined || wait.unit !== 'ms' || others.length > 0) return undefined;
  // An unresolved `sleep` may take a text such as '5s'.
  if (wait.byName === true && !isNumber(program, wait.duration)) return undefined;
  const calls = unit.facts.calls.filter(
    (call) => call === awaited || (contains(awaited.span, call.span) && unit.callName(call) === 'setTimeout'),
  );
  return changeAmong(retry, calls, wait.duration);
}

/** The change of the one argument of `calls` that becomes the timer's duration. */
function changeAmong({ program, scope, iteration }: RetryPaths, calls: readonly CallEvent[], duration: Ref): WaitChange | undefined {
  const passed = passedByRetry(program, duration);
  if (passed?.unit !== scope.unit || mayBeExactDelay(program, passed, iteration)) return undefined;
  const [found, ...others] = calls.flatMap((call) =>
    call.arguments.flatMap(({ value }, index) => (value === passed.id ? [{ call, span: argumentSpan(call, index) }] : [])),
  );
  if (found?.span === undefined || others.length > 0) return undefined;
  const { call, span } = found;
  // The outermost call comes first.
  const within = (calls[0] ?? call).function;
  return { span, mayOverflow: upperBound(program, passed) > MAX_TIMER_MS / 2, delay: passed.id, call, within };
}

/** Follows a duration out of the helpers that pass it on unchanged. */
function passedByRetry(program: Program, duration: Ref): Ref | undefined {
  if (duration.frame === undefined) return duration;
  const value = valueOf(duration);
  const argument = passedArgument(value?.kind === 'default' ? { ...duration, id: value.value } : duration);
  // Arithmetic on `undefined` gives NaN, which would bypass the default of `sleep(ms = 1000)`.
  if (argument === undefined || (value?.kind === 'default' && !isNumber(program, argument))) return undefined;
  return passedByRetry(program, argument);
}

const valueOf = ({ unit, id }: Ref): Value | undefined => unit.value(id);

/** Only the first and the last argument have a known position. */
function argumentSpan({ anchors, arguments: given }: CallEvent, index: number): Span | undefined {
  if (given.some(({ spread }) => spread)) return undefined;
  if (index === 0) return [anchors.open, anchors.afterFirst];
  return index === given.length - 1 ? [anchors.beforeLast, anchors.afterLast] : undefined;
}

function isNumber(program: Program, ref: Ref): boolean {
  const value = valueOf(ref);
  if (value?.kind === 'binary' && ['*', '**', '/', '-', '<<'].includes(value.operator)) return true;
  const call = ref.unit.callOf(ref.id);
  return (call !== undefined && calleeText(ref.unit, call).startsWith('Math.')) || largestConstant(program, ref) < Infinity;
}

/** The bound of a constant, or of `Math.min(delay, 30_000)`. */
function upperBound(program: Program, ref: Ref): number {
  const call = ref.unit.callOf(ref.id);
  const bounds = call && calleeText(ref.unit, call) === 'Math.min' ? argumentIds(call) : [ref.id];
  return Math.min(...bounds.map((id) => largestConstant(program, { ...ref, id })));
}

function largestConstant(program: Program, ref: Ref): number {
  const values = possibleValuesOf(program.evaluate(ref));
  return Math.max(...values.map((one) => (one.is === 'constant' && typeof one.value === 'number' ? one.value : Infinity)));
}

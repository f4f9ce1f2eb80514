/** Which delay and limit do RxJS operators give to a retry? */
import { factsOf } from '../../../link/callgraph/index.ts';
import { PER_ERROR_OPERATOR } from '../../../link/heuristics/index.ts';
import { contains, methodCalls, nodesIn, type CallEvent, type FileUnit } from '../../../link/ir/index.ts';
import type { Unknown } from '../../../link/program-facts.ts';
import { returnsOf, type Abstract, type CallRef, type FunctionValue, type Program } from '../../../link/values/index.ts';
import { waitsOf } from '../../../models/sleep/index.ts';
import { shapeOf } from '../delays/shape-of.ts';
import { fixedShape, type Shape } from '../delays/shape.ts';
import type { Iteration } from '../iterations/iteration.ts';
import { delayFromShape } from '../policy/delay.ts';
import type { AttemptLimit, RetrySchedule } from './config.ts';
import { analyseDelayFunction, sumOfDelays } from './delay-functions.ts';
import type { OptionSite } from './site.ts';

const UNRESOLVED_NOTIFIER: Unknown = { kind: 'unknown', reason: 'the notifier decides' };

/** Reads the notifier function in `retryWhen((errors) => errors.pipe(delay(1000), take(3)))`. Undefined for any other retry. */
export function retryWhenSchedule(program: Program, { facts, ref }: OptionSite): RetrySchedule | undefined {
  // An empty option path means that the argument itself is the delay function.
  const takesOnlyNotifier = facts.delay.computed === '' && facts.attempts.paths.length === 0 && facts.attempts.argument === undefined;
  if (!takesOnlyNotifier) return undefined;
  const notifier = firstArgument(program, ref);
  const operators = notifier?.is === 'function' ? returnedOperators(program, notifier) : [];
  if (operators.length === 0) return { attempts: UNRESOLVED_NOTIFIER, delay: UNRESOLVED_NOTIFIER, jitter: UNRESOLVED_NOTIFIER };
  const delays = operators.flatMap((operator) => operatorDelays(program, operator));
  const total = delays.reduce<Shape>(sumOfDelays, { ...fixedShape, first: 0 });
  return { attempts: limitFromOperators(program, operators), delay: delayFromShape(total), jitter: jitterOfShape(total) };
}

function jitterOfShape(shape: Shape): RetrySchedule['jitter'] {
  if (shape.random) return { kind: 'yes' };
  return shape.jitterUnknown === undefined ? { kind: 'no' } : { kind: 'unknown', reason: shape.jitterUnknown };
}

/** The operators in `return errors.pipe(…)`. */
function returnedOperators(program: Program, notifier: FunctionValue): readonly CallRef[] {
  const { unit, frame } = notifier;
  const facts = factsOf(notifier);
  if (facts === undefined) return [];
  return returnsOf(program, facts).flatMap(({ value }) => {
    const pipe = unit.callOf(value);
    if (pipe === undefined || unit.callName(pipe) !== 'pipe') return [];
    return operatorsOfPipe(unit, pipe).map((call) => ({ unit, call, frame }));
  });
}

function operatorsOfPipe(unit: FileUnit, pipe: CallEvent): readonly CallEvent[] {
  return pipe.arguments.flatMap(({ value }) => unit.callOf(value) ?? []);
}

/** Reads `delay(1000)` and `mergeMap((error, attempt) => timer(attempt * 1000))`. */
function operatorDelays(program: Program, operator: CallRef): readonly Shape[] {
  const { unit, call } = operator;
  const iteration: Iteration = { unit, parameters: new Map() };
  const timers = waitsOf(program, { ...operator, id: call.result });
  if (timers.length > 0) return timers.map(({ duration }) => (duration === undefined ? fixedShape : shapeOf(program, duration, iteration)));
  const callback = firstArgument(program, operator);
  const isDelayFunction = callback?.is === 'function' && PER_ERROR_OPERATOR.test(unit.callName(call));
  return isDelayFunction ? [analyseDelayFunction(program, callback).shape] : [];
}

/** `take(3)` limits the retries. Without it they are endless, unless a callback counts the attempts. */
function limitFromOperators(program: Program, operators: readonly CallRef[]): AttemptLimit {
  const take = operators.find(({ unit, call }) => unit.callName(call) === 'take');
  if (take !== undefined) {
    const retries = firstArgument(program, take);
    if (retries?.is !== 'constant' || typeof retries.value !== 'number') return { kind: 'finite', by: 'count' };
    return { kind: 'finite', by: 'count', count: retries.value + 1 };
  }
  if (!operators.some((operator) => mayCountAttempts(program, operator))) return { kind: 'endless' };
  return { kind: 'unknown', reason: 'an operator decides based on the attempt number' };
}

/** The operator's callback takes an index, as in `(error, attempt) => …`, or keeps a counter, as in `failures += 1`. */
function mayCountAttempts(program: Program, operator: CallRef): boolean {
  const callback = firstArgument(program, operator);
  const facts = callback?.is === 'function' ? factsOf(callback) : undefined;
  if (facts === undefined) return false;
  return facts.parameters.length > 1 || nodesIn(facts.body).some((node) => node.kind === 'write' && node.operator !== '=');
}

function firstArgument(program: Program, { unit, call, frame }: CallRef): Abstract | undefined {
  const [first] = call.arguments;
  return first && program.evaluate({ unit, id: first.value, frame });
}

const ENDING_OPERATORS = new Map<string, 'signal' | 'time'>([
  ['takeUntil', 'signal'],
  ['takeUntilDestroyed', 'signal'],
  ['timeout', 'time'],
]);

/** An endless retry stops with its stream: `feed.pipe(retry(), takeUntil(stopped))`. Undefined if nothing ends the stream. */
export function limitFromStreamEnd({ unit, call: retry }: CallRef): AttemptLimit | undefined {
  const pipes = methodCalls(unit, 'pipe')
    .map(({ call }) => call)
    .filter((pipe) => contains(pipe.span, retry.span));
  const laterOperators = pipes.flatMap((pipe) => operatorsOfPipe(unit, pipe)).filter(({ span }) => span[0] > retry.span[1]);
  const [by] = laterOperators.flatMap((operator) => ENDING_OPERATORS.get(unit.callName(operator)) ?? []);
  if (by !== undefined) return { kind: 'finite', by };
  return pipes.some((pipe) => isUnsubscribed(unit, pipe)) ? { kind: 'finite', by: 'signal' } : undefined;
}

/** Matches `const feed = source.pipe(retry()).subscribe(…)` with a later `feed.unsubscribe()`. `feed` may also be a field. */
function isUnsubscribed(unit: FileUnit, pipe: CallEvent): boolean {
  const subscriptions = methodCalls(unit, 'subscribe')
    .filter(({ object }) => object === pipe.result)
    .map(({ call }) => call.result);
  if (subscriptions.length === 0) return false;
  const fields = [...unit.index.memberWrites.values()]
    .flat()
    .filter(({ event }) => event.value !== undefined && subscriptions.includes(event.value));
  return methodCalls(unit, 'unsubscribe').some(({ object }) => {
    const receiver = unit.value(object);
    return subscriptions.includes(object) || (receiver?.kind === 'member' && fields.some(({ property }) => property === receiver.property));
  });
}

/** What a failure of the handler does to its message and consumer, where the broker's settings alone do not tell. */
import type { CallEvent } from '../../link/ir/index.ts';
import type { ConsumerFailure, ConsumerSite } from '../../link/program-facts.ts';
import { absent, argument, libraryCalleeOf, optionAt, type CallRef, type FunctionValue, type Program } from '../../link/values/index.ts';
import { followFailure, type FailureFlow, type FailureStep } from '../errors/index.ts';
import { nacksIn } from '../retries/index.ts';
import { dependsOnDelivery } from './failure-outcome.ts';
import { workIn } from './handler-work.ts';

type Routing = Exclude<ConsumerFailure['kind'], 'may-stop'>;

const WORST_FIRST: readonly Routing[] = ['throws', 'requeues', 'unknown', 'rejects'];

/** Undefined unless the queue has a dead-letter exchange, or some errors stop the library's consumer. */
export function consumerFailure(
  program: Program,
  registration: CallRef,
  handler: FunctionValue | undefined,
  { deadLetter }: ConsumerSite,
): ConsumerFailure | undefined {
  if (deadLetter.kind !== 'configured') return stopOf(program, registration);
  const routings = handler
    ? workIn(program, handler).map((work) => routingOf(program, followFailure(program, [work], handler.function)))
    : [];
  return { kind: WORST_FIRST.find((kind) => routings.includes(kind)) ?? 'unknown' };
}

function routingOf(program: Program, { steps, rejects, isComplete }: FailureFlow): Routing {
  const nacks = ({ requeue }: { readonly requeue: boolean | 'variable' }): readonly (FailureStep & { readonly call: CallEvent })[] =>
    steps.flatMap((step) => nacksIn(program, step.unit, { requeue }).flatMap((call) => (call === step.node ? { ...step, call } : [])));
  const isAlwaysRun = ({ isCertain, isOptional }: FailureStep): boolean => isCertain && !isOptional;
  const [rejections, requeues, variable] = [nacks({ requeue: false }), nacks({ requeue: true }), nacks({ requeue: 'variable' })];
  const all = [...rejections, ...requeues, ...variable];
  if (rejects) return all.length === 0 && isComplete ? 'throws' : 'unknown';
  if (requeues.length === all.length) return requeues.some(isAlwaysRun) ? 'requeues' : 'unknown';
  if (rejections.length === all.length) return rejections.some(({ isCertain }) => isCertain) ? 'rejects' : 'unknown';
  // A test of the delivery count ends the requeueing. A test of the error may not.
  return [...requeues, ...variable].every(dependsOnDelivery) ? 'rejects' : 'unknown';
}

function stopOf(program: Program, registration: CallRef): ConsumerFailure | undefined {
  const callee = libraryCalleeOf(program, registration);
  const facts = callee?.library.consumerStops;
  if (facts === undefined) return undefined;
  // A consumer inherits the options of the client that made it.
  const isSet = [callee?.on?.creation, callee?.on?.from?.creation].some(
    (creation) => creation && optionAt(program, argument(program, creation, 0) ?? absent, facts.restartOption).is === 'function',
  );
  return { kind: 'may-stop', errors: facts.errors, ...(isSet && { restartOption: facts.restartOption }) };
}

/** Builds the site of a recursive or timer-driven retry: its bound, delay, purpose, retried errors and repeated side effects. */
import { oneTimerNote } from '../../../catalog/index.ts';
import { locate, type CallEvent } from '../../../link/ir/index.ts';
import type { RetryConstruct } from '../../../link/program-facts.ts';
import type { Program } from '../../../link/values/index.ts';
import { isWaitedFor } from '../../../models/calls/index.ts';
import { isConnectFunction, isRestartFunction } from '../conditions/names.ts';
import { effectsOfAttempt } from '../effects/effects.ts';
import { needsException } from '../effects/returned-errors.ts';
import { retriedPlaces } from '../loops/describe-loop.ts';
import type { FlagTest } from '../policy/attempts.ts';
import { attemptsFromCallers, delayFromCallers } from '../policy/caller-settings.ts';
import { rollbackFacts } from '../policy/conflicts.ts';
import { isSingleFlight } from '../policy/flags.ts';
import { jitterEdit } from '../policy/jitter-edit.ts';
import { unlessEndedByThrow } from '../policy/possible-bounds.ts';
import { purposeOf } from '../policy/purpose.ts';
import { errorsRetried } from '../policy/retried-errors.ts';
import { awaiterOfExecutor, flagsOutlastingRequest } from '../policy/waiting-requests.ts';
import { passesRetryFlag } from './cycle-arguments.ts';
import { closingTimer, cycleBound, cycleDelay } from './cycle-policy.ts';
import { hasFailureEvent } from './cycles.ts';
import { isScheduledTwice } from './double-listeners.ts';
import { reasonToDoubtImmediacy } from './immediate.ts';
import type { Invocation } from './invocations.ts';
import type { RecursiveRetry } from './recognise.ts';
import { reconnectsOnStatus } from './reconnects.ts';

export function describeRecursion(program: Program, retry: RecursiveRetry): RetryConstruct | undefined {
  const { unit, cycle, failurePaths, retriedCalls } = retry;
  const { call, trigger } = cycle.closing;
  if (call === undefined) return undefined;
  const { name, span } = unit.function(cycle.start) ?? { span: call.span };

  // A function that a busy flag keeps from running twice at once is taken to be a background task.
  const isBackgroundTask = isSingleFlight(program, unit, cycle.start);
  const isLongLived =
    hasFailureEvent(cycle) || isBackgroundTask || isConnectFunction(unit, cycle.start) || reconnectsOnStatus(program, retry);
  const purpose = isLongLived ? 'connection' : purposeOf(program, unit, retriedCalls, failurePaths);
  const ownBound = cycleBound(program, retry);
  const isNoLimit = ownBound.by === 'shutdown' && purpose !== 'connection' ? flagsOutlastingWait(program, retry, call) : undefined;

  // A bound or delay that depends on a parameter is evaluated again with the arguments (the frame) of each caller.
  const bound = isNoLimit === undefined ? ownBound : cycleBound(program, retry, undefined, isNoLimit);
  let attempts = attemptsFromCallers(
    program,
    unit,
    cycle.start,
    bound.attempts,
    (frame) => cycleBound(program, retry, frame, isNoLimit).attempts,
  );
  if (attempts.kind === 'endless' && passesRetryFlag(unit, cycle))
    attempts = { kind: 'unknown', reason: 'the next attempt is flagged as a retry' };
  const { delay, jitter } = delayFromCallers(program, unit, cycle.start, cycleDelay(program, retry), (frame) =>
    cycleDelay(program, retry, frame),
  );
  const doubt = reasonToDoubtDelay(program, retry, { delay, attempts });

  const retries = errorsRetried(program, unit, failurePaths);
  // A background task or a restart may resume where it stopped, so its side effects are not known to repeat.
  const mayResume = isBackgroundTask || isRestartFunction(unit, cycle.closing.from);
  return {
    location: locate(unit, call.span),
    form: trigger === 'timer' ? 'timer' : 'recursion',
    what: recursionLabel(trigger, name),
    attempts: unlessEndedByThrow(unit, span, { attempts, retries }),
    delay: doubt === undefined ? delay : { kind: 'unknown', reason: doubt },
    ...(cycle.closing.followsDrop === true && delay.kind === 'none' && { reconnectsWhenDropped: true }),
    jitter,
    ...(jitter.kind === 'no' &&
      jitterEdit(
        { program, iteration: retry.iteration, scope: { unit }, failing: failurePaths },
        attempts,
        closingTimer(program, unit, cycle),
      )),
    ...(isScheduledTwice(program, retry) && { remedy: { delayNotes: [oneTimerNote] } }),
    purpose,
    ...rollbackFacts(program, unit, failurePaths),
    lifetime: bound.shutdown || purpose === 'connection' ? 'process' : 'request',
    retries,
    ...(mayResume ? { runs: [], runsKnown: false } : effectsOfAttempt(program, unit, retriedCalls, span, needsException(failurePaths))),
    ...retriedPlaces(
      program,
      retriedCalls.map((retried) => ({ unit, call: retried })),
    ),
  };
}

/** A caller waits for the later attempts only through a promise around them, or if each attempt waits for the next. */
function flagsOutlastingWait(program: Program, { unit, cycle }: RecursiveRetry, call: CallEvent): FlagTest | undefined {
  const waitsForNext = cycle.closing.trigger === 'call' && isWaitedFor({ unit, call });
  const waiting = waitsForNext ? cycle.start : awaiterOfExecutor(unit, cycle.closing.from);
  return waiting === undefined ? undefined : flagsOutlastingRequest(program, { unit, function: waiting });
}

function reasonToDoubtDelay(
  program: Program,
  retry: RecursiveRetry,
  { delay, attempts }: Pick<RetryConstruct, 'delay' | 'attempts'>,
): string | undefined {
  if (retry.cycle.closing.followsDrop === true && (delay.kind === 'none' || delay.kind === 'constant'))
    return 'it repeats only if the server keeps accepting and then dropping this client';
  return delay.kind === 'none' ? reasonToDoubtImmediacy(program, retry, attempts) : undefined;
}

function recursionLabel(trigger: Invocation['trigger'], name: string | undefined): string {
  if (trigger === 'timer') return `the timer for ${name ?? 'the next attempt'}`;
  return trigger === 'rejected' ? 'the interceptor' : `the recursive call to ${name ?? 'the function'}`;
}

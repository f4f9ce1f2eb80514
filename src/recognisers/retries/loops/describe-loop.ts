/** Builds the site of a retry loop: its bound, delay, purpose, retried errors and repeated side effects. */
import { isAwaitedOrReturned, locate } from '../../../link/ir/index.ts';
import type { Location, RetryConstruct } from '../../../link/program-facts.ts';
import type { CallRef, Frame, Program } from '../../../link/values/index.ts';
import { reachOfCall } from '../../../models/calls/index.ts';
import { loopbackFacts } from '../attempts/loopback.ts';
import { effectsOfAttempt } from '../effects/effects.ts';
import { needsException } from '../effects/returned-errors.ts';
import { attemptsOf, type FlagTest } from '../policy/attempts.ts';
import { lifetimeOf } from '../policy/background.ts';
import { attemptsFromCallers, delayFromCallers, purposeFromCallers } from '../policy/caller-settings.ts';
import { rollbackFacts } from '../policy/conflicts.ts';
import { delayOf, isWorkflowActivity, type DelayAndJitter } from '../policy/delay.ts';
import { jitterEdit } from '../policy/jitter-edit.ts';
import { unlessEndedByThrow } from '../policy/possible-bounds.ts';
import { purposeOf } from '../policy/purpose.ts';
import { errorsRetried } from '../policy/retried-errors.ts';
import { flagsOutlastingRequest } from '../policy/waiting-requests.ts';
import { mentionsAttempts } from './attempt-counters.ts';
import { reopensAtOnce } from './lifelong.ts';
import { triesEachCredential, type RetryLoop } from './recognise-loop.ts';
import { paginationOf } from './same-page.ts';
import { uncountedPaths } from './uncounted-paths.ts';
import { repeatsUntilAssigned, repeatsUntilFlagChanges } from './until-success.ts';

const MAX_RELATED_CALLS = 3;

export function describeLoop(program: Program, retry: RetryLoop): RetryConstruct {
  const { loop, paths, retriedCalls } = retry;
  const { unit, region, iteration } = loop;
  const pagination = paginationOf(retry);
  const purpose = purposeFromCallers(
    program,
    unit,
    loop.function,
    purposeOf(program, unit, retriedCalls, paths.failurePaths),
    retriedCalls,
  );

  // The loop condition does not bound the paths that repeat a page or an item, or that skip the counter.
  const bypassingPaths =
    pagination?.failurePaths ?? (retry.sameItem ? paths.failurePaths : uncountedPaths(loop, paths.failurePaths, purpose));
  const boundFor = (frame?: Frame, isNoLimit?: FlagTest): ReturnType<typeof attemptsOf> =>
    bypassingPaths.length > 0
      ? attemptsOf(program, iteration, { unit, frame }, bypassingPaths, undefined, isNoLimit)
      : attemptsOf(program, iteration, { unit, frame }, paths.failurePaths, region, isNoLimit);
  const delayFor = (frame?: Frame): DelayAndJitter => delayOf(program, iteration, { unit, frame }, paths.failurePaths);

  const endsOnSuccess = paths.exitsOnSuccess || repeatsUntilFlagChanges(retry) || repeatsUntilAssigned(retry) || pagination !== undefined;
  const ownBound = boundFor();
  const mayHoldRequest = ownBound.by === 'shutdown' && endsOnSuccess && purpose !== 'connection';
  const isNoLimit = mayHoldRequest ? flagsOutlastingRequest(program, { unit, function: loop.function }, region.span) : undefined;

  // A bound or delay that depends on a parameter is evaluated again with the arguments (the frame) of each caller.
  const bound = isNoLimit === undefined ? ownBound : boundFor(undefined, isNoLimit);
  const attempts = attemptsFromCallers(program, unit, loop.function, bound.attempts, (frame) => boundFor(frame, isNoLimit).attempts);
  const { delay, jitter } = delayFromCallers(program, unit, loop.function, delayFor(), delayFor);

  const isWorkflowStep = retriedCalls.some((call) => isWorkflowActivity(program, unit, call));
  const retries = errorsRetried(program, unit, paths.failurePaths);
  return {
    location: locate(unit, region.headSpan),
    form: 'loop',
    what: 'this loop',
    attempts: unlessEndedByThrow(unit, region.span, { attempts, retries }),
    delay: isWorkflowStep ? { kind: 'unknown', reason: 'the engine that runs it adds its own delay' } : delay,
    ...(pagination === undefined && reopensAtOnce(program, retry) && { reopensAtOnce: true }),
    jitter,
    ...(jitter.kind === 'no' && jitterEdit({ program, iteration, scope: { unit }, failing: paths.failurePaths }, attempts)),
    purpose,
    ...(bypassingPaths.length === 0 && triesEachCredential(program, retry) && { failover: true }),
    ...rollbackFacts(program, unit, paths.failurePaths),
    // Such a loop may count hops, pages or list entries instead of attempts.
    ...(purpose === 'unknown' && !mentionsAttempts(retry) && { countsOthers: true }),
    lifetime: lifetimeOf(unit, loop.function, { purpose, shutdown: bound.shutdown, exitsOnSuccess: endsOnSuccess }),
    retries,
    ...effectsOfAttempt(program, unit, retriedCalls, region.span, needsException(paths.failurePaths)),
    ...retriedPlaces(
      program,
      retriedCalls.map((call) => ({ unit, call })),
    ),
  };
}

/** Where the retried calls are. A finding points at those known to be remote, or else at those that are awaited. */
export function retriedPlaces(program: Program, calls: readonly CallRef[]): Pick<RetryConstruct, 'retriedAt' | 'related' | 'loopback'> {
  const placeOf = ({ unit, call }: CallRef): Location => locate(unit, call.span);
  const remote = calls.filter((ref) => reachOfCall(program, ref).calls.length > 0);
  const awaited = calls.filter(({ call }) => isAwaitedOrReturned(call));
  const shown = [remote, awaited].find(({ length }) => length > 0) ?? calls;
  return {
    ...loopbackFacts(
      program,
      calls.map((ref) => reachOfCall(program, ref)),
    ),
    retriedAt: calls.map(placeOf),
    related: shown.slice(0, MAX_RELATED_CALLS).map((ref) => ({ location: placeOf(ref), message: 'retried here' })),
  };
}

/**
 * Finds retries inside code that repeats anyway, such as a poll or a timer:
 * `while (running) { try { await poll(); await sleep(5000); } catch { log(); } }` skips its delay after a failure.
 * The failure path counts as a retry if it has no delay, or a backoff of its own. A constant delay may just be the polling interval.
 */
import { callsInBlock, contains, nodesIn } from '../../link/ir/index.ts';
import type { BindingId, CallEvent, FileUnit, Node, Span } from '../../link/ir/index.ts';
import type { RetryConstruct } from '../../link/program-facts.ts';
import { withLimitsAttributedTo } from '../../link/query/index.ts';
import { namesInExpression, type Program } from '../../link/values/index.ts';
import { reachOfCall } from '../../models/calls/index.ts';
import { hasWait } from '../../models/sleep/index.ts';
import { findRetriedCalls, sourceCallsOf } from './attempts/retried-calls.ts';
import { callIgnoringAwait } from './conditions/call-results.ts';
import { failureKeywords, UNNAMED_FILTER } from './conditions/keywords.ts';
import { testsOf, type Path } from './conditions/path.ts';
import { rotatesEndpoint } from './loops/alternatives.ts';
import { describeLoop } from './loops/describe-loop.ts';
import { reopensAtOnce } from './loops/lifelong.ts';
import { loopPathsOf, loopsIn, type Loop, type LoopPaths } from './loops/loop.ts';
import { hasDelay, isImmediate } from './loops/path-predicates.ts';
import { retryLoopsIn } from './loops/recognise-loop.ts';
import { CONSUMING_METHODS, operationSameness } from './loops/same-operation.ts';
import { requestAtStoredPosition } from './loops/stored-position.ts';
import { cycleIteration } from './recursion/cycle-arguments.ts';
import { describeRecursion } from './recursion/describe-recursion.ts';
import { failureCyclesOfTimers, recursivePollsIn, type WalkedCycle } from './recursion/recognise.ts';

/** Examines the loops and timers of the file that are not already recognised as retries. */
export function retriesInPeriodicCode(program: Program, unit: FileUnit): readonly RetryConstruct[] {
  const ordinaryRetries = new Set(retryLoopsIn(program, unit).map(({ loop }) => loop.region));
  // A loop over a collection takes a new item in each iteration.
  const loops = loopsIn(unit).filter(({ region }) => region.over === undefined && !ordinaryRetries.has(region));
  const retries = [
    ...loops.flatMap((loop) => withLimitsAttributedTo(unit, loop.region.headSpan, () => retryInLoop(program, loop)) ?? []),
    ...failureCyclesOfTimers(program, unit).flatMap((retry) => describeRecursion(program, retry) ?? []),
    ...recursivePollsIn(program, unit).flatMap((poll) => retryInRecursivePoll(program, unit, poll) ?? []),
  ];
  // Only the delay is judged. Such code is meant to continue after any error, and its next iteration may send different data.
  return retries
    .filter(({ delay }) => delay.kind === 'none' || delay.kind === 'growing')
    .map((retry) => ({ ...retry, lifetime: 'unknown', retries: 'unknown', runs: [], runsKnown: false }));
}

function retryInLoop(program: Program, loop: Loop): RetryConstruct | undefined {
  const { unit, region } = loop;
  const first = firstRequest(program, unit, [...region.head, ...region.body], region.span);
  const retry = first && retryOnFailurePath(program, loop, loopPathsOf(program, loop), first);
  return retry ?? retryFromStoredPosition(program, loop) ?? reopenedStream(program, loop);
}

function retryFromStoredPosition(program: Program, loop: Loop): RetryConstruct | undefined {
  const request = requestAtStoredPosition(program, loop);
  if (request === undefined) return undefined;
  const paths = loopPathsOf(program, loop);
  return retryOnFailurePath(program, loop, { ...paths, failurePaths: paths.failurePaths.filter(isImmediate) }, request);
}

/** A loop that begins by reading a stream, however it learns of a failure: `await read().catch((error) => error)`. */
function reopenedStream(program: Program, loop: Loop): RetryConstruct | undefined {
  const first = nodesIn([loop.region]).find((node) => node.kind === 'await');
  if (first === undefined) return undefined;
  const paths = loopPathsOf(program, loop);
  const failurePaths = paths.failurePaths.filter(hasDelay);
  const retriedCalls = findRetriedCalls(program, loop.unit, failurePaths).filter(({ span }) => contains(first.span, span));
  const candidate = { loop, paths: { ...paths, failurePaths }, retriedCalls };
  const isReopened = retriedCalls.length > 0 && reopensAtOnce(program, candidate);
  return isReopened && operationSameness(program, loop, retriedCalls) === 'same' ? describeLoop(program, candidate) : undefined;
}

function retryOnFailurePath(program: Program, loop: Loop, paths: LoopPaths, request: CallEvent): RetryConstruct | undefined {
  const { unit, region } = loop;
  const failurePaths = failuresWithoutRegularDelay(program, unit, paths, request).filter((path) => !rotatesEndpoint(loop, path));
  if (paths.successPaths.length === 0 || failurePaths.length === 0) return undefined;
  if (
    operationSameness(program, { ...loop, stableVariables: advancedOnSuccess(unit, region.span, failurePaths, request) }, [request]) !==
    'same'
  )
    return undefined;

  const retry = describeLoop(program, { loop, paths: { ...paths, failurePaths }, retriedCalls: [request] });
  const isEndless = region.test === undefined || unit.value(region.test)?.kind === 'constant';
  const runsUntilStopped = retry.attempts.kind === 'finite' ? retry.attempts.by === 'signal' : isEndless;
  // A loop that ends by itself and has no regular delay is processing a batch, so it is not periodic.
  return runsUntilStopped || paths.successPaths.every(({ waits }) => waits.length > 0) ? retry : undefined;
}

/** Matches `async function follow() { try { await poll(); } catch { log(); } return follow(); }`. */
function retryInRecursivePoll(program: Program, unit: FileUnit, poll: WalkedCycle): RetryConstruct | undefined {
  const { cycle } = poll;
  const fn = unit.function(cycle.start);
  const request = fn && firstRequest(program, unit, fn.body, fn.span);
  if (fn === undefined || request === undefined) return undefined;
  const failurePaths = failuresWithoutRegularDelay(program, unit, poll, request);
  if (failurePaths.length === 0 || drainsList(unit, fn.body, failurePaths)) return undefined;
  const iteration = cycleIteration(program, unit, cycle);
  const stableVariables = advancedOnSuccess(unit, fn.span, failurePaths, request);
  if (operationSameness(program, { unit, iteration, stableVariables }, [request]) !== 'same') return undefined;

  const retry = describeRecursion(program, { unit, cycle, failurePaths, iteration, retriedCalls: [request] });
  // A function that ends by itself is processing a batch.
  const runsUntilStopped = retry?.attempts.kind === 'finite' ? retry.attempts.by === 'signal' : retry?.attempts.kind === 'endless';
  return runsUntilStopped ? retry : undefined;
}

/** After `if (queue.length === 0) return` or `queue.shift()`, the next call may be for another item. */
function drainsList(unit: FileUnit, body: readonly Node[], failurePaths: readonly Path[]): boolean {
  const testsSize = (path: Path): boolean =>
    testsOf(path).some(({ value }) => namesInExpression(unit, value).some((word) => word === 'length' || word === 'size'));
  return failurePaths.every(testsSize) || callsInBlock(body).some((call) => CONSUMING_METHODS.has(unit.callName(call)));
}

/** The paths that handle any failure of the request, and skip the delay that follows a success. */
function failuresWithoutRegularDelay(
  program: Program,
  unit: FileUnit,
  paths: LoopPaths | WalkedCycle,
  request: CallEvent,
): readonly Path[] {
  const regularDelays = new Set(paths.successPaths.flatMap(({ waits }) => waits));
  return paths.failurePaths.filter(
    (path) => handlesAnyFailure(program, unit, path, request) && !path.waits.some((id) => regularDelays.has(id)),
  );
}

/** The remote call with which each iteration begins. A later one may depend on it, or be paced by it. */
function firstRequest(program: Program, unit: FileUnit, body: readonly Node[], extent: Span): CallEvent | undefined {
  const first = nodesIn(body).find((node) => node.kind === 'await');
  const call = first && callIgnoringAwait(unit, first.value);
  if (call === undefined || !contains(extent, call.span)) return undefined;
  const isRemote = reachOfCall(program, { unit, call }).locality === 'remote';
  return isRemote && !hasWait(program, { unit, id: call.result }) ? call : undefined;
}

/** Whether the path handles every failure of the request, rather than an expected one such as the timeout of a long poll. */
function handlesAnyFailure(program: Program, unit: FileUnit, path: Path, request: CallEvent): boolean {
  const { failure } = path;
  // After a token refresh, the next request is a different one.
  if (path.repaired) return false;
  // The keywords are the names and codes that the path tests. A plain `catch` has none, and `!response.ok` has only `ok`.
  const keywords = failureKeywords(program, unit, path).filter((keyword) => keyword !== UNNAMED_FILTER);
  if (failure?.by === 'catch') return keywords.length === 0 && nodesIn(failure.region.block).includes(request);
  return failure?.by === 'test' && keywords.join() === 'ok' && sourceCallsOf(unit, failure.value)[0] === request;
}

/** Variables, such as a cursor, that an iteration writes only after the request has succeeded. */
function advancedOnSuccess(unit: FileUnit, extent: Span, failurePaths: readonly Path[], request: CallEvent): ReadonlySet<BindingId> {
  const tries = failurePaths.flatMap(({ failure }) => (failure?.by === 'catch' ? [failure.region] : []));
  const end = Math.min(extent[1], ...tries.flatMap((statement) => statement.catch?.span[0] ?? []));
  return new Set(
    unit.facts.bindings.flatMap(({ writes }, id) => {
      const inLoop = writes.filter(({ span }) => contains(extent, span));
      return tries.length > 0 && inLoop.every(({ span }) => request.span[1] <= span[1] && span[1] <= end) ? [id] : [];
    }),
  );
}

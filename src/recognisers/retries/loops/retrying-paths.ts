/** Selects the failure paths of a loop that count as retries. A new exemption for a single path goes here. */
import { contains, nodesIn, variableReadBy } from '../../../link/ir/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { testsAttemptCounter } from '../conditions/names.ts';
import { testsOf, type Path } from '../conditions/path.ts';
import { clearsRejectedVariable, repairsFailure } from '../policy/recovery.ts';
import { rotatesEndpoint } from './alternatives.ts';
import { isCountedLoop, writesInLoop } from './loop-facts.ts';
import type { Loop, LoopPaths } from './loop.ts';
import { hasDelay } from './path-predicates.ts';

/** The failure paths, except those that belong to an inner loop, remove the cause of the failure, or run only once. */
export function retryingPaths(program: Program, loop: Loop, paths: LoopPaths): readonly Path[] {
  const retriesInnerLoops = paths.successPaths.length === 0 || countsAttempts(program, loop, paths);
  const retrying = paths.failurePaths
    .filter((path) => retriesInnerLoops || !isCaughtInInnerLoop(loop, path))
    .filter(
      (path) =>
        !repairsFailure(program, loop.unit, path) && !clearsRejectedVariable(program, loop.unit, path) && !rotatesEndpoint(loop, path),
    );
  // A path that runs once adds a single attempt, so it describes the retry only if there is no other path.
  const repeatable = retrying.filter((path) => !runsOnlyOnce(loop, path));
  return repeatable.length > 0 ? repeatable : retrying;
}

/** The counter is named for attempts, or a counted loop sleeps after every failure and exits on success. */
function countsAttempts(program: Program, loop: Loop, paths: LoopPaths): boolean {
  return (
    testsAttemptCounter(loop.unit, loop.region.test) ||
    (paths.exitsOnSuccess && paths.failurePaths.every(hasDelay) && isCountedLoop(program, loop))
  );
}

/** In `while (running) { for (const job of jobs) { try { … } catch { … } } }`, the failure is not why the outer loop repeats. */
function isCaughtInInnerLoop({ region }: Loop, { failure }: Path): boolean {
  return failure?.by === 'catch' && nodesIn(region.body).some((node) => node.kind === 'loop' && contains(node.span, failure.region.span));
}

/** Matches `if (!refreshed) { refreshed = true; continue; }`, where nothing in the loop resets the flag. */
function runsOnlyOnce(loop: Loop, path: Path): boolean {
  return [...path.flags].some(([flag, isSet]) => {
    const assigned = writesInLoop(loop, flag).map(({ value }) => loop.unit.value(value));
    const staysSet = isSet && assigned.length > 0 && assigned.every((value) => value?.kind === 'constant' && value.value === true);
    return staysSet && testsOf(path).some(({ value, truth }) => !truth && variableReadBy(loop.unit, value) === flag);
  });
}

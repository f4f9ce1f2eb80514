/** Decides whether the counter of a loop counts attempts, rather than pages, items or rounds of a poll. */
import { ATTEMPT_COUNTER, RETRY_MESSAGE } from '../../../link/heuristics/index.ts';
import { callsInBlock, contains, type BindingId, type FileUnit, type Span, type Value } from '../../../link/ir/index.ts';
import { namesInChain as chainWordsOf, namesInExpression, type Program } from '../../../link/values/index.ts';
import { messageTextsOf } from '../conditions/log-messages.ts';
import { testsAttemptCounter } from '../conditions/names.ts';
import { testsOf, type Path } from '../conditions/path.ts';
import { attemptsOf, variablesIn } from '../policy/attempts.ts';
import { isCountedLoop, loopConditions, variableName, variableWritten } from './loop-facts.ts';
import type { Loop, LoopPaths } from './loop.ts';
import { hasDelay } from './path-predicates.ts';
import type { LoopCandidate } from './recognise-loop.ts';

/**
 * A loop that counts its attempts and sleeps after a failure is waiting for a peer to recover. It is a retry even if
 * a nonce or a token changes between iterations, unless the counter selects the target: `mirrors[attempt]`.
 */
export function countsAndDelaysFailures(program: Program, { loop, paths }: LoopCandidate): boolean {
  const { unit, region } = loop;
  if (region.over !== undefined || !paths.failurePaths.some(hasDelay)) return false;
  const inCondition = countersInCondition(program, loop, paths);
  const counters = inCondition.length > 0 ? inCondition : countersOnFailurePaths(program, loop, paths);
  const isIndexedByCounter = (value: Value): boolean =>
    value.kind === 'member' && typeof value.property !== 'string' && variablesIn(unit, value.property).some((id) => counters.includes(id));
  return counters.length > 0 && !unit.facts.values.some(isIndexedByCounter);
}

/** Matches `while (attempt < max)` in a loop that sleeps only after a failure. */
function countersInCondition(program: Program, loop: Loop, { successPaths }: LoopPaths): readonly BindingId[] {
  const { unit, region } = loop;
  if (region.test === undefined || successPaths.some(hasDelay)) return [];
  const counters = variablesIn(unit, region.test).filter((id) => hasCounterName(unit, id));
  return counters.length > 0 && isCountedLoop(program, loop) ? counters : [];
}

/** Matches `catch (error) { if (++retries > max) throw error; await sleep(ms); }` in a loop that a success can end. */
function countersOnFailurePaths(program: Program, loop: Loop, paths: LoopPaths): readonly BindingId[] {
  const { unit, region, iteration } = loop;
  const { failurePaths, successPaths } = paths;
  const advancesOtherVariable = region.update.some((node) => node.kind === 'write' && !hasCounterName(unit, variableWritten(node)));
  const successDelays = successPaths.flatMap(({ waits }) => waits);
  const hasFailureDelay = failurePaths.some(({ waits }) => waits.some((delay) => !successDelays.includes(delay)));
  const countsPolls = region.update.length > 0 && successPaths.length > 0 && successPaths.every(hasDelay);
  if (!paths.exitsOnSuccess || advancesOtherVariable || !hasFailureDelay || countsPolls) return [];
  const counters = failurePaths
    .flatMap(testsOf)
    .flatMap(({ value }) => variablesIn(unit, value))
    .filter((id) => hasCounterName(unit, id));
  return counters.length > 0 && attemptsOf(program, iteration, loop, failurePaths).by === 'count' ? counters : [];
}

function hasCounterName(unit: FileUnit, variable: BindingId | undefined): boolean {
  return ATTEMPT_COUNTER.test(variableName(unit, variable));
}

/** A count bounds the failures. It may be just the safety cap of a main loop, unless the loop sleeps or mentions attempts. */
export function hasAttemptLimit(program: Program, candidate: LoopCandidate): boolean {
  const { loop, paths } = candidate;
  if (!paths.exitsOnSuccess || ignoresOutcome(loop, paths)) return false;
  if (attemptsOf(program, loop.iteration, loop, paths.failurePaths, loop.region).by !== 'count') return false;
  return paths.failurePaths.some(hasDelay) || mentionsAttempts(candidate);
}

/** Matches a condition such as `attempt < max`, or a message such as `catch { log('retrying'); }`. */
export function mentionsAttempts({ loop, paths: { failurePaths } }: LoopCandidate): boolean {
  const conditions = [...loopConditions(loop), ...failurePaths.flatMap(testsOf)];
  const messages = failurePaths.flatMap(({ failure }) =>
    failure?.by === 'catch' ? messageTextsOf(loop.unit, callsInBlock(failure.region.catch?.body ?? [])) : [],
  );
  return conditions.some(({ value }) => testsAttemptCounter(loop.unit, value)) || messages.some((text) => RETRY_MESSAGE.test(text));
}

/** In `try { await ping(); } catch {} if (stopped) break; await sleep(ms)`, success and failure have the same consequences. */
function ignoresOutcome(loop: Loop, { failurePaths, successPaths }: LoopPaths): boolean {
  const signatureOf = ({ tests, waits }: Path): string => `${tests.join()} ${waits.join()}`;
  const successSignatures = new Set(successPaths.map(signatureOf));
  return failurePaths.every((path) => successSignatures.has(signatureOf(path)) && !mayTestOutcome(loop, path));
}

/** A condition may depend on the outcome if it shares a name with the `try` block. Only a top-level `try` is examined. */
function mayTestOutcome({ unit, region }: Loop, path: Path): boolean {
  if (path.failure?.by !== 'catch' || !region.body.includes(path.failure.region)) return true;
  const { span, catch: clause } = path.failure.region;
  const tryBlock: Span = [span[0], clause?.span[0] ?? span[1]];
  const namesInTry = new Set(unit.facts.values.flatMap((value, id) => (contains(tryBlock, value.span) ? chainWordsOf(unit, id) : [])));
  return testsOf(path).some(({ value }) => namesInExpression(unit, value).some((name) => namesInTry.has(name)));
}

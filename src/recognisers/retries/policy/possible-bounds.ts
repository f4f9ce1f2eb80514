/** Recognises code that may end a retry although no bound was resolved. Such a retry is not reported as endless. */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { COUNTDOWN_NAME, NON_COUNTER, RANGE_END_VARIABLE, THROWING_CHECK, TIMED_OUT_FLAG } from '../../../link/heuristics/index.ts';
import { atomsOf, callsNamed, contains, functionBody, isDropped, isLiteral, operands, rootOf, sameValue } from '../../../link/ir/index.ts';
import type { Atom, Block, CallEvent, FileUnit, LoopRegion, Span, Value, ValueId } from '../../../link/ir/index.ts';
import type { RetryConstruct } from '../../../link/program-facts.ts';
import { callees } from '../../../link/values/index.ts';
import { keywordsIn } from '../../../models/keywords/index.ts';
import { hasThrowStatement } from '../attempts/failure-propagation.ts';
import { sourceCallsOf } from '../attempts/retried-calls.ts';
import { dependsOnError } from '../conditions/error-dependence.ts';
import { testsOf, type Path } from '../conditions/path.ts';
import { boundOf } from '../iterations/bound.ts';
import { changeOf } from '../iterations/changes.ts';
import { onlyLogsCounter } from '../iterations/counter-uses.ts';
import { isEffectivelyUnlimited } from '../iterations/numbers.ts';
import { oppositePaths, takesBranch, type RetryPaths } from './failure-paths.ts';
import { SMALLER_BATCH, splitsBatch } from './split-batches.ts';

/** The reason why a failure path without a bound may still end, or undefined if it repeats forever. */
export function whyPossiblyBounded(
  retry: RetryPaths,
  path: Path,
  { loop, hasBoundedPath }: { readonly loop: LoopRegion | undefined; readonly hasBoundedPath: boolean },
): string | undefined {
  const { unit } = retry.scope;
  if (helperMayThrowAtLimit(retry, path)) return 'a function that receives the attempt number may stop it';
  if (tracksTriedItems(unit, path, loop)) return 'it tracks what it has tried and repeats none of it';
  if (testsUnresolvedCounter(retry, path) || catchCallbackThrowsAtLimit(unit, path) || narrowsRange(unit, path)) {
    return 'it has a limit, but the counter could not be resolved';
  }
  if (splitsBatch(retry.iteration, path)) return SMALLER_BATCH;
  if (hasInlineOptionalLimit(retry, path) || hasNestedOptionalLimit(retry, path)) return 'it has a limit only if one is passed';
  const checksTimeoutFlag = retry.failing.flatMap(testsOf).some(({ value, truth }) => !truth && isTimeoutFlag(unit, value));
  if (checksTimeoutFlag) return 'it checks a flag that is set on timeout';
  return hasBoundedPath && repeatsOnFreshResponse(unit, path) ? 'the limit is bypassed only for certain responses' : undefined;
}

/** `await pause(error, attempt)` or `checkBudget(attempt);` after the failure, where the helper contains a `throw`. */
function helperMayThrowAtLimit(
  { program, iteration, scope: { unit, frame } }: RetryPaths,
  { waits, possibleWaits, failure }: Path,
): boolean {
  const mayThrow = (call: CallEvent): boolean =>
    callees(program, { unit, call, frame }).some((callee) => callee.is === 'function' && hasThrowStatement(callee.fn));
  const receivesCounter = (call: CallEvent): boolean =>
    call.arguments.some(
      ({ value: id }, index) =>
        changeOf(program, { unit, id, frame }, iteration) !== undefined && !onlyLogsCounter(program, { unit, call, frame }, index),
    );
  const awaitedCalls = [...waits, ...possibleWaits].flatMap((id) => unit.callOf(id) ?? []);
  if (awaitedCalls.some((call) => receivesCounter(call) && mayThrow(call))) return true;

  if (failure?.by !== 'catch' || failure.region.catch === undefined || iteration.body === undefined) return false;
  // `boundOf` gives 'unknown' for a call that receives the counter and returns no recognised bound.
  const afterFailure: Span = [failure.region.catch.span[0], iteration.body[1]];
  return unit.facts.calls
    .filter((call) => isDropped(call) && contains(afterFailure, call.span))
    .some((call) => boundOf(program, { unit, id: call.result, frame }, true, iteration)?.by === 'unknown' && mayThrow(call));
}

/** `if (tried.has(host)) throw error; tried.add(host);` makes one attempt per item. */
function tracksTriedItems(unit: FileUnit, path: Path, loop: LoopRegion | undefined): boolean {
  const inHead = loop?.test === undefined ? [] : atomsOf(unit.facts, loop.test, true);
  return [...inHead, ...testsOf(path)].some(({ value, truth }) => {
    const lookup = unit.callOf(value);
    if (truth || lookup === undefined || !/^(has|includes)$/.test(unit.callName(lookup))) return false;
    const collection = unit.receiverId(lookup);
    return (
      collection !== undefined &&
      callsNamed(unit, ['add', 'push']).some(
        (call) => call.function === lookup.function && sameValue(unit, collection, unit.receiverId(call)),
      )
    );
  });
}

/** `if (failures.length > max) throw error;`, where other code updates `failures`. */
function testsUnresolvedCounter(retry: RetryPaths, path: Path): boolean {
  const tests = testsOf(path);
  const filtersErrors = tests.some(({ value, truth }) => truth && dependsOnError(retry.scope.unit, value));
  if (!filtersErrors) return tests.some((test) => mayLimitCounter(retry, test) && oppositePaths(retry.failing, test).length === 0);
  // A `throw` at the limit counts even inside the try block, because its error is unlikely to pass the filter.
  const inTryBlock = path.failure?.by === 'catch' ? throwConditions(path.failure.region.block) : [];
  return [...tests, ...inTryBlock.map((value) => ({ value, truth: false }))].some((test) => mayLimitCounter(retry, test));
}

/** Whether the test looks like `count < limit` or `remaining > 0`, judging by its form and its names. */
function mayLimitCounter({ program, iteration, scope }: RetryPaths, { value, truth }: Atom): boolean {
  const { unit } = scope;
  const comparison = orderingTestAt(unit, value);
  if (comparison === undefined || dependsOnError(unit, value)) return false;
  const { left: counter, operator, right: limit } = comparison;
  const isPastLimit = boundOf(program, { ...scope, id: value }, !truth, iteration) !== undefined;
  if (isPastLimit || isEffectivelyUnlimited(program.evaluate({ ...scope, id: limit }))) return false;
  // A constant never counts, and a parameter that counts would have been resolved.
  const variableInput = flowsFrom(unit, counter, { edges: ['binary'], matches: ({ kind }) => kind !== 'binary' && kind !== 'constant' });
  if (!variableInput.found || unit.value(counter)?.kind === 'parameter') return false;
  const names = [unit.identifier(counter) ?? '', ...keywordsIn(program, unit, counter)];
  const repeatsWhileBelow = operator.startsWith('<') === truth;
  return repeatsWhileBelow ? !names.some((name) => NON_COUNTER.test(name)) : names.some((name) => COUNTDOWN_NAME.test(name));
}

/** `await send().catch((error) => { if (count > max) throw error; })` */
function catchCallbackThrowsAtLimit(unit: FileUnit, { failure }: Path): boolean {
  if (failure?.by !== 'rejected' && failure?.by !== 'test') return false;
  const calls = failure.by === 'rejected' ? [failure.call] : sourceCallsOf(unit, failure.value);
  return calls.some((call) => {
    const callback = unit.argument(call, 0);
    if (unit.callName(call) !== 'catch' || callback?.kind !== 'function') return false;
    const comparisons = throwConditions(functionBody(unit, callback.function)).flatMap((test) => orderingTestAt(unit, test) ?? []);
    return comparisons.some(({ left }) => !dependsOnError(unit, left));
  });
}

/** `if (from >= to) throw error;` on two parameters: each attempt halves a range until it is empty. */
function narrowsRange(unit: FileUnit, path: Path): boolean {
  const isRangeEnd = (id: ValueId): boolean => unit.value(id)?.kind === 'parameter' && RANGE_END_VARIABLE.test(unit.identifier(id) ?? '');
  const comparisons = testsOf(path).flatMap(({ value }) => orderingTestAt(unit, value) ?? []);
  return comparisons.some(({ left, right }) => isRangeEnd(left) && isRangeEnd(right));
}

/** The `test` of each `if (test) throw …` directly in a block. */
function throwConditions(block: Block): readonly ValueId[] {
  return block.flatMap((node) => (node.kind === 'branch' && node.then.at(-1)?.kind === 'throw' ? [node.test] : []));
}

/** Matches `a < b`, `a <= b`, `a > b` and `a >= b`. */
function orderingTestAt(unit: FileUnit, id: ValueId): Extract<Value, { kind: 'binary' }> | undefined {
  const value = unit.value(id);
  return value?.kind === 'binary' && /^[<>]=?$/.test(value.operator) ? value : undefined;
}

/** `if (max && attempt > max) throw error;`, `if (max === undefined || attempt < max) continue;` */
function hasInlineOptionalLimit(retry: RetryPaths, path: Path): boolean {
  return retry.scope.unit.facts.values.some((value, id) => {
    if (value.kind !== 'choice' || (value.operator !== '&&' && value.operator !== '||')) return false;
    const [presenceCheck, comparison] = value.options;
    const repeatsWhen = value.operator === '||';
    // If the comparison contains a call, the path forks before it and records only the presence check.
    const isOnPath = [id, presenceCheck].some((test) =>
      atomsOf(retry.scope.unit.facts, test, repeatsWhen).some((atom) => takesBranch(path, atom)),
    );
    const check = retry.scope.unit.value(presenceCheck);
    if (!isOnPath || check === undefined) return false;
    const [limit = presenceCheck] = operands(retry.scope.unit.facts, check, ['binary', 'unary']);
    return enforcesLimit(retry, { value: comparison, truth: repeatsWhen }, limit);
  });
}

/** `if (max) { if (attempt > max) throw error; }`, on the path that skips the outer branch. */
function hasNestedOptionalLimit(retry: RetryPaths, path: Path): boolean {
  const allTests = retry.failing.flatMap(testsOf);
  return testsOf(path).some(({ value: limit, truth }) => !truth && allTests.some((test) => enforcesLimit(retry, test, limit)));
}

/** Whether the condition bounds the retry by `limit`, and `limit` is not known to be unset or zero. */
function enforcesLimit({ program, iteration, scope }: RetryPaths, { value, truth }: Atom, limit: ValueId): boolean {
  const comparison = scope.unit.value(value);
  if (comparison?.kind !== 'binary' || !sameValue(scope.unit, limit, comparison.right)) return false;
  const resolved = program.evaluate({ ...scope, id: limit });
  const mayBeSet = resolved.is === 'constant' ? Number(resolved.value) > 0 : resolved.is !== 'undefined';
  return mayBeSet && boundOf(program, { ...scope, id: value }, truth, iteration) !== undefined;
}

/** The variable in `setTimeout(() => { timedOut = true; }, ms)`, if nothing resets it. */
function isTimeoutFlag(unit: FileUnit, id: ValueId): boolean {
  const value = unit.value(id);
  const flag = value?.kind === 'variable' ? unit.binding(value.binding) : undefined;
  if (flag === undefined || !TIMED_OUT_FLAG.test(flag.name)) return false;
  const reassignments = flag.writes.slice(1);
  return reassignments.length > 0 && reassignments.every((write) => write.function !== flag.function && isLiteral(unit, write.value, true));
}

/** `if (await wasReleased()) continue;` skips the limit, but a lasting failure does not keep producing that response. */
function repeatsOnFreshResponse(unit: FileUnit, path: Path): boolean {
  const lastTest = testsOf(path).at(-1);
  if (lastTest?.truth !== true || unit.value(lastTest.value)?.kind !== 'awaited') return false;
  const isFailureTest = path.failure?.by === 'test' && path.failure.value === lastTest.value;
  return !isFailureTest && !dependsOnError(unit, lastTest.value);
}

/**
 * Corrects the attempts of an endless retry that filters its errors, since any other error ends it. Such an error may come from
 * `fetch(url, { signal })` with a signal created outside `body`, or from a check such as `budget.consumeOrThrow()`.
 */
export function unlessEndedByThrow(
  unit: FileUnit,
  body: Span,
  { attempts, retries }: Pick<RetryConstruct, 'attempts' | 'retries'>,
): RetryConstruct['attempts'] {
  if (attempts.kind !== 'endless' || retries === 'all') return attempts;
  const isCreatedPerAttempt = (id: ValueId): boolean => {
    const root = unit.value(rootOf(unit.facts, id));
    return root?.kind === 'result' && contains(body, root.span);
  };
  const hasOuterSignal = unit.index.objects
    .flatMap(({ members }) => members)
    .some(
      (member) =>
        member.kind === 'property' && member.key === 'signal' && contains(body, member.span) && !isCreatedPerAttempt(member.value),
    );
  if (hasOuterSignal) return { kind: 'finite', by: 'signal' };
  const hasThrowingCheck = unit.facts.calls.some(
    (call) => contains(body, call.span) && isDropped(call) && THROWING_CHECK.test(unit.callName(call)),
  );
  return hasThrowingCheck ? { kind: 'unknown', reason: 'a check that throws may end it' } : attempts;
}

/** A retry that waits for an exception never repeats a call that reports its failure as `{ data: null, error }`, unless that is thrown. */
import { Mentions } from '../../../link/dataflow/index.ts';
import { alwaysLeaves, argumentIds, callsWithin, contains, enclosingTries, functionBody, isInCatch } from '../../../link/ir/index.ts';
import { isAwaited, isAwaitedOrChained, nodesIn, type Block, type Span, type Value, type ValueId } from '../../../link/ir/index.ts';
import type { CallRef, FunctionValue, Program } from '../../../link/values/index.ts';
import { followErrorResult, isLog } from '../../errors/index.ts';
import type { Path } from '../conditions/path.ts';
import { mayThrowAfter } from './failure-visibility.ts';

/** Whether only an exception leads to another attempt, and no test of a result. */
export function needsException(failurePaths: readonly Path[]): boolean {
  return failurePaths.every(({ failure }) => failure?.by === 'catch');
}

/** The same for a project's retry helper, which must not turn the result of its callback into an exception either. */
export function helperNeedsException(program: Program, { unit, function: id }: FunctionValue, failurePaths: readonly Path[]): boolean {
  const attempts = callsWithin(unit, id).filter((call) => unit.callee(call)?.kind === 'parameter' && !isInCatch(unit, call));
  const isChained = (call: CallRef['call']): boolean => isAwaitedOrChained(call) && !isAwaited(call);
  const usesResult = attempts.some((call) => isChained(call) || mayFailOnResult(program, { unit, call }, true));
  return needsException(failurePaths) && attempts.length > 0 && !usesResult;
}

/**
 * Whether the last call of the path resolves with its error, and nothing on the path may throw afterwards.
 * With `startsInRetry`, the first call is in the retry's own `try` block, where the attempt ends.
 */
export function onlyReturnsError(program: Program, path: readonly CallRef[], startsInRetry: boolean): boolean {
  const flow = followErrorResult(program, path, path[0]?.call.function);
  if (flow === undefined || !flow.isComplete || flow.rejects) return false;
  return !path.some((step, index) => mayFailOnResult(program, step, startsInRetry && index === 0, index === path.length - 1));
}

function mayFailOnResult(program: Program, ref: CallRef, isInRetry: boolean, isRequest = false): boolean {
  // In the retry itself, `if (row) return row;` starts another attempt without an exception.
  if (isInRetry && testsOfResult(ref).length > 0) return true;
  const block = isInRetry ? enclosingTries(ref.unit, ref.call).at(0)?.block : undefined;
  return mayThrowAfter(program, ref, block) || readsUntestedResult(ref, isRequest) || passesUntestedResult(program, ref, block);
}

/** The branches, loops and conditional expressions that test the result of the call, each with the code that it guards. */
function testsOfResult({ unit, call }: CallRef): readonly Span[] {
  const result = new Mentions(unit, [call.result]);
  const regions = nodesIn(functionBody(unit, call.function)).filter((node) => node.kind === 'branch' || node.kind === 'loop');
  const choices = unit.facts.values.filter((value) => value.kind === 'choice');
  return [...regions, ...choices]
    .filter(({ test }) => test !== undefined && result.in(test))
    .map((one) => {
      // `if (error) return null;` guards all that follows, and `if (error) log(error);` none of it.
      const guardsRest = one.kind === 'branch' && [...one.then, ...one.else].some(alwaysLeaves);
      return guardsRest ? [one.span[0], Infinity] : one.span;
    });
}

/** The code under a test of the result, with the right side of `data && data.id`. */
function guardedSpans({ unit, call }: CallRef): readonly Span[] {
  const result = new Mentions(unit, [call.result]);
  const rightSides = unit.facts.values.flatMap((value): readonly Span[] => {
    const isGuard = value.kind === 'choice' && value.operator === '&&' && result.in(value.options[0]);
    const right = isGuard ? unit.value(value.options[1]) : undefined;
    return right === undefined ? [] : [right.span];
  });
  return [...testsOfResult({ unit, call }), ...rightSides];
}

/** `withTimeout(insert(row), 3000)` may reject although the row was written, and `toDto(data)` may throw after a failure. */
function passesUntestedResult(program: Program, { unit, call }: CallRef, block: Block = functionBody(unit, call.function)): boolean {
  const result = new Mentions(unit, [call.result]);
  const tests = guardedSpans({ unit, call });
  const isPromiseOrData = (id: ValueId): boolean => {
    const value = unit.value(id);
    return !(value?.kind === 'member' && value.property === 'error') && result.in(id);
  };
  return nodesIn(block).some((node) => {
    if (node.kind !== 'call' || node === call || !argumentIds(node).some(isPromiseOrData)) return false;
    // A test does not guard the call whose outcome it tests: `if (await withTimeout(insert(row), 3000))`.
    const isGuarded = tests.some((span) => contains(span, node.span)) && !contains(node.span, call.span);
    return !isGuarded && !isLog(program, unit, node);
  });
}

/** `return data.id` throws a `TypeError` after a failure, unless a test of the result guards it. */
function readsUntestedResult({ unit, call }: CallRef, isRequest: boolean): boolean {
  const result = new Mentions(unit, [call.result]);
  const tests = guardedSpans({ unit, call });
  const readsMember = (value: Value): boolean => {
    if (value.kind !== 'member' || value.optional || !result.in(value.object)) return false;
    if (tests.some((span) => contains(span, value.span))) return false;
    // The request's own result is always an object, and so is a query that is still being built.
    return unit.value(value.object)?.kind === 'member' || (!isRequest && unit.value(value.object)?.kind === 'awaited');
  };
  return unit.facts.values.some(readsMember);
}

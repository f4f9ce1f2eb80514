/** Finds the requests whose failures reach a retry, and decides whether those failures include permanent errors. */
import { Mentions } from '../../../link/dataflow/index.ts';
import {
  argumentId,
  callsWithin,
  contains,
  enclosuresOf,
  exitsOf,
  functionBody,
  functionsWithin,
  nodesIn,
} from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionId, Span, ValueId } from '../../../link/ir/index.ts';
import type { PermanentErrorRetry, Unknown } from '../../../link/program-facts.ts';
import type { FunctionValue, Program } from '../../../link/values/index.ts';
import { outgoingOf, outgoingOfCall, type Outgoing } from '../../../models/summaries/index.ts';
import { catchesCallback } from '../../errors/index.ts';
import { failureReachesCaller, isRejectCall } from '../attempts/failure-propagation.ts';
import { distinguishesErrorKinds } from '../conditions/error-kinds.ts';

/** A function, or the part of it within `span`. */
export interface CodeRange {
  readonly unit: FileUnit;
  readonly function: FunctionId;
  readonly span?: Span | undefined;
}

export type RetriedErrors = PermanentErrorRetry['tried'];

export const FILTERED_IN_BETWEEN: Unknown = { kind: 'unknown', reason: 'a function in between distinguishes the errors' };

export function requestsInRetry(program: Program, retry: CodeRange): readonly Outgoing[] {
  return callsWithin(retry.unit, retry.function)
    .filter(({ span }) => isInRange(retry, span))
    .flatMap((call) => outgoingOfCall(program, { unit: retry.unit, call }, 'peers'))
    .filter((request) => failureEscapes(program, request, retry.function, retry));
}

export function requestsOfCallback(program: Program, { unit, function: id }: FunctionValue): readonly Outgoing[] {
  return outgoingOf(program, unit, id, 'peers').filter((request) => failureEscapes(program, request, id));
}

/** Follows a failure up the call path. The function of the retry is skipped, because its `catch` is the retry itself. */
function failureEscapes(program: Program, { hops, ref }: Outgoing, root: FunctionId, retry?: CodeRange): boolean {
  let isThrown = true;
  for (const { unit, call } of [...hops, ref].reverse()) {
    if (unit === retry?.unit && call.function === retry.function) continue;
    isThrown = isThrown ? failureReachesCaller(program, { unit, call }) : throwsOnResult(unit, call);
    const host = call === (hops[0] ?? ref).call && call.function === root ? undefined : unit.passedTo(call.function)?.call;
    if (host !== undefined && catchesCallback(program, { unit, call: host }, call.function)) isThrown = throwsOnResult(unit, host);
  }
  return isThrown;
}

/** `if (!result.ok) throw …` turns a failure that the callee caught back into an exception. */
function throwsOnResult(unit: FileUnit, call: CallEvent): boolean {
  const usesOfResult = new Mentions(unit, [call.result]);
  const body = functionBody(unit, call.function);
  return exitsOf(body, ['throw']).some((exit) =>
    enclosuresOf(body, exit).some(({ region }) => region.kind === 'branch' && usesOfResult.in(region.test)),
  );
}

/** Which errors of the requests arrive at a retry that has no error filter of its own. */
export function errorsReachingRetry(retry: CodeRange, requests: readonly Outgoing[]): RetriedErrors {
  const ranges = [retry, ...functionsInBetween(requests)];
  if (ranges.some(distinguishesErrors)) return FILTERED_IN_BETWEEN;
  // A client such as `fetch` resolves on a 4xx response. Unless the code makes that a failure, only network errors are retried.
  const resolvesOn4xx = requests.every(resolvesOnErrorStatus);
  return resolvesOn4xx && !ranges.some(raisesNewError) && !exitsOnlyWhenOk(retry) ? { kind: 'some' } : { kind: 'all' };
}

function functionsInBetween(requests: readonly Outgoing[]): readonly CodeRange[] {
  // `hops` lead to the remote call `ref`. The first call of that path is in the retry itself.
  return requests.flatMap(({ hops, ref }) => [...hops, ref].slice(1)).map(({ unit, call }) => ({ unit, function: call.function }));
}

export function resolvesOnErrorStatus({ callee: { operation } }: Outgoing): boolean {
  return operation.is === 'remote-call' && operation.failureIn !== undefined;
}

/** Whether the retry sees the HTTP client's own error or response, with no function in between that filters or replaces it. */
export function receivesHttpFailure(retry: CodeRange, request: Outgoing): boolean {
  const inBetween = [...request.hops, request.ref]
    .map(({ unit, call }) => ({ unit, function: call.function }))
    .filter((fn) => fn.unit !== retry.unit || fn.function !== retry.function);
  if (request.callee.library.category !== 'http') return false;
  return resolvesOnErrorStatus(request) ? inBetween.length === 0 : !inBetween.some((fn) => distinguishesErrors(fn) || raisesNewError(fn));
}

export function distinguishesErrors({ unit, function: id, span }: CodeRange): boolean {
  return distinguishesErrorKinds(unit, id, span);
}

/** Matches `throw new Error(…)` and `reject(new Error(…))`, but not the rethrow of a caught error. */
function raisesNewError(range: CodeRange): boolean {
  const { unit } = range;
  return functionsWithin(unit, range.function)
    .flatMap((id) => nodesIn(functionBody(unit, id)))
    .some((node) => {
      if (node.kind === 'throw') return isInRange(range, node.span) && unit.value(node.value)?.kind !== 'caught';
      if (node.kind !== 'call' || !isInRange(range, node.span)) return false;
      return isRejectCall(unit, node) && unit.callOf(argumentId(node, 0))?.construct === true;
    });
}

/** After `if (response.ok) return response;`, every other status is retried. */
function exitsOnlyWhenOk(range: CodeRange): boolean {
  return nodesIn(functionBody(range.unit, range.function))
    .filter((node) => node.kind === 'branch')
    .filter(({ span, test }) => isInRange(range, span) && testsOk(range.unit, test))
    .some((branch) => branch.else.length === 0 && branch.then.some(({ kind }) => kind === 'return' || kind === 'break'));
}

/** Matches `response.ok` and `response && response.ok`. */
function testsOk(unit: FileUnit, condition: ValueId): boolean {
  const value = unit.value(condition);
  const last = value?.kind === 'choice' && value.operator === '&&' ? unit.value(value.options.at(-1)) : value;
  return last?.kind === 'member' && last.property === 'ok';
}

export function isInRange(range: CodeRange, span: Span): boolean {
  return range.span === undefined || contains(range.span, span);
}

/** Decides whether a retry can react to the result of a request, and so to an error that the request resolves with. */
import { responses } from '../../../catalog/index.ts';
import { callsWithin, enclosing, enclosingTries, functionBody, type Block } from '../../../link/ir/index.ts';
import { projectCallees, type CallRef, type Program } from '../../../link/values/index.ts';
import type { Outgoing } from '../../../models/summaries/index.ts';
import { mayThrowAfter } from '../effects/failure-visibility.ts';
import type { CodeLayer } from './layer.ts';

/** Matches `pRetry(() => query)`, where the query resolves with `{ data, error }` even if the connection is lost. */
export function missesResolvedError(program: Program, outer: CodeLayer, request: Outgoing): boolean {
  const { operation, library } = request.callee;
  // `failureIn` lists the members of a result that reveal a failure; `error` comes first for `{ data, error }`.
  // An HTTP client with such a result uses it for 4xx and 5xx, and may still reject when the connection is lost.
  if (library.category === 'http' || operation.is !== 'remote-call' || operation.failureIn?.[0] !== responses.errorMember) return false;
  // `.throwOnError()` makes the query reject. It may be called in a later statement, or by a caller that completes the query.
  const mayReject = [...request.hops, request.ref]
    .flatMap((hop) => callsWithin(hop.unit, hop.call.function).map((one) => hop.unit.callName(one)))
    .some((name) => responses.rejectingOptions.includes(name));
  // A hand-written retry may repeat after a test such as `if (error)`. A loop or recursion with unknown paths is assumed to.
  const mayTestResult = outer.paths?.failurePaths.some(({ failure }) => failure?.by === 'test') ?? outer.retriedCalls.length > 0;
  return (
    !mayReject && !mayTestResult && !stepsOfAttempt(program, outer, request).some(([step, block]) => mayThrowAfter(program, step, block))
  );
}

/**
 * The calls that receive the request's result within an attempt: on its call path, and in the project helper that retries it.
 * Each comes with the block in which the attempt goes on.
 */
export function stepsOfAttempt(program: Program, outer: CodeLayer, { hops, ref }: Outgoing): readonly (readonly [CallRef, Block])[] {
  return [...callbackCallsOfHelper(program, outer), ...hops, ref].map((step) => {
    const { unit, call } = step;
    // What follows the `try` block of a retry runs only when the attempts have ended.
    const isRetried = outer.retriedCalls.includes(call) || enclosing(unit, call).some(({ region }) => region.kind === 'loop');
    return [step, (isRetried ? enclosingTries(unit, call).at(-1)?.block : undefined) ?? functionBody(unit, call.function)];
  });
}

function callbackCallsOfHelper(program: Program, { unit, call }: CodeLayer): readonly CallRef[] {
  return (call === undefined ? [] : projectCallees(program, { unit, call })).flatMap((helper) =>
    callsWithin(helper.unit, helper.function)
      .filter(({ callee }) => helper.unit.value(callee)?.kind === 'parameter')
      .map((one) => ({ unit: helper.unit, call: one })),
  );
}

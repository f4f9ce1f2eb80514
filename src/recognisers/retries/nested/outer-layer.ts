/** Decides what would be lost if the outer layer of a nest were removed. No rule asks: the answers are for programs that read the sites. */
import type { Program } from '../../../link/values/index.ts';
import { reachOfCall, reachOfFunction } from '../../../models/calls/index.ts';
import type { Outgoing } from '../../../models/summaries/index.ts';
import { layersBetween, requestsOfLayer } from './call-paths.ts';
import type { CodeLayer } from './layer.ts';
import { libraryLayer, libraryRetry } from './library-layer.ts';
import { mayThrowOnResult } from './resolved-errors.ts';
import { retriedByCode, retriedByLibrary } from './retried-statuses.ts';

/** A lost connection, and a server error. */
const TRANSIENT_FAILURES = [undefined, 500];

/** Whether the layer repeats no other remote call, no unresolved code, and no test of the response's content. */
export function repeatsOnlyRequest(program: Program, outer: CodeLayer, request: Outgoing): boolean {
  const { unit, retriedCalls, functions } = outer;
  const { operation } = request.callee;
  const reaches = [
    ...retriedCalls.map((call) => reachOfCall(program, { unit, call })),
    ...functions.map((fn) => reachOfFunction(program, fn)),
  ];
  // A call that resolves when it fails needs a `throw` to report even its own failure.
  const resolvesOnFailure = operation.is === 'remote-call' && operation.failureIn !== undefined;
  return (
    reaches.every(({ complete }) => complete) &&
    [...reaches.flatMap(({ calls }) => calls), ...requestsOfLayer(program, outer)].every(({ ref }) => ref.call === request.ref.call) &&
    (resolvesOnFailure || !mayThrowOnResult(program, outer, request))
  );
}

/** Matches a retry of any error around a client that retries only status 429. */
export function retriesMoreThanInnerLayers(program: Program, outer: CodeLayer, request: Outgoing): boolean {
  const { ref, callee } = request;
  const inner = (layersBetween(program, outer, request) ?? []).map((layer) => retriedByCode(program, layer));
  if (libraryLayer(program, ref, callee) !== undefined) inner.push(retriedByLibrary(libraryRetry(program, ref, callee)?.config.facts));
  return TRANSIENT_FAILURES.filter(retriedByCode(program, outer)).some((failure) => !inner.some((retries) => retries(failure)));
}

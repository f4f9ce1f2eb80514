/** Decides what would be lost if the outer layer of a nest were removed. No rule asks: the answers are for programs that read the sites. */
import { endsAfter, endsInReturnOrThrow, functionBody, isRegion, nodesIn, type Block } from '../../../link/ir/index.ts';
import type { CallRef, Program } from '../../../link/values/index.ts';
import { reachOfCall, reachOfFunction } from '../../../models/calls/index.ts';
import type { Outgoing } from '../../../models/summaries/index.ts';
import { isLog } from '../../errors/index.ts';
import { layersBetween, requestsOfLayer } from './call-paths.ts';
import type { CodeLayer } from './layer.ts';
import { libraryLayer, libraryRetry, possibleLibraryLayer } from './library-layer.ts';
import { stepsOfAttempt } from './resolved-errors.ts';
import { retriedByCode, retriedByLibrary } from './retried-statuses.ts';

/** A lost connection, and a server error. */
const TRANSIENT_FAILURES = [undefined, 500];

/** Whether the layer repeats no other remote call, no unresolved code, and nothing that may reject the result. */
export function repeatsOnlyRequest(program: Program, outer: CodeLayer, request: Outgoing): boolean {
  const { unit, retriedCalls, functions } = outer;
  const reaches = [
    ...retriedCalls.map((call) => reachOfCall(program, { unit, call })),
    ...functions.map((fn) => reachOfFunction(program, fn)),
  ];
  const inner = layersBetween(program, outer, request) ?? [];
  const hops = [...request.hops, ...inner.flatMap((layer) => (layer.call === undefined ? [] : { unit: layer.unit, call: layer.call }))];
  const steps = [outer, ...inner].flatMap((layer) => stepsOfAttempt(program, layer, { ...request, hops }));
  const remote = reaches.flatMap(({ calls }) => calls);
  return (
    reaches.every(({ complete }) => complete) &&
    [...remote, ...requestsOfLayer(program, outer)].every(({ ref }) => ref.call === request.ref.call) &&
    outer.paths?.failurePaths.some(({ failure }) => failure?.by === 'test') !== true &&
    steps.every(([step, block]) => endsAttempt(program, step, block))
  );
}

/** Whether it is the block's only remote step, and only logs follow until it returns. Any other call may reject the result, as `JSON.parse` does. */
function endsAttempt(program: Program, { unit, call }: CallRef, block: Block): boolean {
  if (block !== functionBody(unit, call.function) && !endsInReturnOrThrow(block)) return false;
  return nodesIn(block).every((node) => {
    if (node === call) return true;
    if (node.kind !== 'call') return !isRegion(node) || !endsAfter(node, call);
    return endsAfter(node, call) ? isLog(program, unit, node) : reachOfCall(program, { unit, call: node }).calls.length === 0;
  });
}

/** Matches a retry of any error around a client that retries only status 429. */
export function retriesMoreThanInnerLayers(program: Program, outer: CodeLayer, request: Outgoing): boolean {
  const { ref, callee } = request;
  const inner = layersBetween(program, outer, request)?.map((layer) => retriedByCode(program, layer));
  if (inner === undefined) return false;
  const ofLibrary = libraryLayer(program, ref, callee) ?? possibleLibraryLayer(program, ref, callee);
  if (ofLibrary !== undefined) inner.push(retriedByLibrary(libraryRetry(program, ref, callee)?.config.facts));
  return TRANSIENT_FAILURES.filter(retriedByCode(program, outer)).some((failure) => !inner.some((retries) => retries(failure)));
}

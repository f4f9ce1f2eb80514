/** Finds the project's retry that repeats a remote call after it throws, by searching outwards from that call. */
import { callersOf } from '../../../link/callgraph/index.ts';
import { search } from '../../../link/dataflow/index.ts';
import { functionAndParents } from '../../../link/ir/index.ts';
import type { Location } from '../../../link/program-facts.ts';
import { defineQuery, limits } from '../../../link/query/index.ts';
import type { CallRef, OperationCallee, Program } from '../../../link/values/index.ts';
import { errorsRetried } from '../policy/retried-errors.ts';
import { layersAround } from './enclosing-layers.ts';
import type { CodeLayer } from './layer.ts';

/** A request with a frame is followed only to the caller that made it, since the others may send a read. */
export function retryAround(program: Program, request: CallRef, callee: OperationCallee): Location | undefined {
  const { callUnit: unit, call } = request.frame ?? {};
  const { layers, propagatesFailure } = layersAround(program, request);
  const outer = unit && call && propagatesFailure ? layersOutwards(program, { unit, call }) : [];
  return (request.frame === undefined ? layersOutwards(program, request) : [...layers, ...outer])
    .values()
    .filter((layer) => layer.retriesFailureOf?.(callee) !== false && retriesErrors(program, layer))
    .map((layer) => layer.describe()?.location)
    .find((location) => location !== undefined);
}

/** The layers that an error of the call can reach, the nearest first. */
const layersOutwards = defineQuery(
  (program: Program, start: CallRef): readonly CodeLayer[] => {
    const found: CodeLayer[] = [];
    search([start], {
      order: 'breadth-first',
      maxNodes: limits.deadlines.retryingCallers,
      key: ({ call }) => call,
      next: ({ unit, call }): readonly CallRef[] => {
        const { layers, propagatesFailure } = layersAround(program, { unit, call });
        found.push(...layers);
        const functions = propagatesFailure ? functionAndParents(unit, call.function) : [];
        // Nothing calls a callback by name, so the function around it counts.
        const callers = functions.values().map(({ id }) => callersOf(program, { unit, function: id }));
        return callers.find((some) => some.length > 0) ?? [];
      },
    });
    return found;
  },
  { initial: [], key: (_program, { call }) => call },
);

/** A loop that tests only `response.status`, or retries only refused requests, lets a timeout through. */
function retriesErrors(program: Program, { paths }: CodeLayer): boolean {
  if (paths === undefined) return true;
  const afterError = paths.failurePaths.filter(({ failure }) => failure?.by !== 'test');
  return afterError.length > 0 && errorsRetried(program, paths.unit, afterError, paths.frame) !== 'nothing-done';
}

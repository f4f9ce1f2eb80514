/**
 * Recognises connections that are configured for a queue worker, by a marker option such as `maxRetriesPerRequest: null`. A command
 * timeout would interrupt the worker's blocking reads.
 */
import type { Operation } from '../../../catalog/schema.ts';
import { callersOf, factsOf, functionOf, someCaller, type CallEdge, type FunctionRef } from '../../../link/callgraph/index.ts';
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { argumentIds, CONTENTS, EXPRESSION } from '../../../link/ir/index.ts';
import { constructionsOf, creationOptions, meetsCatalogCondition, optionAt, possibleValuesOf } from '../../../link/values/index.ts';
import type { CallRef, Program } from '../../../link/values/index.ts';

interface Connection {
  readonly creation: CallRef;
  readonly operation: Operation;
}

/** Whether the construction itself sets the option that marks a worker connection. */
export function hasWorkerOptions(program: Program, { creation, operation }: Connection): boolean {
  const marker = operation.is === 'client' ? operation.blockingWhere : undefined;
  return marker !== undefined && meetsCatalogCondition(program, creation, operation, marker);
}

/** Whether the option that marks a worker connection is set by the construction, or by any caller of the factory around it. */
export function isCreatedForWorkers(program: Program, connection: Connection): boolean {
  if (hasWorkerOptions(program, connection)) return true;
  const { creation, operation } = connection;
  const marker = operation.is === 'client' ? operation.blockingWhere : undefined;
  if (marker === undefined || !mayServeBlockingCalls(program, creation, operation)) return false;

  const setsMarker = (edge: CallEdge): boolean => {
    const frame = program.frame(edge.target, edge);
    // The marker may reach the construction, or appear only in the caller's own arguments.
    return (
      meetsCatalogCondition(program, { ...creation, frame }, operation, marker) || meetsCatalogCondition(program, edge, operation, marker)
    );
  };
  return (
    someCaller(program, functionOf(creation), {
      edges: (fn) => [...callersOf(program, fn), ...constructorEdges(program, fn)],
      matches: setsMarker,
      barrier: (edge) => !forwardsParameter(edge),
    }) !== 'no'
  );
}

/** Whether the option that marks a worker connection may be set, because its value comes from callers or settings. */
export function mayServeBlockingCalls(program: Program, ref: CallRef, operation: Operation): boolean {
  const marker = operation.is === 'client' ? operation.blockingWhere : undefined;
  if (marker === undefined || !('option' in marker)) return false;
  const values = possibleValuesOf(optionAt(program, creationOptions(program, ref), marker.option));
  return values.some(({ is }) => is !== 'undefined' && is !== 'constant');
}

function constructorEdges(program: Program, fn: FunctionRef): readonly CallEdge[] {
  const facts = factsOf(fn);
  if (facts?.kind !== 'constructor' || facts.class === undefined) return [];
  const target = { ...fn, is: 'function' } as const;
  return constructionsOf(program, fn.unit, facts.class).map((ref) => ({ ...ref, label: 'resolved', target }));
}

function forwardsParameter({ unit, call }: CallRef): boolean {
  return flowsFrom(unit, argumentIds(call), {
    edges: [...EXPRESSION, ...CONTENTS, 'rest'],
    matches: ({ kind }) => kind === 'parameter',
  }).found;
}

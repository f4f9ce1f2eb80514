/** Decides whether the known calls on a client may be only some of its calls. */
import { forwardSlice } from '../../../link/dataflow/index.ts';
import type { Deadline } from '../../../link/program-facts.ts';
import type { Program } from '../../../link/values/index.ts';
import { untracedRequests, type ClientUse } from '../clients/uses.ts';
import type { Client } from '../model/client.ts';
import { isExportedOrStored } from './unused-clients.ts';

export const partlyTraced: Deadline = {
  kind: 'unknown',
  reason: 'its known calls have timeouts, but it may have others that were not traced',
  hasUntracedCalls: true,
};

/** The client is handed on, and either no use is known beyond its set-up, or its package has an untimed call on an unknown client of its kind. */
export function mayHaveUntracedCalls(program: Program, { creation: { unit, call }, value }: Client, uses: readonly ClientUse[]): boolean {
  const { ids, ends } = forwardSlice(program, unit, call.result, { edges: ['same', 'property', 'element'] });
  const outlivesSetUp = ends.some(({ as }) => as === 'return') || [...ids].some((id) => isExportedOrStored(unit, id));
  if (!outlivesSetUp && !ends.some(({ as }) => as === 'argument')) return false;
  const isOnlySetUp = uses.every(({ ref }) => ref.unit === unit && ref.call.function === call.function && !ref.call.construct);
  if (outlivesSetUp && isOnlySetUp) return true;
  const home = program.binder.packageOf(unit.path);
  return untracedRequests(program, unit).some(
    ({ on, unit: { path } }) => on.library === value.library && on.kind === value.kind && program.binder.packageOf(path) === home,
  );
}

/** Recognises connections that the code holds itself. A query that timed out keeps such a connection busy until it is discarded. */
import type { DeadlineFacts } from '../../../catalog/schema.ts';
import { unitsInScope } from '../../../link/callgraph/index.ts';
import { methodCalls, type CallEvent, type FileUnit } from '../../../link/ir/index.ts';
import { defineQuery, programOrFile } from '../../../link/query/index.ts';
import { libraryCalleeOf, possibleValuesOf, type CallRef, type Program } from '../../../link/values/index.ts';

/** `pool.getConnection()`, `createConnection(…)`. */
export function returnsSingleConnection(program: Program, ref: CallRef): boolean {
  const callee = libraryCalleeOf(program, ref);
  return callee?.library.kinds[callee.operation.returns ?? '']?.pooled === 'never';
}

/** Whether the call borrows a connection that the code can discard. The wait for it then ends, since no stalled query keeps one. */
export function borrowsDiscardedConnection(program: Program, facts: DeadlineFacts | undefined, ref: CallRef): boolean {
  const method = facts?.onHeldConnection?.discardedBy;
  return method !== undefined && returnsSingleConnection(program, ref) && creationsOfReceivers(program, ref.unit, method).has(ref.call);
}

/** Whether the code borrows a connection from the pool that `ref` creates. */
export function lendsConnections(program: Program, ref: CallRef, method: string): boolean {
  return !returnsSingleConnection(program, ref) && creationsOfReceivers(program, ref.unit, method).has(ref.call);
}

/** The calls that create the library values on which a method of this name is called. */
const creationsOfReceivers = defineQuery(
  (program: Program, from: FileUnit, method: string): ReadonlySet<CallEvent> =>
    new Set(
      unitsInScope(program, from)
        .flatMap((unit) => methodCalls(unit, method).flatMap(({ object }) => possibleValuesOf(program.evaluate({ unit, id: object }))))
        .flatMap((value) => (value.is === 'library' && value.creation !== undefined ? [value.creation.call] : [])),
    ),
  { initial: new Set(), key: programOrFile, variant: (_program, _from, method) => method },
);

/** Distinguishes the callees that matter for deadlines: operations of a catalogued library, and functions of the project. */
import type { DeadlineFacts, LibraryFacts, Operation, RemoteCallOperation } from '../../../catalog/schema.ts';
import type { Callee, OperationCallee } from '../../../link/values/index.ts';

export type FunctionCallee = Extract<Callee, { is: 'function' }>;

/** A library operation that sends a request: `fetch`, `pool.query`. */
export type RemoteCallee = OperationCallee & { readonly operation: RemoteCallOperation };

export function isRemote(callee: Callee): callee is RemoteCallee {
  return callee.is === 'operation' && callee.operation.is === 'remote-call';
}

/** The catalog's timeout options, default and advice for an operation. */
export function deadlineFacts(library: LibraryFacts, operation: Operation): DeadlineFacts | undefined {
  const name = 'deadline' in operation ? operation.deadline : undefined;
  return name === undefined ? undefined : library.deadlines?.[name];
}

/** Finds the clients of a request that takes its client as an argument: `getPeers({ lnd })`. */
import type { LibraryFacts } from '../../../catalog/schema.ts';
import { callersOf, functionOf, operationsIn, unitsInScope } from '../../../link/callgraph/index.ts';
import type { FileUnit, ValueId } from '../../../link/ir/index.ts';
import { defineQuery, programOrFile } from '../../../link/query/index.ts';
import { absent, argument, optionAt, possibleValuesOf, type CallRef, type Program } from '../../../link/values/index.ts';
import type { RemoteCallee } from '../model/callees.ts';
import { clientCreatedAt, clientOf, type Client } from '../model/client.ts';

/** The clients that a request may use. If a client argument stays unresolved even at the direct callers, all clients of the library. */
export function clientsOfRequest(
  program: Program,
  ref: CallRef,
  { operation: { clientAt }, library, on }: RemoteCallee,
): readonly Client[] {
  if (clientAt === undefined) {
    const client = clientOf(program, on);
    return client === undefined ? [] : [client];
  }
  const resolve = (calls: readonly CallRef[]): readonly Client[] | undefined => {
    const clients = calls
      .flatMap((call) => possibleValuesOf(optionAt(program, argument(program, call, clientAt.argument) ?? absent, clientAt.option)))
      .map((value) => (value.is === 'library' ? clientOf(program, value) : undefined));
    if (clients.length === 0 || !clients.every((client) => client !== undefined)) return undefined;
    return [...new Map(clients.map((client) => [client.creation.call, client])).values()];
  };
  const fn = functionOf(ref);
  return (
    resolve([ref]) ??
    resolve(callersOf(program, fn).map((caller) => ({ ...ref, frame: program.frame(fn, caller) }))) ??
    clientsOfLibrary(program, ref.unit, library)
  );
}

const clientsOfLibrary = defineQuery(
  (program: Program, from: FileUnit, library: LibraryFacts): readonly Client[] =>
    unitsInScope(program, from).flatMap((unit) =>
      operationsIn(program, unit, 'client')
        .filter(({ callee }) => callee.library === library)
        .flatMap(({ call, callee }) => clientCreatedAt({ unit, call }, callee) ?? []),
    ),
  { key: programOrFile, variant: (_program, _from, { id }) => id },
);

/** If the value `id` is a parameter with a library type, returns the call once for each caller, with that caller's arguments. */
export function inEachCallerFrame(program: Program, ref: CallRef, id: ValueId | undefined): readonly CallRef[] {
  const { unit } = ref;
  const value = unit.value(id);
  // Requests on an untyped parameter may be missed, and a local use would then seem to be the only use.
  if (id === undefined || value?.kind !== 'parameter' || program.evaluate({ unit, id }).is !== 'library') return [];
  const fn = { is: 'function', unit, function: value.function } as const;
  return callersOf(program, fn).flatMap((caller) => {
    const frame = program.frame(fn, caller);
    return frame === undefined ? [] : [{ ...ref, frame }];
  });
}

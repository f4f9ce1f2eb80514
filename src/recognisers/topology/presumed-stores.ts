/** Calls of stores and SDKs that the rules accept although their client is not resolved in full. */
import type { FoundCall } from '../../link/callgraph/index.ts';
import type { FileUnit } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { calleeOf, libraryCalleeOf, type Program } from '../../link/values/index.ts';
import { injectedClientCall, isGenericClient, passedByCallers } from '../../models/summaries/index.ts';

/** On `cached ?? new Client()`, or on a client that a context holds and that is known by its name or methods. */
export const presumedStoreCalls = defineQuery((program: Program, unit: FileUnit): readonly FoundCall<'remote-call'>[] =>
  unit.facts.calls.flatMap((call) => {
    const ref = { unit, call };
    const only = calleeOf(program, ref);
    if (only.is === 'operation' || only.is === 'function') return [];
    const resolved = libraryCalleeOf(program, ref) ?? passedByCallers(program, ref, only);
    const callee = resolved ?? injectedClientCall(program, ref, only)?.callee;
    if (callee?.operation.is !== 'remote-call') return [];
    const { library, operation } = callee;
    const isInstalled =
      !isGenericClient(library) && library.packages.some((name) => program.binder.packageVersion(unit.path, name) !== undefined);
    const isStore = library.category === 'database' || library.category === 'cache';
    return (isStore ? isInstalled : resolved !== undefined && library.category !== 'http')
      ? [{ call, callee: { ...callee, operation } }]
      : [];
  }),
);

/** Concurrent queries, each of which takes a connection from the pool. */
import { BATCH_LOADER, CONFIGURATION_TABLE, CONNECTION_PARAMETER, TRANSACTION_OR_COMMIT } from '../../link/heuristics/index.ts';
import type { CallEvent, FileUnit } from '../../link/ir/index.ts';
import { calleeText } from '../../link/values/index.ts';
import type { Outgoing } from '../../models/summaries/index.ts';

/** Whether a list is named like configuration data, which is small: `environments`, `enabledPlugins`. */
export function isConfigurationList(name: string): boolean {
  return CONFIGURATION_TABLE.test(name.replace(/([a-z])([A-Z])/g, '$1.$2'));
}

export function takesConnection({ callee, hops, ref }: Outgoing): boolean {
  const path = [...hops, ref];
  return callee.library.category === 'database' && !path.some(({ unit, call }) => BATCH_LOADER.test(calleeText(unit, call)));
}

/** Whether the call seems to run in a transaction or on a given connection. Queries that share a connection run sequentially. */
export function hasOneConnection(unit: FileUnit, call: CallEvent): boolean {
  for (let at = unit.function(call.function); at !== undefined && at.kind !== 'module'; at = unit.function(at.parent)) {
    const host = unit.passedTo(at.id)?.call;
    const opens = [
      ...(host === undefined ? [] : [host]),
      ...unit.callsIn(at.id),
      ...at.decorators.flatMap((one) => unit.callOf(one) ?? []),
    ].some((one) => TRANSACTION_OR_COMMIT.test(unit.callName(one)));
    if (opens || at.parameters.some(({ name }) => CONNECTION_PARAMETER.test(name ?? ''))) return true;
  }
  return false;
}

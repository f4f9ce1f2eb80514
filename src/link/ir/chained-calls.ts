/** Follows a builder such as `request.get(url).timeout(ms).retry(2)` forwards from its first call. */
import type { CallEvent, ValueId } from '../../extract/file-facts.ts';
import { defineLocalQuery } from '../query/query.ts';
import { append } from './group-by.ts';
import type { FileUnit } from './unit.ts';

/** The method calls on the call's result and on their results, also through variables. */
export function chainedCalls(unit: FileUnit, call: CallEvent): readonly CallEvent[] {
  const methods = methodsByReceiver(unit);
  const chain = new Set(methods.get(call.result));
  for (const link of chain) {
    for (const next of methods.get(link.result) ?? []) if (next.id > link.id) chain.add(next);
  }
  return [...chain].sort((a, b) => a.id - b.id);
}

/** A call on a variable is also listed under each value that the variable is given. */
const methodsByReceiver = defineLocalQuery(({ facts }: FileUnit): ReadonlyMap<ValueId, readonly CallEvent[]> => {
  const methods = new Map<ValueId, CallEvent[]>();
  for (const call of facts.calls) {
    const callee = facts.values[call.callee];
    if (callee?.kind !== 'member') continue;
    append(methods, callee.object, call);
    const receiver = facts.values[callee.object];
    if (receiver?.kind !== 'variable' && receiver?.kind !== 'merge') continue;
    for (const { value } of facts.bindings[receiver.binding]?.writes ?? []) append(methods, value, call);
  }
  return methods;
});

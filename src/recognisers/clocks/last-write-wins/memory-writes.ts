/** Whether a comparison of two write times decides if a message replaces state that the process keeps in memory. */
import { KEY_SET } from '../../../link/heuristics/index.ts';
import { argumentId, contains, literalMembers, type Node, type ValueId } from '../../../link/ir/index.ts';
import { owningFunctionAt } from '../code/scopes.ts';
import { isSameExpression, valueKind } from '../code/values.ts';
import { payloadContains, payloadOf } from '../effects/payloads.ts';
import { comesFromPeer, containersOf, controlsOtherEffects, isConflictResolver, isSubscriber } from './conflict.ts';
import type { Conflict, Evidence } from './conflict.ts';

/** Matches `if (msg.ts <= lastSeen) return; lastSeen = msg.ts; apply(msg);`. The state may be a variable, a field or a map entry. */
export function guardsMemoryWrite(conflict: Conflict): Evidence {
  if (!conflict.controlled.some((node) => updatesStoredSide(conflict, node) && acceptsIncomingData(conflict, node))) return 'none';
  if (isConflictResolver(conflict.unit, conflict.comparison.function)) return 'certain';
  if (!stateOutlivesCall(conflict)) return 'none';
  return comesFromPeer(conflict) && !isPollingCursor(conflict) ? 'certain' : 'possible';
}

/** Matches `Object.assign(state, …)`, `byId.set(…)`, `state.ts = …` and `lastSeen = …`, where the stored time was read from that target. */
function updatesStoredSide({ unit, stored }: Conflict, node: Node): boolean {
  if (node.kind !== 'call' && node.kind !== 'write') return false;
  const containers = containersOf(unit, stored);
  const isContainer = (id: ValueId | undefined): boolean => containers.some((container) => isSameExpression(unit, container, id));
  if (node.kind === 'call') {
    const name = unit.callName(node);
    return name === 'assign' ? isContainer(argumentId(node, 0)) : KEY_SET.test(name) && isContainer(unit.receiverId(node));
  }
  const { target } = node;
  if (target.kind === 'member') return isContainer(target.object);
  return containers.some((id) => {
    const value = unit.value(id);
    return (value?.kind === 'variable' || value?.kind === 'merge') && value.binding === target.binding;
  });
}

/** Whether the update stores the whole incoming record, or stores its time while other data is stored or applied too. */
function acceptsIncomingData(conflict: Conflict, update: Node): boolean {
  const { unit, incoming } = conflict;
  const newValue = payloadOf(update).at(-1);
  if (newValue === undefined) return false;
  if (payloadContains(unit, [newValue], incoming.record)) return true;
  if (!payloadContains(unit, [newValue], incoming.base)) return false;
  return literalMembers(unit, newValue).length > 1 || controlsOtherEffects(conflict, update);
}

/** Whether the stored time lives outside the handler. A local variable only finds the newest element of one list. */
function stateOutlivesCall({ unit, stored, comparison }: Conflict): boolean {
  const handler = isSubscriber(unit, comparison.function) ? unit.function(comparison.function) : owningFunctionAt(unit, comparison.span);
  return (
    handler !== undefined &&
    containersOf(unit, stored).some((id) => {
      const container = unit.value(id);
      if (container === undefined || container.kind === 'constant') return false;
      if (container.kind === 'this' || container.kind === 'import') return true;
      // The caller keeps an object that it passes, but a time that it passes is a copy.
      if (container.kind === 'parameter' && container.function === handler.id) return id !== stored.base;
      // Further along the access path, a capitalised global is a built-in such as `Object`.
      if (container.kind === 'global') return id === stored.base || id === stored.record || /^[a-z]/.test(container.name);
      const declaredIn = container.kind === 'variable' ? unit.function(unit.binding(container.binding)?.function)?.span : container.span;
      return declaredIn !== undefined && !contains(handler.span, declaredIn);
    })
  );
}

/** Matches `for (const item of await poll()) if (item.ts > this.lastSeen) …`. It skips known items, whose times may share one clock. */
function isPollingCursor({ unit, incoming, stored, comparison }: Conflict): boolean {
  const isSingleSlot =
    stored.record === undefined ? valueKind(unit, stored.base) === 'variable' : valueKind(unit, stored.record) === 'this';
  if (!isSingleSlot) return false;
  return (
    unit.callName(unit.passedTo(comparison.function)?.call) === 'forEach' ||
    containersOf(unit, incoming).some((id) => ['awaited', 'element'].includes(valueKind(unit, id) ?? ''))
  );
}

/**
 * Which calls does a method decorator make before it runs the original method? One of them may acquire a lock.
 *
 *     const original = descriptor.value;
 *     descriptor.value = async function (...args) { await acquire(key); … await original.apply(this, args); … };
 */
import { callsIncludingCallbacks, callsNamed, contains, functionsWithin, startsAfter } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionFacts } from '../../../link/ir/index.ts';
import { defineLocalQuery } from '../../../link/query/index.ts';
import type { FunctionValue } from '../../../link/values/index.ts';

/** A method decorator receives `(target, name, descriptor)`. */
const DESCRIPTOR_POSITION = 2;

export function callsBeforeDecoratedMethod({ unit, function: id }: FunctionValue): readonly CallEvent[] {
  const decorator = unit.function(id);
  return decorator === undefined || !unit.index.childrenOf.has(id) ? [] : callsBeforeOriginal(decorator, unit);
}

const callsBeforeOriginal = defineLocalQuery((decorator: FunctionFacts, unit: FileUnit): readonly CallEvent[] => {
  const original = callsNamed(unit, ['apply', 'call']).find(
    (call) => contains(decorator.span, call.span) && isOnDescriptorValue(unit, call),
  );
  if (original === undefined) return [];
  const replacement = functionsWithin(unit, decorator.id).find(
    (id) => id !== decorator.id && callsIncludingCallbacks(unit, id).includes(original),
  );
  return replacement === undefined ? [] : callsIncludingCallbacks(unit, replacement).filter((call) => startsAfter(original, call));
});

function isOnDescriptorValue(unit: FileUnit, call: CallEvent): boolean {
  const method = unit.receiver(call);
  const descriptor = method?.kind === 'member' && method.property === 'value' ? unit.value(method.object) : undefined;
  return descriptor?.kind === 'parameter' && descriptor.index === DESCRIPTOR_POSITION;
}

/** Replaces the entry point of a listener's base class with those of its subclasses. */
import type { EntryReach, Location, Topology } from '../link/index.ts';
import { isSameSpan } from './line.ts';
import type { ConsumerModel } from './model.ts';

export function withListeners(
  entries: readonly EntryReach[],
  consumers: readonly ConsumerModel[],
  files: readonly string[],
  topology: Topology,
): readonly EntryReach[] {
  const listeners = files.flatMap((path) => topology.listenersIn(path));
  if (listeners.length === 0) return entries;
  const isReplaced = (entry: EntryReach): boolean => {
    const places = [
      entry.location,
      ...consumers.flatMap((consumer) => (consumer.entry === entry ? [consumer.location ?? entry.location, ...consumer.through] : [])),
    ];
    const subclasses = listeners.filter(({ registeredAt }) => registeredAt && places.some((place) => isWithin(place, registeredAt)));
    if (subclasses.length === 0 || subclasses.some((subclass) => isListedAs(subclass, entry))) return false;
    // The base class may be used directly too.
    return [...entry.reaches].every((call) => !files.includes(call.origin.path) || subclasses.some(({ reaches }) => reaches.has(call)));
  };
  const kept = entries.filter((entry) => !isReplaced(entry));
  return [...kept, ...listeners.filter((listener) => !kept.some((entry) => isListedAs(listener, entry)))];
}

/** `new OrderListener().listen()` is a consumer, whose entry point is a method of the subclass. */
function isListedAs({ location, handlerName }: EntryReach, entry: EntryReach): boolean {
  const isItsMethod = location.path === entry.location.path && entry.handlerName?.startsWith(`${handlerName ?? ''}.`) === true;
  return isSameSpan(location, entry.location) || (isItsMethod && entry.by === 'message');
}

function isWithin({ path, start }: Location, outer: Location): boolean {
  return path === outer.path && outer.start.offset <= start.offset && start.offset < outer.end.offset;
}

/** A rule has no site at `new Queue(name, { connection })` while it cannot tell what is passed: it could be another client. */
import type { ValueId } from '../extract/file-facts.ts';
import { spansAround } from '../extract/index.ts';
import { createBinder, type Location } from '../link/index.ts';
import type { World } from './world.ts';

/** For a call in an earlier world: the files of today for the missing modules from which it imports an argument, or an option in one. */
export function restoredOptions(earlier: World, today: Parameters<typeof createBinder>[0]): (call: Location) => readonly string[] {
  const binder = createBinder(today);
  return (call) =>
    missingOptions(call, earlier).flatMap((specifier) => {
      const resolution = binder.resolve(call.path, specifier);
      return resolution.kind === 'file' ? resolution.path : [];
    });
}

function missingOptions({ path, start, end }: Location, { sources, binder }: World): readonly string[] {
  const facts = sources.file(path)?.facts;
  if (facts === undefined) return [];
  const call = spansAround(facts.calls, start.offset).find(({ span }) => span[0] === start.offset && span[1] === end.offset);
  const partsOf = (id: ValueId): readonly ValueId[] => {
    const value = facts.values[id];
    return value?.kind === 'object' ? value.members.flatMap((member) => ('value' in member ? member.value : [])) : [id];
  };
  const missingFor = (id: ValueId): readonly string[] => {
    const value = facts.values[id];
    if (value?.kind !== 'import') return [];
    const resolution = binder.resolve(path, value.specifier);
    return resolution.kind === 'unresolved' && resolution.internal ? [value.specifier] : [];
  };
  return call?.arguments.flatMap(({ value }) => partsOf(value).flatMap(missingFor)) ?? [];
}

/** A rule has no site at `new Queue(name, { connection })` while it cannot tell what is passed: it could be another client. */
import type { ValueId } from '../extract/file-facts.ts';
import { spansAround } from '../extract/index.ts';
import type { Location } from '../link/index.ts';
import type { World } from './world.ts';

/** Whether an argument of the call at this location, or an option in one, is imported from a module of the project that is missing. */
export function hasMissingOptions({ path, start, end }: Location, { sources, binder }: World): boolean {
  const facts = sources.file(path)?.facts;
  if (facts === undefined) return false;
  const call = spansAround(facts.calls, start.offset).find(({ span }) => span[0] === start.offset && span[1] === end.offset);
  const partsOf = (id: ValueId): readonly ValueId[] => {
    const value = facts.values[id];
    return value?.kind === 'object' ? value.members.flatMap((member) => ('value' in member ? member.value : [])) : [id];
  };
  const isMissing = (id: ValueId): boolean => {
    const value = facts.values[id];
    const resolution = value?.kind === 'import' ? binder.resolve(path, value.specifier) : undefined;
    return resolution?.kind === 'unresolved' && resolution.internal;
  };
  return call?.arguments.some(({ value }) => partsOf(value).some(isMissing)) === true;
}

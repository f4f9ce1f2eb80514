/** Clients that one file puts on the global object and others use: `globalThis.db = new Pool()`. Only a closed world knows them. */
import { isTestOrMockPath } from '../heuristics/unresolved-clients.ts';
import type { FileUnit } from '../ir/unit.ts';
import { defineQuery } from '../query/query.ts';
import { choose, possibleValuesOf, recursive, type Abstract, type Ref } from './abstract.ts';
import { filesMentioning, unitsOf } from './mentions.ts';
import type { Program } from './program.ts';
import { isStandardGlobal } from './standard-globals.ts';
import { isNullish } from './telling.ts';

/** Replaces a global by the clients that the same package assigns to it. Any other value is returned as it is. */
export function withAssignedGlobal(program: Program, unit: FileUnit, value: Abstract): Abstract {
  if (value.is !== 'global' || value.path.length > 0 || isStandardGlobal(value.name)) return value;
  const writes = globalWrites(program, filesMentioning(program, value.name)).get(value.name);
  // The assigning file also tests whether the global is set yet, and that must stay undecided.
  if (writes === undefined || writes.some((write) => write.unit === unit)) return value;
  const { binder } = program;
  const own = writes.filter((write) => binder.packageOf(write.unit.path) === binder.packageOf(unit.path));
  const assigned = own.flatMap((write) => possibleValuesOf(program.evaluate(write))).filter((one) => one !== recursive && !isNullish(one));
  return assigned.length > 0 && assigned.every(({ is }) => is === 'library' || is === 'instance') ? choose(assigned) : value;
}

const globalWrites = defineQuery((program: Program, files: readonly string[]): ReadonlyMap<string, readonly Ref[]> => {
  const found = new Map<string, readonly Ref[]>();
  for (const unit of unitsOf(
    program,
    files.filter((path) => !isTestOrMockPath(path)),
  )) {
    for (const [id, writes] of unit.index.memberWrites) {
      const object = unit.facts.values[id];
      if (object?.kind !== 'global' || (object.name !== 'globalThis' && object.name !== 'global')) continue;
      for (const {
        property: name,
        event: { value },
      } of writes) {
        if (typeof name === 'string' && value !== undefined) found.set(name, [...(found.get(name) ?? []), { unit, id: value }]);
      }
    }
  }
  return found;
});

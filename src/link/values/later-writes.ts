/** Finds the code that may write a member after its owner is initialised. */
import type { FileUnit } from '../ir/unit.ts';
import { defineIndex } from '../query/kept-index.ts';
import { defineLocalQuery } from '../query/query.ts';
import { possibleValuesOf, type Abstract, type Ref } from './abstract.ts';
import { lineage } from './inheritance.ts';
import { filesMentioning, unitsOf } from './mentions.ts';
import type { Program } from './program.ts';

/** Whether any code assigns the member after its owner is initialised. */
export function isReassigned(program: Program, reader: FileUnit, owner: Abstract, name: string): boolean {
  if (owner.is !== 'object' && owner.is !== 'instance' && owner.is !== 'class') return false;
  const home = 'ref' in owner ? owner.ref.unit : owner.unit;
  const assignsIn = (unit: FileUnit): boolean =>
    (assignmentsIn(unit).get(name) ?? []).some(
      ({ object, isTopLevel }) =>
        !(isTopLevel && unit === home && owner.is === 'object') &&
        possibleValuesOf(program.evaluate(object)).some((target) => mayBeSame(program, owner, target)),
    );
  return assignsIn(reader) || assignsIn(home) || unitsAssigning(program, name).some(assignsIn);
}

const unitsAssigning = defineIndex((program: Program, name: string): readonly FileUnit[] =>
  unitsOf(program, filesMentioning(program, name)).filter((unit) => assignmentsIn(unit).has(name)),
);

interface Assignment {
  readonly object: Ref;
  readonly isTopLevel: boolean;
}

/** A file's property assignments by property name, excluding a constructor's assignments to `this`. */
const assignmentsIn = defineLocalQuery((unit: FileUnit): ReadonlyMap<string, readonly Assignment[]> => {
  const byName = new Map<string, Assignment[]>();
  for (const [id, writes] of unit.index.memberWrites) {
    for (const { property, function: writer } of writes) {
      const kind = unit.function(writer)?.kind;
      if (typeof property !== 'string' || (kind === 'constructor' && unit.value(id)?.kind === 'this')) continue;
      const assignments = byName.get(property) ?? [];
      assignments.push({ object: { unit, id }, isTopLevel: kind === 'module' });
      byName.set(property, assignments);
    }
  }
  return byName;
});

function mayBeSame(program: Program, a: Abstract, b: Abstract): boolean {
  if (a.is === 'object' && b.is === 'object') return a.ref.unit === b.ref.unit && a.ref.id === b.ref.id;
  if (a.is === 'class' && b.is === 'class') return a.unit === b.unit && a.class === b.class;
  if (a.is !== 'instance' || b.is !== 'instance') return false;
  const classes = new Set([...lineage(program, a)].map(([, facts]) => facts));
  return [...lineage(program, b)].some(([, facts]) => classes.has(facts));
}

/** Finds a client that no call creates: an injected `class PrismaService extends PrismaClient {}` without a constructor. */
import type { LibraryFacts } from '../../catalog/schema.ts';
import { allUnits, unitsMentioning } from '../../link/callgraph/index.ts';
import type { ClassFacts, FileUnit } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { classAt, invocationOperations, possibleValuesOf, type CallRef, type Program } from '../../link/values/index.ts';
import { boundAround, deadlineFacts } from '../deadlines/index.ts';
import { clientsOfLibrary } from './deadline-sites.ts';

/** Whether the program has only such clients of the library, and nothing but the connection URL can give the call a timeout. */
export function isLeftToUrl(program: Program, { unit, call }: CallRef, library: LibraryFacts): boolean {
  const isNeverCreated = hasInheritedClients(program, library) && clientsOfLibrary(program, unit, library).length === 0;
  return isNeverCreated && boundAround(program, unit, call) === undefined;
}

const hasInheritedClients = defineQuery(
  (program: Program, library: LibraryFacts): boolean => {
    const kinds = Object.keys(library.kinds).filter((kind) => readsOnlyUrl(library, kind));
    if (kinds.length === 0) return false;
    const subclasses = allUnits(program).flatMap((unit) =>
      unit.facts.classes.flatMap((facts) => {
        const parent = facts.extends === undefined ? undefined : classAt(program, unit, facts.extends);
        return parent?.is === 'library' && parent.library === library && kinds.includes(parent.kind) ? { unit, facts } : [];
      }),
    );
    return subclasses.length > 0 && subclasses.every(({ unit, facts }) => getsNoOptions(program, unit, facts));
  },
  { initial: false },
);

function readsOnlyUrl(library: LibraryFacts, kind: string): boolean {
  return invocationOperations(library, kind, true).some((operation) => {
    const deadline = deadlineFacts(library, operation);
    const readsUrl = operation.is === 'client' && operation.url?.carriesOptions === true;
    return readsUrl && deadline?.byDefault.kind === 'none' && deadline.options.length === 0;
  });
}

/** An injector passes nothing to a class that declares no constructor. Code that constructs or extends the class may. */
function getsNoOptions(program: Program, unit: FileUnit, { id, name, decorators, constructor_: own }: ClassFacts): boolean {
  if (name === undefined || own !== undefined || decorators.length === 0) return false;
  return [unit, ...unitsMentioning(program, unit, name)].every((user) => {
    const constructed = user.facts.calls.flatMap((call) => (call.construct && call.arguments.length > 0 ? call.callee : []));
    const extended = user.facts.classes.flatMap((other) => other.extends ?? []);
    return ![...constructed, ...extended]
      .flatMap((value) => possibleValuesOf(classAt(program, user, value)))
      .some((one) => one.is === 'class' && one.unit === unit && one.class === id);
  });
}

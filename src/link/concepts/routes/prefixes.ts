/** The paths below which a router, a plugin or a route object is served. */
import type { LibraryFacts } from '../../../catalog/schema.ts';
import { factsOf } from '../../callgraph/callers.ts';
import type { FileUnit } from '../../ir/unit.ts';
import { defineQuery } from '../../query/query.ts';
import { possibleValuesOf, type Abstract, type CallRef, type LibraryValue, type ParameterValue } from '../../values/abstract.ts';
import { parameterPathKey } from '../../values/argument-search.ts';
import { libraryCalleeOf } from '../../values/callee.ts';
import { callPathOf } from '../../values/frames.ts';
import { chainOfRouter } from '../../values/frameworks.ts';
import { lineage } from '../../values/parent.ts';
import type { Program } from '../../values/program.ts';
import { serverFrameworkOf } from './applications.ts';
import { autoloadMountsOf } from './autoload.ts';
import { mountsOf, prefixSettersOf, type Mount, type MountKey } from './mounts.ts';
import { joinPaths, textsAt, UNRESOLVED_PATH } from './path-texts.ts';
import { passedFor } from './registrations.ts';

/** The prefixes of the routes that are registered on a value. */
export function prefixesOf(program: Program, library: LibraryFacts, receiver: Abstract): readonly string[] {
  const values = possibleValuesOf(receiver).filter((value) => value.is === 'library' || value.is === 'parameter');
  if (values.length === 0) return [UNRESOLVED_PATH];
  return values.flatMap((value) =>
    value.is === 'library' ? ofRouter(program, library, value) : (ofParameter(program, library, value) ?? [UNRESOLVED_PATH]),
  );
}

/** The prefixes of a route object or a plugin. Undefined if it is not seen to be registered. */
export function prefixesOfMounted(program: Program, library: LibraryFacts, key: MountKey): readonly string[] | undefined {
  const mounts = [mountsOf, autoloadMountsOf].flatMap((index) => index(program, library).get(key) ?? []);
  return mounts.length === 0 ? undefined : through(program, library, mounts);
}

function through(program: Program, library: LibraryFacts, mounts: readonly Mount[]): readonly string[] {
  return mounts.flatMap(({ parent, prefixes }) => joinPaths(prefixesOf(program, library, parent), prefixes));
}

function ofRouter(program: Program, library: LibraryFacts, router: LibraryValue): readonly string[] {
  const chain = chainOfRouter(router);
  const [{ creation, parameter, kind, library: own } = router] = chain;
  const outer = creation ? ofCreation(program, library, creation) : parameter && ofParameter(program, library, parameter);
  const isRoot = own.kinds[kind]?.application === true || (creation && serverFrameworkOf(creation.unit, creation.call) !== undefined);
  const steps = chain.map((step) => (step.creation === undefined ? [''] : ownPrefixes(program, library, step.creation)));
  return joinPaths(outer ?? [isRoot === true ? '' : UNRESOLVED_PATH], ...steps);
}

/** `new Router({ prefix })`, `app.basePath(prefix)`, `router.route(path)`. */
function ownPrefixes(program: Program, library: LibraryFacts, creation: CallRef): readonly string[] {
  const set = prefixSettersOf(program, library).findLast((setter) => isSameRouter(program, creation, setter.creation));
  const operation = libraryCalleeOf(program, creation)?.operation;
  return set?.prefixes ?? textsAt(program, creation, (operation?.is === 'value' ? operation.prefix : undefined) ?? []) ?? [''];
}

function ofCreation(program: Program, library: LibraryFacts, creation: CallRef): readonly string[] | undefined {
  const key = callPathOf(creation).map(({ unit, call }) => `${unit.path}#${String(call.id)}`);
  const receiver = creation.frame?.receiver;
  if (receiver?.is === 'instance') key.push(`${receiver.unit.path}#${String(receiver.class)}`);
  return once(program, library, key.join(' '), () => {
    const mounts = mountsOf(program, library).get(creation.call) ?? [];
    const own = mounts.filter((mount) => mount.creation !== undefined && isSameRouter(program, creation, mount.creation));
    return through(program, library, own);
  });
}

/** Two creations agree if their call paths do, as far as both are known, and they do not belong to unrelated classes. */
function isSameRouter(program: Program, registered: CallRef, mounted: CallRef): boolean {
  const path = callPathOf(mounted);
  if (callPathOf(registered).some(({ call }, index) => call !== (path[index]?.call ?? call))) return false;
  const [owner, instance] = [registered, mounted].map(({ frame }) => frame?.receiver);
  if (owner?.is !== 'instance' || instance?.is !== 'instance') return true;
  return [...lineage(program, instance)].some(([one]) => one.unit === owner.unit && one.class === owner.class);
}

function ofParameter(program: Program, library: LibraryFacts, parameter: ParameterValue): readonly string[] | undefined {
  const { unit, index, path } = parameter;
  const plugin = index === 0 && path.length === 0 ? factsOf({ unit, function: parameter.function }) : undefined;
  const found = once(program, library, parameterPathKey(parameter), () => [
    ...((plugin && prefixesOfMounted(program, library, plugin)) ?? []),
    ...passedFor(program, parameter).flatMap((value) => prefixesOf(program, library, value)),
  ]);
  return found ?? (isStartedByRunner(program, library, unit) ? [''] : undefined);
}

/** `fastify start app.js`. */
function isStartedByRunner(program: Program, { routing }: LibraryFacts, { path }: FileUnit): boolean {
  const runner = routing?.plugins?.runner;
  return runner !== undefined && /(?:^|\/)app\.\w+$/.test(path) && program.binder.packageVersion(path, runner) !== undefined;
}

const knownPrefixes = defineQuery((_program: Program, _library: LibraryFacts) => new Map<string, readonly string[] | 'pending'>());

/** Memoises. A cycle of mounts adds no prefix, since each iteration would make the path longer. Undefined if there is no mount. */
function once(program: Program, library: LibraryFacts, key: string, compute: () => readonly string[]): readonly string[] | undefined {
  const known = knownPrefixes(program, library);
  let prefixes = known.get(key);
  if (prefixes === 'pending') return [];
  if (prefixes === undefined) {
    known.set(key, 'pending');
    try {
      known.set(key, (prefixes = [...new Set(compute())]));
    } finally {
      if (prefixes === undefined) known.delete(key);
    }
  }
  return prefixes.length > 0 ? prefixes : undefined;
}

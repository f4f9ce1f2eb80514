/** The prefixes under which the router of a route is mounted. */
import type { CallEvent } from '../../extract/file-facts.ts';
import { callsNamed } from '../../link/ir/calls.ts';
import type { FileUnit } from '../../link/ir/unit.ts';
import { defineQuery } from '../../link/query/query.ts';
import { possibleValuesOf, type CallRef } from '../../link/values/abstract.ts';
import type { Program } from '../../link/values/program.ts';
import { calledName, receiverOf } from '../../link/values/words.ts';

/** The call that creates the router or application on which a method is called. */
function routerOf(program: Program, { unit, call }: CallRef): CallRef | undefined {
  const id = receiverOf(unit, call);
  const router = id === undefined ? undefined : program.evaluate({ unit, id });
  return router?.is === 'library' ? router.creation : undefined;
}

/** The path prefixes of a route's router, or `['']` if no mount is found. A mount with an unresolved prefix is left out. */
export function prefixesOf(program: Program, registration: CallRef): readonly string[] {
  const router = routerOf(program, registration);
  return (router && mountPrefixes(program, router.call, router.unit)) ?? [''];
}

/** Whether the route belongs to a `Router()` that only an importer can mount, and importers are not visible. */
export function isMountUnresolved(program: Program, registration: CallRef): boolean {
  const router = program.files === undefined ? routerOf(program, registration) : undefined;
  if (router === undefined || calledName(router.unit, router.call) !== 'Router') return false;
  return !router.call.construct && mountPrefixes(program, router.call, router.unit) === undefined;
}

/** The prefixes from `app.use('/queue', router)` and Hono's `app.route('/queue', router)`. Undefined if there is no such call. */
const mountPrefixes = defineQuery(
  (program: Program, creation: CallEvent, home: FileUnit): readonly string[] | undefined => {
    const files = program.files === undefined ? [home.path] : (program.filesMentioning?.(/\.(?:use|route)\(/) ?? program.files);
    const mounts = files
      .flatMap((path) => program.ownUnit(path) ?? [])
      .flatMap((unit) => callsNamed(unit, ['use', 'route']).map((call) => ({ unit, call })))
      .filter(({ unit, call }) =>
        call.arguments
          .flatMap(({ value }) => possibleValuesOf(program.evaluate({ unit, id: value })))
          .some((value) => value.is === 'library' && value.creation?.call === creation),
      );
    const prefixes = mounts.flatMap((mount) =>
      prefixesOf(program, mount).flatMap((outer) => writtenPrefixes(program, mount).map((inner) => outer + inner)),
    );
    return mounts.length === 0 ? undefined : [...new Set(prefixes)];
  },
  { initial: [] },
);

function writtenPrefixes(program: Program, { unit, call }: CallRef): readonly string[] {
  return possibleValuesOf(program.evaluate({ unit, id: call.arguments[0]?.value ?? -1 })).flatMap((first) => {
    if (first.is === 'constant') return [String(first.value).replace(/\/$/, '')];
    return ['function', 'library', 'external'].includes(first.is) ? [''] : [];
  });
}

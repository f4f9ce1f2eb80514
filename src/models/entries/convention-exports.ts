/** Entry points that a file exports under a server convention: routes, loaders, actions and a platform's functions. */
import { nextServer } from '../../catalog/index.ts';
import { factsOf } from '../../link/callgraph/index.ts';
import type { FileUnit } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { textOf, type Program } from '../../link/values/index.ts';
import type { Entry } from './entries.ts';
import { exportedHandlers, writtenProperties, type ExportedHandler } from './exported-handlers.ts';
import { handlerPlaces, routeOf, type RoutePlace } from './route-files.ts';

interface ConventionExports {
  /** Absent for the actions of a `'use server'` file. */
  readonly place?: RoutePlace;
  readonly entries: readonly Entry[];
}

/** Removing this from an export's name leaves its HTTP method, if any: `onRequestPost` becomes `Post`. */
const GENERIC_EXPORT = /^(?:default$|handler$|onRequest)/;

/** The file's exported entry points, under the first convention that matches its path and exports. */
export const conventionExports = defineQuery(
  (program: Program, unit: FileUnit): ConventionExports => {
    const { directives } = unit.facts;
    if (directives.includes(nextServer.clientDirective)) return { entries: [] };
    for (const place of handlerPlaces(program, unit.path)) {
      const { exports, handlers: names = exports, members, page } = place.files;
      const entries = exportedHandlers(program, unit, (name) => names?.test(name) === true, members)
        .filter(({ handlers }) => page !== 'component' || handlers.some((handler) => factsOf(handler)?.async))
        .filter(({ member }) => member !== undefined || place.convention.kind !== 'runtime')
        .map((exported) => entryAt(unit, place, exported));
      if (entries.length > 0) return { place, entries };
    }
    return {
      entries: directives.includes(nextServer.actionDirective) ? exportedHandlers(program, unit, () => true).map(withoutRoute) : [],
    };
  },
  { initial: { entries: [] } },
);

function withoutRoute({ name, span, handlers }: ExportedHandler): Entry {
  return { by: 'request', what: name, paths: [], span, handlers };
}

function entryAt(unit: FileUnit, place: RoutePlace, exported: ExportedHandler): Entry {
  const { files, stem } = place;
  const { name, member } = exported;
  const entry = withoutRoute(exported);
  if (place.convention.kind === 'runtime') return { ...entry, label: member ?? name };
  const route = routeOf(place);
  if (files.routesBelow !== undefined) return { ...entry, paths: [route.path] };
  // A page gets no path, so that `/live` is not taken for a probe.
  if (files.page !== undefined) {
    const role = files.page === 'component' ? stem.slice(stem.lastIndexOf('/') + 1) : name;
    return { ...entry, label: `${member === undefined ? role : `${role}.${member}`} ${route.path}` };
  }
  const config = exportedConfig(unit);
  const by = config.has('schedule') ? 'cron' : 'request';
  const path = textOf(unit.value(config.get('path'))) ?? (files.route === undefined ? undefined : route.path);
  if (path === undefined) return { ...entry, by, label: GENERIC_EXPORT.test(name) ? stem : name };
  const method = route.method ?? name.replace(GENERIC_EXPORT, '');
  return { ...entry, by, paths: [path], label: `${method.toUpperCase()} ${path}`.trim() };
}

/** Netlify's `export const config = { path, schedule }`. */
function exportedConfig(unit: FileUnit): ReadonlyMap<string, number> {
  const [config] = unit.facts.exports.flatMap((one) => (one.kind === 'value' && one.name === 'config' ? [one.value] : []));
  return writtenProperties(unit, config);
}

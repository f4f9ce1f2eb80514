/** Entry points that a call of a server convention defines: `Deno.serve(handle)`, `onCall(handle)`, `createServerFn().handler(handle)`. */
import { serverConventions, type ServerCall, type ServerConvention } from '../../catalog/index.ts';
import { sourcesOf } from '../../link/dataflow/index.ts';
import { EVENT_TRIGGER, SCHEDULE_TRIGGER } from '../../link/heuristics/index.ts';
import { argumentId, argumentIds, type CallEvent, type FileUnit } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { calleeText, lastSegment, serverPlacesOf, textOf, variableNamesOf } from '../../link/values/index.ts';
import type { CallRef, FunctionValue, Program } from '../../link/values/index.ts';
import type { Entry } from './entries.ts';
import { methodsOf, writtenProperties } from './exported-handlers.ts';
import { functionsByPath, functionsOf } from './handlers.ts';
import { ownName } from './name-of-entry.ts';
import { routeOf } from './route-files.ts';
import { functionPlaceOf } from './serverless-host.ts';

type CallEntry = Entry & { readonly convention: ServerConvention };

interface Registration extends CallRef {
  readonly convention: ServerConvention;
  readonly what: string;
  readonly routeTables?: readonly string[] | undefined;
  readonly schedules?: true | undefined;
  /** `/orders` of `createFileRoute('/orders')(…)`. */
  readonly basePath?: string | undefined;
}

/** The end of a key in a route table: `GET`, `/orders.POST`. */
const METHOD_KEY = /(?:^|\.)(GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS|ANY)$/;

export const conventionCalls = defineQuery(
  (program: Program, unit: FileUnit): readonly CallEntry[] => {
    const known = serverConventions.flatMap((convention) =>
      (convention.calls ?? [])
        .filter((row) => mayCall(unit, row))
        .flatMap((row) => unit.facts.calls.flatMap((call) => registrationAt({ unit, call }, convention, row) ?? [])),
    );
    const custom = customBuilders(program, unit).filter(({ call }) => !known.some((other) => other.call === call));
    return [...known, ...custom].flatMap((one) => [...tableEntries(program, one), ...directEntries(program, one)]);
  },
  { initial: [] },
);

function mayCall({ facts, index }: FileUnit, { from, names }: ServerCall): boolean {
  if (from !== undefined) return facts.imports.some(({ specifier }) => from.test(specifier));
  return names.some((name) => index.callsNamed.has(lastSegment(name)));
}

/** Follows a chain such as `functions.region(name).https.onCall(…)` to the import or global at its start. */
function registrationAt({ unit, call }: CallRef, convention: ServerConvention, row: ServerCall): Registration | undefined {
  const { ids } = sourcesOf(unit, [call.callee], { edges: ['member', 'callee'] });
  const chain = ids.flatMap((id) => unit.value(id) ?? []);
  const names = chain.flatMap((value) => {
    if (value.kind === 'member') return [String(value.property)];
    return value.kind === 'import' || value.kind === 'global' ? [value.name] : [];
  });
  const [called = ''] = names;
  const qualified = names.toReversed().join('.');
  const isImported = chain.some((value) => (value.kind === 'import' || value.kind === 'module') && row.from?.test(value.specifier));
  const isGlobal = row.from === undefined && row.names.includes(qualified);
  if (!(isImported || isGlobal) || row.registers?.test(called) !== true) return undefined;
  const what = isGlobal ? qualified : (names.find((name) => row.names.includes(name)) ?? called);
  const [basePath] = ids.flatMap((id) => textOf(unit.value(unit.callOf(id)?.arguments[0]?.value)) ?? []);
  return { unit, call, convention, what, routeTables: row.routeTables, schedules: row.schedules, basePath };
}

/** Registrations through a project's own builder: `export const send = authenticatedAction({ args, handler })`. */
function customBuilders(program: Program, unit: FileUnit): readonly Registration[] {
  const convention = serverPlacesOf(program, unit.path).find(({ files }) => files.customBuilders)?.convention;
  if (convention === undefined) return [];
  return unit.facts.exports
    .flatMap((one) => (one.kind === 'value' ? (unit.callOf(one.value) ?? []) : []))
    .filter((call) => writtenProperties(unit, argumentId(call, 0)).has('handler'))
    .map((call) => ({ unit, call, convention, what: calleeText(unit, call) }));
}

function entryOf({ convention, what, call }: Registration, handlers: readonly FunctionValue[]): CallEntry {
  const by = SCHEDULE_TRIGGER.test(what) ? 'cron' : EVENT_TRIGGER.test(what) ? 'message' : 'request';
  return { convention, by, what, call, span: call.span, paths: [], handlers };
}

/** The entry points in a route table: `routes: { '/orders': { POST: create } }`, `server: { handlers: { GET: list } }`. */
function tableEntries(program: Program, registration: Registration): readonly CallEntry[] {
  const { routeTables = [], basePath, what } = registration;
  return routeTables
    .flatMap((option) => functionsByPath(program, registration, { is: 'handler', entry: 'request', runs: { option } }))
    .flatMap(([key, handlers]) => {
      const method = METHOD_KEY.exec(key)?.[1];
      const hasPath = key.startsWith('/');
      if (handlers.length === 0 || (method === undefined && !hasPath)) return [];
      const path = hasPath ? key.replace(METHOD_KEY, '') : basePath;
      return [
        {
          ...entryOf(registration, handlers),
          what: method ?? what,
          method: method ?? registration.unit.callName(registration.call),
          paths: path === undefined ? [] : [path],
        },
      ];
    });
}

/** The handler is an argument, or the `handler` or `fetch` option. */
function directEntries(program: Program, registration: Registration): readonly CallEntry[] {
  const { unit, call, what } = registration;
  const handlers = argumentIds(call).flatMap((id) => {
    const options = ['handler', 'fetch'].flatMap((member) => methodsOf(program, unit, id, member));
    return options.length > 0 ? options : functionsOf(program, { unit, id }, 0);
  });
  if (handlers.length === 0) return [];
  const entry = entryOf(registration, handlers);
  if (registration.schedules) return [{ ...entry, by: 'cron' }];
  const route = mountedRoute(unit, call) ?? fileRoute(program, unit);
  if (route !== undefined) return [{ ...entry, paths: [route.path], label: `${route.method ?? ''} ${route.path}`.trim() }];
  const exported = unit.facts.exports.flatMap((one) => (one.kind === 'value' && one.value === call.result ? [one.name] : []));
  const [name = ownName(unit, call) ?? ''] = [...exported, ...variableNamesOf(unit, call.result)];
  return [{ ...entry, label: `${what} ${name}`.trim() }];
}

type Route = ReturnType<typeof routeOf>;

/** The route on which the call's result is mounted: `http.route({ path: '/hook', method: 'POST', handler: httpAction(…) })`. */
function mountedRoute(unit: FileUnit, { result }: CallEvent): Route | undefined {
  const options = (unit.index.callsNamed.get('route') ?? [])
    .map((call) => writtenProperties(unit, argumentId(call, 0)))
    .find((properties) => properties.get('handler') === result);
  const [path, method] = ['path', 'method'].map((key) => textOf(unit.value(options?.get(key))));
  return path === undefined ? undefined : { path, method };
}

/** The server in `supabase/functions/quote/index.ts` answers `/functions/v1/quote`. */
function fileRoute(program: Program, unit: FileUnit): Route | undefined {
  const place = functionPlaceOf(program, unit.path);
  return place?.isEntry === true && place.files.route !== undefined ? routeOf(place) : undefined;
}

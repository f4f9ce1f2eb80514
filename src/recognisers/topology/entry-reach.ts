/** What an entry point reaches, and whether its response can vary. */
import { record } from '../../base/recording.ts';
import {
  API_PATH_PREFIX,
  BUILDS_RESPONSE,
  HEALTH_HANDLER,
  HEALTH_PATH,
  MIDDLEWARE_REGISTRATION,
  REQUEST_HOOK,
  STATUS_PROPERTY,
  TAKES_STATUS_FIRST,
  TAKES_STATUS_SECOND,
} from '../../link/heuristics/index.ts';
import { callsWithin, contains, functionBody, locate, nodesIn, type CallEvent, type FileUnit, type Span } from '../../link/ir/index.ts';
import { argument, callees, libraryCalleeOf, previousCallInChain } from '../../link/values/index.ts';
import type { CallRef, FunctionValue, Program } from '../../link/values/index.ts';
import { callsRunNow } from '../../models/calls/index.ts';
import { isClockOperation } from '../../models/clock/index.ts';
import { classifyHealthPath, handlerName, mountedProxies, nameOfEntry, type Entry } from '../../models/entries/index.ts';
import { senderOfRoute } from '../../models/entries/senders/index.ts';
import { latencyOfEntry } from '../latency/index.ts';
import { handlerDependencies } from '../liveness/index.ts';
import { returnsFailedItems } from '../messaging/index.ts';
import { routesOf, UNRESOLVED_PATH } from '../../models/routes/index.ts';
import { callsReached, functionsReached, type Edge } from './call-graph.ts';
import { deliveryOf } from './entry-delivery.ts';
import type { EntryReach, PeerCall } from './facts.ts';
import { mainCallOf } from './main-call.ts';
import { addsHealthService } from './servers.ts';
import type { WorkerEntry } from './worker-entry.ts';

/** Describes one entry point. `anchored` holds the remote calls of the whole program. */
export function reachOfEntry(
  program: Program,
  unit: FileUnit,
  entry: WorkerEntry,
  anchored: ReadonlyMap<CallEvent, readonly PeerCall[]>,
  onBindings: ReadonlySet<CallEvent>,
): Omit<EntryReach, 'work'> {
  const { by, paths, handlers, call, loop, poller } = entry;
  const outside = new Set(
    loop && handlers.flatMap((fn) => callsRunNow(unit, fn.function)).filter(({ span }) => !contains(loop.span, span)),
  );
  const isInside = (edge: Edge): boolean => !outside.has(edge.call);
  // A proxy from a factory is anchored at the call that supplies its target.
  const mounted = (call ? mountedProxies(program, { unit, call }) : []).flatMap((made) =>
    made.frame?.call ? [made.call, made.frame.call] : made.call,
  );
  const over = (follows: (edge: Edge) => boolean): ReadonlySet<PeerCall> =>
    new Set(
      [...mounted, ...callsReached(program, handlers, (edge) => isInside(edge) && follows(edge), onBindings)].flatMap(
        (one) => anchored.get(one) ?? [],
      ),
    );
  const reaches = over(() => true);
  const forwarded = [...reaches].filter(({ isForwarded }) => isForwarded);
  const waitsFor = reaches.size === 0 ? reaches : new Set([...over(({ waited }) => waited), ...forwarded]);
  const latency = latencyOfEntry(program, unit, entry);
  const routes = routesOf(program, unit, entry);
  const [name = displayName(unit, entry, forwarded), ...otherNames] = routes.map((route) => route.name);
  const served = [...new Set(routes.flatMap(({ path }) => path ?? []))];
  return {
    id: [unit.path, entry.span, name, paths, handlerName(entry)].join('\n'),
    name,
    otherNames,
    handlerName: handlerName(entry),
    handlersAt: (by === 'request' ? handlers.slice(-1) : handlers).flatMap((handler) => {
      const span = handler.unit.function(handler.function)?.nameSpan;
      return span ? locate(handler.unit, span) : [];
    }),
    mainCall: mainCallOf(program, entry, anchored),
    by,
    ...(poller && { poller }),
    webhook: webhookOf(program, unit, entry),
    mayBeWebhook: senderOfRoute(program, unit, entry, ['mount', 'hint']) !== undefined,
    location: locate(unit, entry.span),
    ...(call && served.length > 0 && previousCallInChain(unit, call) && { namedAt: locate(unit, nameSpanOf(unit, call)) }),
    paths: served.length > 0 ? served : paths,
    ownPaths: paths,
    delivery: deliveryOf(program, unit, entry),
    functions: functionsReached(program, handlers, isInside),
    reaches,
    waitsFor,
    unguarded: [...reaches].some(({ breakers }) => breakers) ? over(({ guarded }) => !guarded) : reaches,
    // The time that a binding or a proxy takes is not known.
    latency:
      latency?.end === 'known' && [...waitsFor].some((one) => one.binding ?? one.isForwarded) ? { ...latency, end: 'unknown' } : latency,
    isHealthRoute: by === 'request' && !onlyWrites([name, ...otherNames]) && isHealthRoute(unit, entry, served),
    hasHealthPath: [...entry.paths, ...served].some((path) => HEALTH_PATH.test(path)),
    isMiddleware: routes.length + paths.length + mounted.length === 0 && (REQUEST_HOOK.test(entry.what) || isHook(program, unit, entry)),
    status: waitsFor.size > 0 ? 'conditional' : statusOf(program, handlers.at(-1)),
    checksDependency: record(() => handlers.some((handler) => handlerDependencies(program, handler).dependencies.length > 0)),
    returnsFailedItems: by === 'message' && handlers.some((handler) => returnsFailedItems(program, handler)),
  };
}

function webhookOf(program: Program, unit: FileUnit, entry: Entry): EntryReach['webhook'] {
  const evidence = senderOfRoute(program, unit, entry, ['signature', 'event', 'mount'])?.evidence;
  if (evidence === 'mount') return MIDDLEWARE_REGISTRATION.test(entry.what) ? undefined : 'named';
  return evidence && (evidence === 'signature' ? 'verified' : 'unsigned');
}

function displayName(unit: FileUnit, entry: Entry, forwarded: readonly PeerCall[]): string {
  const { what, by, paths, call } = entry;
  // A loop mounts a proxy for each row of a table, and no row speaks for the others.
  if (paths.length > 1 && forwarded.length > 1) return `${what} /${UNRESOLVED_PATH}`;
  // The argument of any decorator is read as a path, which a schedule is not.
  const isSchedule = by === 'cron' && unit.facts.functions.some(({ decorators }) => call && decorators.includes(call.result));
  // A decorator without a path, such as `@Mutation()`, is known by its method.
  return nameOfEntry(unit, paths[0] === '/' || isSchedule ? { ...entry, paths: [] } : entry);
}

function nameSpanOf(unit: FileUnit, call: CallEvent): Span {
  const [, end] = call.calleeSpan;
  return [end - unit.callName(call).length, end];
}

/** A handler of a web framework that is no route. */
function isHook(program: Program, unit: FileUnit, { call }: Entry): boolean {
  return call !== undefined && libraryCalleeOf(program, { unit, call })?.library.routing !== undefined;
}

/** A probe sends GET or HEAD, so it reaches no route that takes only these methods. */
function onlyWrites(routeNames: readonly string[]): boolean {
  return routeNames.every((name) => ['POST', 'PUT', 'PATCH', 'DELETE'].includes(name.split(' ')[0] ?? ''));
}

/** A router's `/status` is none if the router is mounted below `/orders/:id`. */
function isHealthRoute(unit: FileUnit, entry: Entry, served: readonly string[]): boolean {
  if (served.length > 0 && served.every((path) => /[:{[]/.test(path))) return false;
  const { paths, call } = entry;
  return [...paths, ...served].some(isHealthPath) || isHealthHandler(unit, entry) || (call !== undefined && addsHealthService(unit, call));
}

/** `/status` is one, and `/orders/:id/status` is not. */
function isHealthPath(path: string): boolean {
  if (/[:{[]/.test(path)) return false;
  if (HEALTH_PATH.test(path)) return true;
  const own = path.replace(API_PATH_PREFIX, '');
  return own.lastIndexOf('/') === 0 && (own === '/ready' || classifyHealthPath(own) !== 'nothing');
}

/** `@Get() health() { … }`, `app.get('/', healthCheck)`, or the route `/` of a plugin named `healthcheck`. */
function isHealthHandler(unit: FileUnit, { paths, handlers, call }: Entry): boolean {
  if (paths.includes('/') && HEALTH_HANDLER.test(unit.function(call?.function)?.name ?? '')) return true;
  const handler = handlers.at(-1);
  return paths.some((path) => !/[:{[]/.test(path)) && HEALTH_HANDLER.test(handler?.unit.function(handler.function)?.name ?? '');
}

function statusOf(program: Program, handler: FunctionValue | undefined): EntryReach['status'] {
  if (handler === undefined) return 'unknown';
  const { unit } = handler;
  const nodes = nodesIn(functionBody(unit, handler.function));
  const calls = callsWithin(unit, handler.function).map((call) => ({ unit, call }));
  const branches = nodes.some((node) => {
    if (node.kind === 'branch') return node.form === 'if' || node.form === '?:';
    if (node.kind !== 'write') return node.kind === 'throw' || node.kind === 'switch';
    const isStatus = node.target.kind === 'member' && STATUS_PROPERTY.test(String(node.target.property));
    return isStatus && unit.value(node.value)?.kind !== 'constant';
  });
  if (branches || calls.some((ref) => computesStatus(program, ref))) return 'conditional';
  return nodes.every(({ kind }) => kind !== 'await') && calls.every((ref) => cannotFail(program, ref)) ? 'constant' : 'unknown';
}

/** `response.status(ready ? 200 : 503)`, `context.json(body, status)`, `new Response(body, { status })`. */
function computesStatus(program: Program, ref: CallRef): boolean {
  const name = ref.unit.callName(ref.call);
  const position = TAKES_STATUS_FIRST.test(name) ? 0 : TAKES_STATUS_SECOND.test(name) ? 1 : undefined;
  const given = position === undefined ? undefined : argument(program, ref, position);
  const status = given?.is === 'object' ? program.property(given, 'status') : given;
  return status !== undefined && status.is !== 'constant' && status.is !== 'undefined';
}

/** It writes the response, logs, or uses a global of the language. */
function cannotFail(program: Program, ref: CallRef): boolean {
  if (BUILDS_RESPONSE.test(ref.unit.callName(ref.call))) return true;
  return callees(program, ref).every((callee) => {
    if (callee.is === 'operation') return callee.library.category === 'logging' || isClockOperation(callee);
    return callee.is === 'builtin' && !callee.name.startsWith('.');
  });
}

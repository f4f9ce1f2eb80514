/** Synchronous calls between services: their routes, and how a failure spreads along them. */
import { append } from '../base/group-by.ts';
import { oncePerObject } from '../base/memoise-by-key.ts';
import { isSameEntry } from './entry-points.ts';
import type { Connection, DependencyModel, EntryModel, Hop, ServiceModel, ServiceRequest } from './model.ts';
import { isAmbiguous, routesCalled } from './routes.ts';

function isBetweenServices({ peer, kind, inferred }: Connection): boolean {
  return peer.kind === 'service' && kind === 'sync' && inferred !== true;
}

/** Every call to another service, with the routes that serve it; none where the path is not known. */
export function requestsOf(connections: readonly Connection[], services: readonly ServiceModel[]): readonly ServiceRequest[] {
  return connections.filter(isBetweenServices).flatMap(({ service: from, peer, calls }) => {
    const to = services.find(({ name }) => name === peer.name);
    if (to === undefined) return [];
    return calls
      .filter(({ role }) => role === 'call')
      .map((call) => {
        const waiters = from.entries.filter(({ waitsFor }) => waitsFor.has(call));
        const routes = [...new Set([undefined, ...waiters].flatMap((entry) => routesCalled(call, entry, from, to.entries) ?? []))];
        return { from, call, routes: isAmbiguous(call, routes) ? [] : routes };
      });
  });
}

/** Adds the entry points of its own service that fail with the peer. */
export function withOwnWaiters(connection: Connection): DependencyModel {
  const { service, calls, consumers } = connection;
  const own = service.entries.filter(
    (entry) => calls.some((call) => entry.waitsFor.has(call)) || consumers.some((consumer) => isSameEntry(consumer.entry, entry)),
  );
  return { ...connection, failsWith: new Set(own) };
}

/** Adds their callers in other services. */
export function withCallers(dependency: DependencyModel, hops: readonly Hop[]): DependencyModel {
  const callers = hopsLeadingTo(dependency.failsWith, hops).flatMap(({ entry }) => entry ?? []);
  return { ...dependency, failsWith: new Set([...dependency.failsWith, ...callers]) };
}

/** The hops by which a request gets to these entry points, directly or not. A hop whose route is not known leads nowhere. */
export function hopsLeadingTo(entries: Iterable<EntryModel>, hops: readonly Hop[]): readonly Hop[] {
  const byRoute = hopsByRoute(hops);
  const reached = new Set(entries);
  const leading = new Set<Hop>();
  for (const route of reached) {
    for (const hop of byRoute.get(route) ?? []) {
      leading.add(hop);
      if (hop.entry !== undefined) reached.add(hop.entry);
    }
  }
  return [...leading];
}

const hopsByRoute = oncePerObject((hops: readonly Hop[]): ReadonlyMap<EntryModel, readonly Hop[]> => {
  const index = new Map<EntryModel, Hop[]>();
  for (const hop of hops) {
    for (const route of hop.routes) append(index, route, hop);
  }
  return index;
});

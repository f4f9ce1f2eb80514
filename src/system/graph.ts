/** Synchronous calls between services: their routes, and how a failure spreads along them. */
import { isSameEntry } from './entry-points.ts';
import type { Connection, EntryModel, ServiceModel, ServiceRequest } from './model.ts';
import { routesCalled } from './routes.ts';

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
        const routes = [undefined, ...waiters].flatMap((entry) => routesCalled(call, entry, from.environment, to.entries) ?? []);
        return { from, to, call, routes: [...new Set(routes)] };
      });
  });
}

/** The entry points that fail with a peer. A request whose route is not known may reach any route of its service. */
export function failsWith({ service, calls, consumers }: Connection, requests: readonly ServiceRequest[]): ReadonlySet<EntryModel> {
  const failing = new Set(
    service.entries.filter(
      (entry) => calls.some((call) => entry.waitsFor.has(call)) || consumers.some((consumer) => isSameEntry(consumer.entry, entry)),
    ),
  );
  for (const entry of failing) {
    if (entry.by !== 'request') continue;
    for (const { from, to, call, routes } of requests) {
      if (!(routes.length > 0 ? routes : to.entries).includes(entry)) continue;
      for (const caller of from.entries) if (caller.waitsFor.has(call)) failing.add(caller);
    }
  }
  return failing;
}

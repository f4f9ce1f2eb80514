/** Code that nothing starts. It is no part of a service, and shows no dependency. */
import type { Location } from '../link/index.ts';
import type { SystemInput } from './build-system.ts';
import type { Connection } from './model.ts';

/** The files that no start leads to, and that nothing else in the repository can load. */
export function unstartedFiles({ files, deployment, topology, packageOf, disuse }: SystemInput): ReadonlySet<string> {
  const services = deployment.services.filter(({ language }) => language === 'javascript' || language === 'typescript');
  const reached = topology.filesUsedBy(services.flatMap(({ entries }) => entries.map(({ path }) => path)));
  const isStartKnown = (path: string): boolean => {
    const own = services.filter(({ directory }) => directory === (packageOf(path) ?? ''));
    return own.length > 0 && own.every(({ entries, untraced }) => entries.length > 0 && untraced === undefined);
  };
  const rest = files.filter((path) => !reached.has(path));
  const loaded = topology.filesUsedBy(rest.filter((path) => !disuse.isUnloaded(path, isStartKnown(path) ? reached : undefined)));
  return new Set(rest.filter((path) => !loaded.has(path)));
}

/** Whether only code that nothing calls uses the peer. The client of a store may have calls that were not traced, so it counts too. */
export function isUnusedConnection({ peer, calls, consumers, publishes, service }: Connection, { disuse }: SystemInput): boolean {
  const made = calls.filter(({ role }) => role === 'call');
  const isRequested = (peer.kind === 'external' || peer.kind === 'unknown') && made.length > 0;
  const places: readonly Location[] = [
    ...(isRequested ? made : calls).map(({ origin }) => origin),
    ...publishes.map(({ site }) => site.location),
  ];
  const isReached = consumers.length > 0 || service.entries.some(({ reaches }) => made.some((call) => reaches.has(call)));
  return !isReached && places.length > 0 && places.every(({ path, start }) => disuse.isUnusedAt(path, start.offset));
}

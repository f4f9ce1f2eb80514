import { duration } from '../../rules/shared/core/define-rule.ts';
import type { EntryLatency } from '../../src/link/program-facts.ts';
import { qualified, qualifiersOf, type TimeLimit } from '../../src/system/index.ts';
import { RANK, textOf } from '../dependencies/latency.ts';
import { comparePlaces, placeOf, siteKey } from '../model/place.ts';
import type { EntryPoint } from '../model/review.ts';
import type { Reviewed } from '../scope/reviewed.ts';

/** Every entry point that waits for a remote call, the worst first. */
export function entryTable({ sites, system }: Reviewed): readonly EntryPoint[] {
  const modelled = system.services.flatMap(({ name, entries }) => entries.map((entry) => ({ ...entry, service: name })));
  const models = new Map(modelled.map((entry) => [entry.latency, entry]));
  const reviewed = new Set(sites.map(({ path }) => path));
  // A subscription in a base class or wrapper is listed through its users.
  const generic = new Set(modelled.flatMap(({ registeredAt }) => registeredAt ?? []).map(siteKey));
  const inFiles = sites.flatMap((file) => file.entryLatencies).filter(({ location }) => !generic.has(siteKey(location)));
  const all = [...inFiles, ...modelled.flatMap(({ latency }) => latency ?? [])];
  const found = new Map(
    all.filter(({ location }) => reviewed.has(location.path)).map((one) => [`${siteKey(one.location)}\n${one.entry.what}`, one]),
  );
  const sorted = [...found.values()].sort(compare);
  const nameOf = (site: EntryLatency): string => {
    const model = models.get(site);
    return model?.by === 'request' ? (model.sharedName ?? model.name) : site.entry.what;
  };
  const acrossServices = qualifiersOf(
    sorted,
    (site) => qualified(nameOf(site), models.get(site)?.qualifier),
    (site) => [models.get(site)?.service, models.get(site)?.handlerName],
  );
  return sorted.map((site) => {
    const { limits = [], poller, qualifier } = models.get(site) ?? {};
    const name = qualified(nameOf(site), qualifier, acrossServices.get(site));
    return withShortestLimit({ ...rowOf(site), name, ...(poller && { poller }) }, limits);
  });
}

function withShortestLimit(row: EntryPoint, limits: readonly TimeLimit[]): EntryPoint {
  let { bound } = row;
  for (const { ms, what, at } of limits) {
    if (ms !== undefined && ms < (bound?.ms ?? Infinity)) bound = { ms, text: duration(ms), by: what, at: placeOf(at) };
  }
  return bound === undefined ? row : { ...row, bound };
}

function compare(a: EntryLatency, b: EntryLatency): number {
  return RANK[b.end] - RANK[a.end] || b.ms - a.ms || b.requests - a.requests || comparePlaces(placeOf(a.location), placeOf(b.location));
}

function rowOf(site: EntryLatency): EntryPoint {
  const { location, entry, end, ms, requests, more, calls, bound } = site;
  return {
    name: entry.what,
    by: entry.by,
    at: placeOf(location),
    latency: { state: end, ...(end === 'known' || ms > 0 ? { ms } : {}), text: textOf(site) },
    ...(bound && { bound: { ms: bound.ms, text: duration(bound.ms), by: bound.what, at: placeOf(bound.location) } }),
    requests: { seen: requests, more: more === true },
    calls: calls.map(({ callee, library, location: place }) => ({ name: callee, library: library.id, at: placeOf(place) })),
  };
}

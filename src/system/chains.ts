/** The chains of services that one request passes through. */
import { firstOfEach, groupBy } from '../base/group-by.ts';
import type { ChainModel, EntryModel, Hop } from './model.ts';

/** Sequences of services tried from each edge. Finding the longest path in a dense graph takes exponential time. */
const MAX_PATHS = 200;

const textOf = ({ services }: ChainModel): string => `\n${services.join('\n')}\n`;

/** Cycles, then the longest chains. An inferred chain never hides a proved one that is part of it. */
export function chainsOf(all: readonly Hop[]): readonly ChainModel[] {
  const rank = ({ entry, inferred }: Hop): number => (entry?.isHealthRoute === false ? 0 : 2) + Number(inferred);
  const hops = all.filter(({ edge }) => edge.service.kind !== 'unassigned');
  const found = [hops.filter(({ inferred }) => !inferred), hops].flatMap((usable) => {
    const byEdge = groupBy(usable, ({ edge }) => `${edge.service.name}\n${edge.peer.name}`);
    const edges = [...byEdge.values()].map((own) => own.toSorted((a, b) => rank(a) - rank(b)));
    const byService = groupBy(edges, ([hop]) => hop?.edge.service.name ?? '');
    return edges.flatMap((first) => chainsFrom(first, byService));
  });
  const keyOf = (chain: ChainModel): string => (chain.cycle ? [...new Set(chain.services)].sort().join('\n') : textOf(chain));
  const distinct = firstOfEach(found, keyOf);
  const isPartOf = (chain: ChainModel, other: ChainModel): boolean =>
    other !== chain && (chain.inferred || !other.inferred) && textOf(other).includes(textOf(chain));
  return distinct
    .filter((chain) => chain.cycle || !distinct.some((other) => isPartOf(chain, other)))
    .sort((a, b) => Number(b.cycle) - Number(a.cycle) || b.hops.length - a.hops.length);
}

/** The shortest cycle and the longest chain that start with one edge. Requests through the same services are followed together. */
function chainsFrom(first: readonly Hop[], edges: ReadonlyMap<string, readonly (readonly Hop[])[]>): readonly ChainModel[] {
  const paths = [first.map((hop) => extended(undefined, hop))];
  let cycle: ChainModel | undefined;
  for (const chains of paths) {
    const arrivals = new Map<EntryModel | undefined, ChainModel>();
    for (const chain of chains.toReversed()) for (const route of chain.hops.at(-1)?.routes ?? []) arrivals.set(route, chain);
    for (const hops of edges.get(chains[0]?.services.at(-1) ?? '') ?? []) {
      // A request may come back to a service, but is followed through each route only once.
      const longer = hops
        .filter(({ entry }) => arrivals.get(entry)?.hops.every((earlier) => earlier.entry !== entry))
        .map((hop) => extended(arrivals.get(hop.entry), hop));
      const [one] = longer;
      if (one === undefined) continue;
      if (paths.length < MAX_PATHS) paths.push(longer);
      const repeatsOnce = new Set(one.services).size === one.hops.length;
      if (repeatsOnce && one.services[0] === one.services.at(-1)) cycle ??= one;
    }
  }
  const longest = paths.findLast(([one]) => one?.cycle === false)?.[0];
  const goesOnToLoop = cycle && longest && textOf(cycle).startsWith(textOf(longest));
  return [cycle, goesOnToLoop ? undefined : longest].filter((chain) => chain !== undefined);
}

function extended(chain: ChainModel | undefined, hop: Hop): ChainModel {
  const { service, peer } = hop.edge;
  const { services = [service.name], hops = [], at = hop.edge.at, inferred = false } = chain ?? {};
  return {
    services: [...services, peer.name],
    hops: [...hops, hop],
    at,
    cycle: services.includes(peer.name),
    inferred: inferred || hop.inferred,
  };
}

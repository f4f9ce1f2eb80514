/** Lays the joins of one service over its dependencies, with one edge for each peer. */
import type { PeerCall } from '../../recognisers/index.ts';
import { breakerOf } from '../breakers.ts';
import { isSameSpan, lineOf } from '../line.ts';
import type { DependencyModel, EntryModel, ServiceModel } from '../model.ts';
import { callsAt, originOf, type Join } from './join.ts';

const MAX_REASONS = 3;

/** Calls move from an unidentified peer to the service behind it, unless they also go `elsewhere`. The edge to a broker stays. */
export function edgesOf(
  dependencies: readonly DependencyModel[],
  joins: readonly Join[],
  elsewhere: ReadonlySet<PeerCall> | undefined,
): readonly DependencyModel[] {
  const firsts = joins.filter((join) => joins.find(({ to }) => to === join.to) === join);
  const added = firsts.map((first) =>
    edgeOf(
      first,
      joins.filter(({ to }) => to === first.to),
      dependencies,
    ),
  );
  const moved = new Set(added.flatMap(({ calls }) => calls).filter((call) => elsewhere?.has(call) !== true));
  const kept = dependencies
    .filter(({ peer }) => !added.some((edge) => edge.peer.name === peer.name))
    .flatMap((dependency) => {
      const { peer, publishes, consumers } = dependency;
      const calls = dependency.calls.filter((call) => !moved.has(call));
      if (peer.kind !== 'unknown' || calls.length === dependency.calls.length) return [dependency];
      const isUsed = calls.some(({ role }) => role === 'call') || publishes.length + consumers.length > 0;
      return isUsed
        ? [
            {
              ...dependency,
              calls,
              ...(dependency.breaker.state !== 'mesh' && { breaker: breakerOf(dependency.service, calls, dependency.at) }),
            },
          ]
        : [];
    });
  return [...kept, ...added].sort((a, b) => (a.peer.name < b.peer.name ? -1 : 1));
}

function edgeOf({ from, to, site }: Join, joins: readonly Join[], dependencies: readonly DependencyModel[]): DependencyModel {
  const requests = joins.filter(({ kind }) => kind === 'sync');
  const publishes = joins.flatMap(({ publish }) => publish ?? []);
  const proved = dependencies.find(({ peer }) => peer.name === to.name);
  if (proved !== undefined) {
    const messages = joins.filter(({ kind }) => kind === 'async').map(({ via }) => via);
    if (messages.length === 0) return proved;
    return { ...proved, publishes: [...proved.publishes, ...publishes], via: listed([proved.via ?? 'requests', ...messages]) };
  }
  const calls = [...new Set(requests.flatMap((join) => callsAt(join.site, from)))];
  const at = lineOf(originOf(site));
  const unknown = { state: 'unknown', at } as const;
  // The state of a dependency is the worst of its calls, so it carries over only with all of them.
  const whole = dependencies.find(
    (one) =>
      one.peer.kind === 'unknown' &&
      calls.length > 0 &&
      one.calls.length === calls.length &&
      one.calls.every((call) => calls.includes(call)),
  );
  const sent = callsAt(site, from);
  const broker = dependencies.find(
    (one) =>
      (one.peer.kind === 'broker' && one.calls.some((call) => sent.includes(call))) ||
      one.publishes.some((own) => isSameSpan(own.site.location, site.location)),
  );
  return {
    service: from,
    peer: { name: to.name, kind: 'service' },
    kind: requests.length > 0 ? 'sync' : 'async',
    at,
    calls,
    publishes,
    consumers: [],
    meshRoute: undefined,
    meshDestination: undefined,
    transport: (whole ?? broker)?.transport ?? unknown,
    breaker: whole?.breaker ?? breakerOf(from, calls, at),
    failsWith: waitingFor(calls, from),
    ...(whole && { aliases: [whole.peer.name, ...(whole.aliases ?? [])] }),
    via: listed(joins.map(({ via }) => via)),
    ...((requests.length > 0 || joins.every(({ inferred }) => inferred)) && { inferred: true }),
  };
}

/** A publisher does not wait for its consumers, and no failure is traced further over an inferred edge. */
function waitingFor(calls: readonly PeerCall[], { entries }: ServiceModel): ReadonlySet<EntryModel> {
  return new Set(entries.filter(({ waitsFor }) => calls.some((call) => waitsFor.has(call))));
}

function listed(all: readonly string[]): string {
  const reasons = [...new Set(all)];
  const more = reasons.length - MAX_REASONS;
  return reasons.slice(0, MAX_REASONS).join(', ') + (more > 0 ? ` and ${more} more` : '');
}

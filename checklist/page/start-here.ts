/** Words the entries of "Start here" in the names of the code: the function, and what it calls. */
import type { Hotspot } from '../../rules/shared/core/finding.ts';
import type { DependencyModel } from '../../src/system/index.ts';
import { placeOf, siteKey } from '../model/place.ts';
import type { AgendaEntry, Place, Review } from '../model/review.ts';
import { dependencyAt, entriesReaching, placeKey, riskSites } from '../judge/risks/risk-sites.ts';
import { locatedIn, standaloneHeadline } from '../judge/risks/risk-wording.ts';
import type { Reviewed, ReviewRun } from '../judge/scope/reviewed.ts';
import { pageAgenda } from './agenda.ts';
import { failingSites } from './problems.ts';

type Words = Pick<AgendaEntry, 'text' | 'dependency'>;

const OWN_STORES: readonly string[] = ['database', 'cache'];

export function namedAgenda(review: Review, reviewed: Reviewed, run: ReviewRun | undefined): readonly AgendaEntry[] {
  const { system } = reviewed;
  const { guidelines, systemRisks } = review;
  const ownerOf = (at: Place): string | undefined => {
    const name = /\.[cm]?[jt]sx?$/.test(at.path) ? run?.functionAt?.(at)?.name : undefined;
    return name === '' ? undefined : name;
  };
  // A cached review knows only the functions that were asked for, so they are looked up whatever the answers are.
  const owners = new Map(reviewed.hotspots.map(({ fingerprint, location }) => [fingerprint, ownerOf(placeOf(location))]));
  for (const risk of systemRisks) for (const site of failingSites(risk, guidelines)) ownerOf(site);
  const hotspots = guidelines.flatMap(({ items }) => items.flatMap((item) => item.hotspots ?? []));
  const outsideCalls = system.edges.flatMap(({ peer, calls }) =>
    calls.flatMap(({ category, location, origin }) =>
      OWN_STORES.includes(category) ? [] : [location, origin].map((at) => ({ at, peer })),
    ),
  );
  const callsAt = Map.groupBy(outsideCalls, ({ at }) => siteKey(at));
  const outsideTargets = ({ repeats }: Hotspot): readonly DependencyModel['peer'][] => {
    const calls = repeats && repeats.kind !== 'incidental' && !repeats.isLastNotice ? callsAt.get(siteKey(repeats.location)) : [];
    return (calls ?? []).map(({ peer }) => peer);
  };
  const siteOf = riskSites(reviewed);

  function problemWords({ id, at, text }: AgendaEntry): Words {
    const risk = systemRisks.find((one) => one.id === id);
    const evidence = risk && failingSites(risk, guidelines).find((site) => placeKey(site) === placeKey(at));
    if (evidence === undefined) return { text };
    const site = siteOf(evidence);
    const dependency = dependencyAt(site);
    return { text: standaloneHeadline(site, ownerOf(at)), ...(dependency !== undefined && { dependency }) };
  }

  function hotspotWords({ id, at, text: listed }: AgendaEntry): Words {
    const hotspot = hotspots.find(({ fingerprint }) => fingerprint === id);
    if (hotspot === undefined) return { text: listed };
    // A list of hotspots puts the worker's label first. Here the function or the entry point says where it is.
    const { observation = listed } = hotspot;
    const text = listed.endsWith(observation) ? observation : listed;
    // The call in a shared helper has the hosts of all its callers.
    const [host, ...others] = new Set(outsideTargets(hotspot).map(({ name, isUnresolved }) => (isUnresolved ? undefined : name)));
    const dependency = others.length === 0 ? host : undefined;
    const sentence = dependency === undefined || text.includes(dependency) ? text : `${text} The write goes to ${dependency}.`;
    const context = system.contextOf?.(hotspot.location);
    const entries = system.services.flatMap((service) => entriesReaching(service, placeKey(at), [], context));
    return { text: locatedIn(sentence, owners.get(id), entries, at.path), ...(dependency !== undefined && { dependency }) };
  }

  return pageAgenda(review, system, (hotspot) => outsideTargets(hotspot).length > 0).map((entry) => {
    if (entry.kind === 'risk') return entry;
    return { ...entry, ...(entry.kind === 'problem' ? problemWords(entry) : hotspotWords(entry)) };
  });
}

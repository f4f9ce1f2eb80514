/** Words the entries of "Start here" in the names of the code: the function, and what it calls. */
import type { Hotspot } from '../../rules/shared/core/finding.ts';
import type { DependencyModel } from '../../src/system/index.ts';
import { placeOf, siteKey } from '../model/place.ts';
import type { AgendaEntry, Place, Review } from '../model/review.ts';
import { entriesReaching, placeKey, riskSites } from '../risks/risk-sites.ts';
import { locatedIn, standaloneHeadline } from '../risks/risk-wording.ts';
import type { Reviewed, ReviewRun } from '../scope/reviewed.ts';
import { pageAgenda } from './agenda.ts';
import { failingSites } from './problems.ts';

const OWN_STORES: readonly string[] = ['database', 'cache'];

export function namedAgenda(review: Review, reviewed: Reviewed, run: ReviewRun | undefined): readonly AgendaEntry[] {
  const { system } = reviewed;
  const { guidelines, systemRisks = [] } = review;
  const ownerOf = (at: Place): string | undefined => {
    const name = /\.[cm]?[jt]sx?$/.test(at.path) ? run?.functionAt?.(at)?.name : undefined;
    return name === '' ? undefined : name;
  };
  // A cached review knows only the functions that were asked for, so they are looked up whatever the answers are.
  const owners = new Map(reviewed.hotspots.map(({ fingerprint, location }) => [fingerprint, ownerOf(placeOf(location))]));
  const hotspots = guidelines.flatMap(({ items }) => items.flatMap((item) => item.hotspots ?? []));
  const edgeOfCall = new Map(
    system.edges.flatMap((edge) =>
      edge.calls.flatMap((call) =>
        OWN_STORES.includes(call.category) ? [] : [call.location, call.origin].map((at) => [siteKey(at), edge] as const),
      ),
    ),
  );
  const outsideTarget = ({ repeats }: Hotspot): DependencyModel['peer'] | undefined =>
    repeats && repeats.kind !== 'incidental' && !repeats.isLastNotice ? edgeOfCall.get(siteKey(repeats.location))?.peer : undefined;
  const siteOf = riskSites(reviewed);

  function problemText({ id, at, text }: AgendaEntry): string {
    const risk = systemRisks.find((one) => one.id === id);
    const evidence = risk && failingSites(risk, guidelines).find((site) => placeKey(site) === placeKey(at));
    return evidence ? standaloneHeadline(siteOf(evidence), ownerOf(at)) : text;
  }

  function hotspotText({ id, at, text }: AgendaEntry): string {
    const hotspot = hotspots.find(({ fingerprint }) => fingerprint === id);
    if (hotspot === undefined) return text;
    const target = outsideTarget(hotspot);
    const isToName = target !== undefined && target.isUnresolved !== true && !text.includes(target.name);
    const context = system.contextOf?.(hotspot.location);
    const entries = system.services.flatMap((service) => entriesReaching(service, placeKey(at), [], context));
    return locatedIn(isToName ? `${text} The write goes to ${target.name}.` : text, owners.get(id), entries);
  }

  return pageAgenda(review, system, (hotspot) => outsideTarget(hotspot) !== undefined).map((entry) => {
    if (entry.kind === 'risk') return entry;
    return { ...entry, text: entry.kind === 'problem' ? problemText(entry) : hotspotText(entry) };
  });
}

/** What a stored citation still tells about the stakes of its hotspot. The answers file does not store them. */
import { QUESTION_OF_KIND, type HotspotAnswer } from '../../checklist/index.ts';
import type { Hotspot } from '../../rules/shared/core/finding.ts';
import { harmOfHotspot } from '../../rules/shared/harm/harms.ts';
import { SOURCES } from '../../rules/shared/hotspots/hotspot-sources.ts';
import { citedMember, citesSubjectOf, isSupporting } from '../citations/index.ts';

/** The kinds of hotspot that put at most a request at stake, whatever they call. */
const OF_AVAILABILITY = Object.entries(SOURCES)
  .flatMap(([source, { questions }]) => Object.keys(questions).map((rule) => ({ rule, source: source as Hotspot['source'] })))
  .filter((kind) => harmOfHotspot(kind).damages === 'availability');

/** Stakes that give no lower severity than that member had. Undefined unless it was cited as a hotspot. */
export function citedStakes({ places = [], recordedIds }: HotspotAnswer, member: string): Hotspot['stakes'] {
  const own = places.find((place) => !isSupporting(place) && citedMember(place, [recordedIds?.[member] ?? member]) !== undefined);
  if (own === undefined) return undefined;
  if (citesSubjectOf(own, { rule: 'require-idempotency-key', source: 'keyless-payment' })) return 'money';
  if (OF_AVAILABILITY.some((kind) => citesSubjectOf(own, kind))) return 'request';
  const isOtherPlace = Object.keys(QUESTION_OF_KIND).some((rule) => citesSubjectOf(own, { rule }));
  return isOtherPlace ? undefined : 'work';
}

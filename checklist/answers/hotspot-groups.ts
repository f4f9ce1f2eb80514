/** Groups the hotspots that ask the same question, so that a person is asked once. */
import type { Hotspot, Stakes } from '../../rules/finding.ts';
import { rankOf, SOURCES } from '../../rules/hotspot-sources.ts';
import { compareStakes } from '../../rules/ranking.ts';
import { comparePlaces, placeOf } from '../model/place.ts';
import type { Review, ReviewedHotspot } from '../model/review.ts';

export interface HotspotGroup<T extends Hotspot = ReviewedHotspot> {
  /** What all of them ask, without what was seen at each: `Is it safe to run twice?` */
  readonly question: string;
  readonly stakes: Stakes;
  /** By place. The first stands for the group. */
  readonly hotspots: readonly [T, ...T[]];
}

/**
 * The most harmful group first. Like hotspots have the same source, question and stakes. Their callees can differ,
 * so whatever offers one answer for a group must show every member.
 */
export function groupHotspots<T extends Hotspot>(hotspots: readonly T[]): readonly HotspotGroup<T>[] {
  const groups = new Map<string, [T, ...T[]]>();
  for (const hotspot of hotspots.toSorted((a, b) => comparePlaces(placeOf(a.location), placeOf(b.location)))) {
    const key = [hotspot.source, hotspot.stakes, bareQuestion(hotspot)].join('\n');
    const group = groups.get(key);
    if (group) group.push(hotspot);
    else groups.set(key, [hotspot]);
  }
  return [...groups.values()]
    .sort((a, b) => compareHotspots(a[0], b[0]) || b.length - a.length)
    .map((group) => ({ question: bareQuestion(group[0]), stakes: group[0].stakes ?? 'request', hotspots: group }));
}

/** The most harmful first. Code that nothing seems to run comes last, whatever its stakes. */
export function compareHotspots(a: Hotspot, b: Hotspot): number {
  const unusedLast = Number(a.source === 'unused-code') - Number(b.source === 'unused-code');
  return unusedLast || compareStakes(a, b) || rankOf(a.source) - rankOf(b.source);
}

/** The hotspots that some item still has open, each once. */
export function openHotspotsOf({ guidelines }: Pick<Review, 'guidelines'>): readonly ReviewedHotspot[] {
  const open = guidelines.flatMap(({ items }) => items.flatMap(({ hotspots = [] }) => hotspots)).filter(({ status }) => status === 'open');
  return [...new Map(open.map((hotspot) => [hotspot.fingerprint, hotspot])).values()];
}

function bareQuestion({ source, question }: Hotspot): string {
  const asked = source === 'unused-code' ? [] : Object.values(SOURCES[source].questions).filter((one) => question.includes(one));
  return asked.length > 0 ? asked.join(' ') : question;
}

/** The ids of the places that are no hotspots. Users store them, so their recipe is frozen. */
import { hash } from 'node:crypto';
import { comparePlaces, type Place } from './place.ts';

const LENGTH = 32;

/** Hashes each path and identity, with a counter in source order where they repeat. An identity must hold none of our wording. */
export function withPlaceIds<T extends { readonly at: Place }>(
  places: readonly T[],
  identityOf: (place: T) => readonly unknown[],
): readonly (T & { readonly id: string })[] {
  const seen = new Map<string, number>();
  return [...places.entries()]
    .sort(([, a], [, b]) => comparePlaces(a.at, b.at))
    .map(([index, place]) => {
      const identity = JSON.stringify([place.at.path, ...identityOf(place)]);
      const repeated = seen.get(identity) ?? 0;
      seen.set(identity, repeated + 1);
      return { index, place: { ...place, id: hash('sha256', `${identity}${repeated}`).slice(0, LENGTH) } };
    })
    .sort((a, b) => a.index - b.index)
    .map(({ place }) => place);
}

/** Pairs earlier items with current ones, one to one. The gates and the comparison of reviews use it. */

/** One round of pairing. An item without a key takes no part in it. */
export interface Round<T> {
  readonly keyOf: (item: T) => string | undefined;
  readonly allows?: (earlier: T, current: T) => boolean;
}

/** Maps each current item to its earlier partner. Among equal candidates, the first in the list wins. */
export function pair<T>(earlier: readonly T[], current: readonly T[], rounds: readonly Round<T>[]): ReadonlyMap<T, T> {
  const partners = new Map<T, T>();
  const free = new Set(earlier);
  for (const { keyOf, allows } of rounds) {
    if (partners.size === current.length) break;
    const waiting = new Map<string | undefined, Set<T>>();
    for (const item of free) {
      const key = keyOf(item);
      if (key !== undefined) waiting.getOrInsertComputed(key, () => new Set()).add(item);
    }
    for (const item of current) {
      const candidates = partners.has(item) ? undefined : waiting.get(keyOf(item));
      if (candidates === undefined) continue;
      for (const candidate of candidates) {
        if (allows?.(candidate, item) === false) continue;
        partners.set(item, candidate);
        candidates.delete(candidate);
        free.delete(candidate);
        break;
      }
    }
  }
  return partners;
}

/** Pairs earlier findings with current ones, one to one. The baseline and the comparison of reviews both use it. */
import type { Finding, Traits } from '../../rules/shared/core/finding.ts';

/** What is known of a finding on either side. One without traits is paired by its fingerprint or key alone. */
export interface Identity {
  readonly path: string;
  readonly rule: string;
  readonly fingerprint: string;
  readonly key: string;
  readonly traits?: Traits;
}

/** One round of pairing. An item without a key takes no part in it. */
export interface Round<T> {
  readonly keyOf: (item: T) => string | undefined;
  readonly allows?: (earlier: T, current: T) => boolean;
}

/** Whether a file is in the repository now. */
export type Exists = (path: string) => boolean;

export function identityOf({ location, rule, fingerprint, baselineKey, traits }: Finding): Identity {
  return { path: location.path, rule, fingerprint, key: baselineKey ?? fingerprint, ...(traits && { traits }) };
}

/** The most cleared scopes or sites that a finding lists. Keeps the size of a report linear in the number of findings. */
export const MAX_CLEARED = 32;

/** The function, route and address of a finding. Unknown for one that was stored without its route. */
export function siteOf(traits: Pick<Traits, 'scope' | 'route' | 'target'> | undefined): string | undefined {
  return traits?.route === undefined ? undefined : traits.scope + traits.route + traits.target;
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
      if (key !== undefined) waiting.set(key, (waiting.get(key) ?? new Set<T>()).add(item));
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

/** The rounds for findings. The most exact come first, so that a copy never takes the partner of its original. */
export function findingRounds(exists: Exists): readonly Round<Identity>[] {
  const wasNotFixed = (earlier: Identity, current: Identity): boolean =>
    current.traits?.clearedIn?.includes(earlier.traits?.scope ?? '') !== true && isNotClearedAtSite(earlier, current);
  const hasMoved = (earlier: Identity, current: Identity): boolean => wasNotFixed(earlier, current) && !exists(earlier.path);
  const inPlace = (likeness: Likeness): Round<Identity> => ({ keyOf: keyBy(likeness, (path) => path), allows: wasNotFixed });
  const moved = (likeness: Likeness, places: readonly Place[]): readonly Round<Identity>[] =>
    places.map((place) => ({ keyOf: keyBy(likeness, place), allows: hasMoved }));
  const exact = [sameCode('fingerprint', onRoute(edited)), sameCode('key', onRoute(edited))];
  const looser: readonly Round<Identity>[] = [
    ...[unchanged, edited].map(onRoute).map(inPlace),
    sameCode('key', ({ route, target }) => (route === undefined ? undefined : [target])),
    sameCode('key', onRoute(addressEdited)),
    sameCode(
      'key',
      onRoute(() => []),
    ),
    // Fingerprints number equal code by its order, so they decide only what routes and addresses have left open.
    { keyOf: ({ fingerprint }) => fingerprint, allows: isNotClearedAtSite },
    { keyOf: ({ key }) => key, allows: isNotClearedAtSite },
    inPlace(unchanged),
    ...moved(onRoute(unchanged), [withoutExtension, stemOf, anywhere]),
    ...moved(unchanged, [withoutExtension, stemOf, anywhere]),
    ...[edited, renamed, calleeRenamed, ifSpecific(sameTarget), onRoute(addressEdited)].map(inPlace),
    { ...inPlace(onRoute(withWrites)), allows: (earlier, current) => sharesWrites(earlier, current) && wasNotFixed(earlier, current) },
    ...moved(edited, [withoutExtension, stemOf]),
    ...moved(renamed, [withoutExtension, stemOf]),
    ...[edited, renamed].flatMap((likeness) => moved(ifSpecific(likeness), [anywhere])),
    ...[calleeRenamed, ifSpecific(sameTarget)].flatMap((likeness) => moved(likeness, [withoutExtension, stemOf])),
    { ...inPlace(onRoute(sameEndpoint)), allows: (a, b) => wasNotFixed(a, b) && isNotClearedAtSite(atEndpoint(a), b) },
    { ...inPlace(onRoute(sameScope)), allows: movedIntoHelper },
  ];
  return [...exact.map(withSameWrites), ...exact, ...looser.flatMap((round) => [withSameWrites(round), round])];
}

/** What a finding keeps when its code moves unchanged out of a file that remains. An entry cannot tell an edit from other code. */
export function moveKey({ rule, traits }: Pick<Identity, 'rule' | 'traits'>): string | undefined {
  return traits && unchanged(traits)?.concat(rule).join('\n');
}

/** Two retries or locks may differ only in their later writes. If they exchanged entries, one would seem to have gained a write. */
function withSameWrites(round: Round<Identity>): Round<Identity> {
  return { ...round, keyOf: (item) => item.traits?.writes && round.keyOf(item)?.concat(`\n${item.traits.writes.length}`) };
}

/** The target of a retry or lock names its first write, which may have moved. The writes of one side must all be on the other. */
function sharesWrites(earlier: Identity, current: Identity): boolean {
  const [before = [], now = []] = [earlier.traits?.writes, current.traits?.writes];
  const isWithin = (some: readonly string[], all: readonly string[]): boolean => some.length > 0 && some.every((one) => all.includes(one));
  return isWithin(before, now) || isWithin(now, before);
}

/** The call that was reported is now the only remote call of the helper that is reported. */
function movedIntoHelper({ traits: before }: Identity, { traits: now }: Identity): boolean {
  if (before === undefined || before.generic === true) return false;
  return now?.through?.includes(before.shape ?? before.target) === true;
}

function atEndpoint(item: Identity): Identity {
  return item.traits?.endpoint === undefined ? item : { ...item, traits: { ...item.traits, loose: item.traits.endpoint } };
}

/** A call that is still there, and fixed, vouches for no call at another site. A full list may have left it out. */
function isNotClearedAtSite({ traits: before }: Identity, { traits: now }: Identity): boolean {
  const site = siteOf(before && { ...before, target: before.loose ?? before.target });
  if (site === undefined || now?.clearedSites === undefined || siteOf(before) === siteOf(now)) return true;
  return now.clearedSites.length < MAX_CLEARED && !now.clearedSites.includes(site);
}

function sameCode(id: 'fingerprint' | 'key', likeness: Likeness): Round<Identity> {
  return { keyOf: (item) => item.traits && likeness(item.traits)?.concat(item[id]).join('\n'), allows: isNotClearedAtSite };
}

/** The traits that must be equal. */
type Likeness = (traits: Traits) => readonly string[] | undefined;
/** The part of a path that must be equal. */
type Place = (path: string) => string;

const unchanged: Likeness = ({ target, scope, code }) => [target, scope, code];
const edited: Likeness = ({ target, scope }) => [target, scope];
const renamed: Likeness = ({ target, code }) => [target, code];
const sameTarget: Likeness = ({ target }) => [target];
const calleeRenamed: Likeness = ({ reaches, scope }) => (reaches === undefined ? undefined : [reaches, scope]);
const addressEdited: Likeness = ({ loose, target, scope }) => [loose ?? target, scope];
const sameEndpoint: Likeness = ({ endpoint, scope }) => (endpoint === undefined ? undefined : [endpoint, scope]);
const sameScope: Likeness = ({ scope }) => [scope];
const withWrites: Likeness = ({ writes, scope }) => writes && [scope];
const onRoute =
  (likeness: Likeness): Likeness =>
  (traits) =>
    traits.route === undefined ? undefined : likeness(traits)?.concat(traits.route);
const ifSpecific =
  (likeness: Likeness): Likeness =>
  (traits) =>
    traits.generic === true ? undefined : likeness(traits);

const anywhere: Place = () => '';
const withoutExtension: Place = (path) => path.replace(/\.\w+$/, '');

/** `pay` for `src/pay.js` and for `lib/pay/index.ts`. */
export function stemOf(path: string): string {
  return (
    withoutExtension(path)
      .split('/')
      .findLast((name) => name !== 'index') ?? ''
  );
}

function keyBy(likeness: Likeness, place: Place): Round<Identity>['keyOf'] {
  return ({ rule, path, traits }) => {
    const parts = traits && likeness(traits);
    return parts && [rule, place(path), ...parts].join('\n');
  };
}

/**
 * Pairs by the diff what the hashes have left over. A finding or hotspot takes the place of one whose code the change moved,
 * or that it removed from the same lines. One that the change fixed makes room for no other.
 */
import type { Finding, Judgement, Traits } from '../../rules/shared/core/finding.ts';
import { groupBy } from '../base/group-by.ts';
import { oncePerObject, remembering } from '../base/memoise-by-key.ts';
import { isWorse, movesOtherMoney, pair, type Round } from '../baseline/index.ts';
import type { CallEvent } from '../extract/file-facts.ts';
import type { Location } from '../link/index.ts';
import { callTarget, writeTarget } from './call-target.ts';
import { destinationOf } from './departures.ts';
import type { SourceFile } from './facts-cache.ts';
import { areSimilar, hunksBetween, isChanged, placesAt, type Hunks } from './hunks.ts';
import { parserOf } from './parser-of.ts';
import { callsOf, traitsIn, type FileAt, type Reported } from './traits.ts';

export type Item = Reported & Pick<Finding, 'traits'>;

/** One version of the repository. */
export interface Version<T> {
  readonly unpaired: readonly T[];
  /** The sites that a rule found sound, could not decide, or was told to ignore. */
  readonly passing: readonly Pick<Judgement, 'rule' | 'location'>[];
  /** Empty for a file that is gone; undefined for one that cannot be analysed in full. */
  readonly textOf: (path: string) => string | undefined;
}

export interface Partners<T> {
  readonly earlier: T;
  readonly current: T;
  /** Its code was replaced where it stands. Otherwise it has moved, or is unchanged. */
  readonly isEdited: boolean;
}

interface Site<T extends Item = Item> {
  readonly item: T;
  readonly file: SourceFile;
  readonly traits: Traits;
  /** The call that it is about. */
  readonly call: CallEvent | undefined;
}

/** Pairs current items with earlier ones, one to one. */
export function carryOver<T extends Item>(earlier: Version<T>, current: Version<T>): readonly Partners<T>[] {
  const fileNow = parserOf(current.textOf);
  const change = new Change(earlier, current, fileNow);
  const moved = (partsOf: (site: Site) => readonly string[] | undefined, isAlike?: Round<Site>['allows']): Round<Site> => ({
    keyOf: (site) => partsOf(site)?.concat(site.item.rule).join('\n'),
    allows: (old, site) => isAlike?.(old, site) !== false && change.hasLeft(old, site),
  });
  const replaced = (partOf: (site: Site) => string | undefined): Round<Site> => ({
    keyOf: (site) => partOf(site)?.concat('\n', site.item.rule),
    allows: (old, site) => change.isInPlaceOf(old, site) && isNoWorse(old, site),
  });
  const rounds: Readonly<Record<string, Round<Site>>> = {
    // A function moves to another file, and the old file remains.
    moved: moved(({ traits }) => [traits.target, traits.scope, traits.code]),
    // It is also renamed, or its call gains a header.
    movedAndEdited: moved(({ traits }) => (traits.generic ? undefined : [traits.target]), isSameWork),
    // `fetch('/rates')` becomes `undici.fetch('/rates')`, below an added `fetch('/tides')`.
    sameRequest: replaced(requestOf),
    // The call gets another host. An added one beside it, which is more or less severe, does not take its partner.
    sameSeverity: replaced(({ traits }) => traits.severity),
    // The call now goes to localhost, which is less severe.
    sameHunk: replaced(() => ''),
    // A move turns a local constant or client into an import or a parameter, which changes the target.
    movedFromItsOperands: moved(({ traits }) => [traits.code], mayBeSameCall),
  };
  const partners = pair<Site<T>>(sitesOf(earlier, parserOf(earlier.textOf)), sitesOf(current, fileNow), Object.values(rounds));
  return [...partners].map(([site, old]) => ({
    earlier: old.item,
    current: site.item,
    isEdited: site.traits.code !== old.traits.code && change.isInPlaceOf(old, site),
  }));
}

/** What the diff says of an earlier site and a current one. */
class Change {
  readonly #earlier: Version<Item>;
  readonly #current: Version<Item>;
  readonly #fileNow: FileAt;
  /** By the earlier path, then by the current one. */
  readonly #files = remembering((from) => remembering((to) => this.#compare(from, to)));

  constructor(earlier: Version<Item>, current: Version<Item>, fileNow: FileAt) {
    this.#earlier = earlier;
    this.#current = current;
    this.#fileNow = fileNow;
  }

  /** Whether both lie in one replaced hunk, or on one unchanged line. A fix may be anywhere in the file, as in a new helper. */
  isInPlaceOf(old: Site, site: Site): boolean {
    const { path, hunks } = this.#successorOf(old, site);
    if (path !== site.item.location.path || hunks?.isExact !== true) return false;
    const isInPlace = overlap(placesAt(hunks.before, old.item.location), placesAt(hunks.now, site.item.location));
    return isInPlace && !this.#passesMore(old, path, () => true) && !this.#keepsCall(old, path, hunks);
  }

  /** Whether the earlier code is gone from its lines. A copy leaves it there, even if the change also fixes it. */
  hasLeft(old: Site, site: Site): boolean {
    const { path, hunks } = this.#successorOf(old, site);
    const places = placesAt(hunks?.before ?? [], old.item.location);
    if (hunks === undefined || !places.some(isChanged)) return false;
    // A file that gives up a function may well gain a sound call elsewhere.
    const counts: Counts = (location, side) => path === site.item.location.path || overlap(placesAt(hunks[side], location), places);
    return !this.#passesMore(old, path, counts) && !this.#keepsCall(old, path, hunks);
  }

  /** Whether the rule passes more sites in the file than it did. */
  #passesMore({ item: { rule, location } }: Site, path: string, counts: Counts): boolean {
    const count = (version: Version<Item>, own: string, side: Side): number =>
      (passingByPath(version).get(own) ?? []).filter((one) => one.rule === rule && counts(one.location, side)).length;
    return count(this.#current, path, 'now') > count(this.#earlier, location.path, 'before');
  }

  /** Whether the old lines still make the call, and no finding is about it: `fetch(URL)` became `getJson(URL)`. */
  #keepsCall({ item, file, call }: Site, path: string, hunks: Hunks): boolean {
    const now = this.#fileNow(path);
    if (call === undefined || now === undefined) return false;
    const [destination, places] = [destinationOf(file, call), placesAt(hunks.before, item.location)];
    const callsIn = (one: SourceFile, side: Side): readonly CallEvent[] =>
      (callsByDestination(one).get(destination) ?? []).filter((other) => places.includes(hunks[side][lineOf(one, other)] ?? NaN));
    const uncited = callsIn(now, 'now').filter(({ span }) => !citedStarts(this.#current).has(`${path}:${span[0]}`));
    return uncited.length >= Math.max(1, callsIn(file, 'before').length);
  }

  #successorOf(old: Site, site: Site): Successor {
    return this.#files(old.item.location.path)(site.item.location.path);
  }

  /** A file that is gone lives on in a new one that is like it. */
  #compare(from: string, to: string): Successor {
    const [before, now] = [this.#earlier.textOf(from), this.#current.textOf(to)];
    if (before === undefined || now === undefined) return { path: from, hunks: undefined };
    const isRenamed = this.#current.textOf(from) === '' && this.#earlier.textOf(to) === '' && areSimilar(before, now);
    return from === to || isRenamed ? { path: to, hunks: hunksBetween(before, now) } : this.#files(from)(from);
  }
}

type Side = 'before' | 'now';
type Counts = (location: Location, side: Side) => boolean;

const passingByPath = oncePerObject(({ passing }: Version<Item>) => groupBy(passing, ({ location }) => location.path));
const callsByDestination = oncePerObject((file: SourceFile) => groupBy(file.facts.calls, (call) => destinationOf(file, call)));
const citedStarts = oncePerObject(({ unpaired }: Version<Item>): ReadonlySet<string> => {
  const cited = unpaired.flatMap((item) => [item, ...item.related]);
  return new Set(cited.map(({ location: { path, start } }) => `${path}:${start.offset}`));
});

/** What has become of a file. */
interface Successor {
  readonly path: string;
  /** Undefined if either text cannot be analysed in full. */
  readonly hunks: Hunks | undefined;
}

function sitesOf<T extends Item>({ unpaired }: Version<T>, fileAt: FileAt): readonly Site<T>[] {
  return unpaired.flatMap((item) => {
    const file = fileAt(item.location.path);
    if (file === undefined) return [];
    return { item, file, traits: item.traits ?? traitsIn(file, [], fileAt)(item), call: callsOf(file, item).at(-1) };
  });
}

/** Where money is at stake and no writes are listed, the call itself is the write. */
function isNoWorse(old: Site, site: Site): boolean {
  const [before, now] = [old.traits, site.traits];
  const isSameCall = requestOf(old) === requestOf(site) || (before.loose ?? before.target) === (now.loose ?? now.target);
  const paysOtherwise = site.item.stakes === 'money' && now.writes === undefined && !isSameCall;
  return !paysOtherwise && !movesOtherMoney(before, now) && !isWorse(before, now);
}

/** Two payments may call the same method, so one must also keep its function's name or its code. */
function isSameWork({ traits: before }: Site, { traits: now }: Site): boolean {
  return now.money !== true || before.scope === now.scope || before.code === now.code;
}

/** Equal code stays in its file or keeps its function's name, and names no other URL or path. */
function mayBeSameCall(old: Site, site: Site): boolean {
  const isNear = old.item.location.path === site.item.location.path || old.traits.scope === site.traits.scope;
  const addresses = [old, site].map(({ file, call }) => (call === undefined ? '' : callTarget(file, call).address));
  // These read the same in every file, unlike a constant that may be local or imported.
  const urls = addresses.filter((address) => address.includes('://') || address.startsWith('process.env.'));
  // `${API}/users/${id}` ends in `users`, however `API` is spelled. An end with a dot, as in `config.TABLE`, may stand for any.
  const lastSegments = addresses.flatMap((address) => address.match(/(?<!\/)\/[\w.-]+(?=\/|$)/g)?.at(-1) ?? []);
  const ends = lastSegments.filter((segment) => !segment.includes('.'));
  return isNear && new Set(urls).size <= 1 && new Set(ends).size <= 1;
}

/** The method and address of its call, without the client. */
function requestOf({ file, call }: Site): string | undefined {
  return call && writeTarget(file, call);
}

/** Counted from 0. */
function lineOf({ facts }: SourceFile, { span }: CallEvent): number {
  return facts.lineStarts.findLastIndex((start) => start <= span[0]);
}

function overlap(some: readonly number[], others: readonly number[]): boolean {
  return some.some((place) => others.includes(place));
}

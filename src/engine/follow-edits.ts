/** Pairs findings or hotspots by what only the sources of both versions show: that code left a file, or that a client was edited. */
import type { Traits } from '../../rules/shared/core/finding.ts';
import { append } from '../base/group-by.ts';
import { oncePerObject, remembering } from '../base/memoise-by-key.ts';
import { pair, type Round } from '../baseline/index.ts';
import type { CallEvent } from '../extract/file-facts.ts';
import { extract, spansAround } from '../extract/index.ts';
import { callTarget, clientTarget, writeTarget, type ClientTarget } from './call-target.ts';
import { destinationOf, hasLost } from './departures.ts';
import type { SourceFile } from './facts-cache.ts';
import { languageOf } from './language.ts';
import { callsOf, scopeAt, traitsIn, type FileAt, type Reported } from './traits.ts';

/** One version of the repository. */
export interface Version<T> {
  readonly unpaired: readonly T[];
  /** Empty for a file that is gone; undefined for one that cannot be analysed in full. */
  readonly textOf: (path: string) => string | undefined;
}

interface Site<T extends Reported = Reported> {
  readonly reported: T;
  readonly file: SourceFile;
  readonly traits: Traits;
  /** The call that the site is about. A fix of the site leaves it in place. */
  readonly call: CallEvent | undefined;
  readonly client: ClientTarget | undefined;
}

/** Maps current items to their earlier partners, one to one. */
export function followEdits<T extends Reported>(earlier: Version<T>, current: Version<T>): ReadonlyMap<T, T> {
  const currentFile = parserOf(current.textOf);
  const allows = departureCounter(currentFile);
  const moved = (likeness: (traits: Traits) => readonly string[] | undefined): Round<Site> => ({
    keyOf: ({ reported, traits }) => likeness(traits)?.concat(reported.rule).join('\n'),
    allows,
  });
  const partners = pair<Site<T>>(sitesOf(earlier, parserOf(earlier.textOf)), sitesOf(current, currentFile), [
    moved(({ target, scope, code }) => [target, scope, code]),
    moved(({ target, code, generic }) => (generic ? undefined : [target, code])),
    moved(({ target, scope, generic }) => (generic ? undefined : [target, scope])),
    // A move can turn a local constant or client into an import, which changes the target.
    { ...moved(({ scope, code }) => [scope, code]), allows: (a, b) => !haveOtherUrls(a, b) && allows(a, b) },
    { keyOf: addressKey, allows },
    {
      keyOf: ({ reported, traits, client }) => client && [reported.rule, reported.location.path, traits.scope, client.factory].join('\n'),
      allows: isSameClient,
    },
    { keyOf: clientCallKey },
  ]);
  return new Map([...partners].map(([now, before]) => [now.reported, before.reported]));
}

/** Code that was both renamed and edited as it moved is recognised only by the address that it calls. */
function addressKey({ reported, traits, file, call }: Site): string | undefined {
  const target = call && callTarget(file, call);
  if (target === undefined || target.generic || target.address === '') return undefined;
  return [reported.rule, traits.target, target.text].join('\n');
}

/** `api.get('/a')` may become `getApi().get('/a')`. The evidence says in which file the client is created. */
function clientCallKey({ reported: { messageId, location, related }, traits, file, call }: Site): string | undefined {
  if (messageId !== 'callOnClient' || call === undefined) return undefined;
  return [location.path, traits.scope, traits.route, related[0]?.location.path, writeTarget(file, call)].join('\n');
}

export function parserOf(textOf: Version<unknown>['textOf']): FileAt {
  const parse = remembering((path): SourceFile => {
    const text = textOf(path) ?? '';
    return { text, facts: extract({ text, language: languageOf(path) }) };
  });
  return (path) => (textOf(path) === undefined ? undefined : parse(path));
}

function sitesOf<T extends Reported>({ unpaired }: Version<T>, fileAt: FileAt): readonly Site<T>[] {
  return unpaired.flatMap((reported) => {
    const { path, start, end } = reported.location;
    const file = fileAt(path);
    if (file === undefined) return [];
    const own = callsOf(file, reported).at(-1);
    const call =
      own ??
      file.facts.calls.find(({ span }) => start.offset <= span[0] && span[1] <= end.offset) ??
      spansAround(file.facts.calls, start.offset).at(-1);
    return { reported, file, call, traits: traitsIn(file, [], () => undefined)(reported), client: own && clientTarget(file, own) };
  });
}

/** Accepts as many moves out of a file as it has lost calls of that kind. A copy loses none, even if the original was fixed. */
function departureCounter(currentFile: FileAt): (earlier: Site, current: Site) => boolean {
  const accepted = new Map<string, number>();
  return (earlier, current) => {
    const { file, call, traits, reported } = earlier;
    const { path, start, end } = reported.location;
    const remaining = path === current.reported.location.path ? undefined : currentFile(path);
    if (remaining === undefined) return false;
    if (call === undefined) {
      return hasLost(remaining, traits.scope, file.text.slice(start.offset, end.offset));
    }
    const destination = destinationOf(file, call);
    const scope = scopeAt(file, call.span[0]);
    const [before = [], after = []] = [file, remaining].map((one) => scopesByDestination(one).get(destination));
    const inScope = (scopes: readonly string[]): number => scopes.filter((one) => one === scope).length;
    const key = [reported.rule, path, destination].join('\n');
    const count = accepted.get(key) ?? 0;
    if (count >= before.length - after.length || inScope(after) >= inScope(before)) return false;
    accepted.set(key, count + 1);
    return true;
  };
}

const scopesByDestination = oncePerObject((file: SourceFile): ReadonlyMap<string, readonly string[]> => {
  const index = new Map<string, string[]>();
  for (const call of file.facts.calls) append(index, destinationOf(file, call), scopeAt(file, call.span[0]));
  return index;
});

function haveOtherUrls(...sites: readonly Site[]): boolean {
  const addresses = sites.map(({ file, call }) => (call === undefined ? '' : callTarget(file, call).address));
  return new Set(addresses.filter(isFixedAddress)).size > 1;
}

/** It reads the same in every file, unlike a constant that may be local or imported. */
function isFixedAddress(address: string): boolean {
  return address.includes('://') || address.startsWith('process.env.');
}

/** No address was replaced, and the file has no more such clients than before. */
function isSameClient(earlier: Site, current: Site): boolean {
  const isWithin = (a: Site, b: Site): boolean => a.client?.peers.every((peer) => b.client?.peers.includes(peer)) === true;
  const count = ({ file, client }: Site): number =>
    file.facts.calls.filter((call) => clientTarget(file, call)?.factory === client?.factory).length;
  return (isWithin(earlier, current) || isWithin(current, earlier)) && count(current) <= count(earlier);
}

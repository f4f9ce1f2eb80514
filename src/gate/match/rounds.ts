/** The rounds that recognise a finding by its hashes. The most exact come first, so that a copy never takes the partner of its original. */
import { MAX_CLEARED, siteOf, stemOf, type Identity } from './identity.ts';
import type { Round } from './pair.ts';
import { isWorse } from './worse.ts';

/** Whether a file is in the repository now. */
export type Exists = (path: string) => boolean;

type Part = 'path' | 'stem' | 'fingerprint' | 'key' | 'scope' | 'route' | 'target' | 'loose' | 'code' | 'sends';
type Condition = (earlier: Identity, current: Identity, exists: Exists) => boolean;

interface Row {
  /** What must be equal, beside the rule. */
  readonly same: readonly Part[];
  readonly onlyIf?: readonly Condition[];
}

const SITE: readonly Part[] = ['scope', 'route', 'target'];
/** The hash of a finding outside any route. An entry that was stored without its route is compared as if it had this one. */
const NO_ROUTE = '4f53cda18c2b';

const SAME_CODE: Readonly<Record<string, Row>> = {
  // Lines are added above the call.
  untouched: { same: ['fingerprint', ...SITE] },
  // `fetch(url)` becomes `fetch(url, { headers })`.
  payloadEdited: { same: ['path', ...SITE] },
  // `pay.js` becomes `lib/pay.ts`, and is also copied to `refund.js`.
  fileMoved: { same: ['stem', 'code', ...SITE], onlyIf: [fileIsGone, isNotFixed] },
  // `pay.js` becomes `billing.js`, or is split in two.
  fileRenamed: { same: ['code', ...SITE], onlyIf: [fileIsGone, isNotFixed] },
  // `charge()` becomes `collect()`, or the call moves to another function or route of its file.
  movedInFile: { same: ['path', 'target'], onlyIf: [isAlike, isNotFixed] },
  // A stored review has neither traits nor keys.
  sameFingerprint: { same: ['fingerprint'], onlyIf: [siteIsNotFixed] },
  // `fetch(url)` is reformatted, and the constant `url` gets another value.
  sameText: { same: ['key'], onlyIf: [siteIsNotFixed] },
  // `process.env.STOCK_URL` becomes `settings.STOCK_URL`, or `/v1/` becomes `/v2/`.
  addressRespelled: { same: ['path', 'scope', 'route', 'loose'], onlyIf: [isNotFixed] },
  // The address moves into a constant of another file, or `retry(() => axios.post(url))` becomes `retry(() => post(url))`.
  sameRequests: { same: ['path', 'scope', 'route', 'sends'], onlyIf: [namesPeer, isNotFixed] },
  // `pay.js` becomes `pay.ts`, its function is renamed, and the call gains a header.
  fileMovedAndEdited: { same: ['stem', 'target'], onlyIf: [fileIsGone, isAlike, isNotFixed] },
  // `pay.js` becomes `billing.js`, and `charge()` becomes `collect()`.
  fileRenamedAndEdited: { same: ['target'], onlyIf: [fileIsGone, namesPeer, keepsNameOrCode, isNotFixed] },
};

// The call in `charge()` gets another host, or another client.
const SAME_FUNCTION: Row = { same: ['path', 'scope', 'route'], onlyIf: [mayBeEdit, isNotFixed] };

/** The rounds for a host that has both texts, and pairs the rest by their diff. */
export function sameCodeRounds(exists: Exists): readonly Round<Identity>[] {
  return Object.values(SAME_CODE).flatMap((row) => roundsOf(row, exists));
}

/** The rounds for stored findings. Without a diff, a named function or route stands for the replaced lines. */
export function findingRounds(exists: Exists): readonly Round<Identity>[] {
  return [...sameCodeRounds(exists), ...roundsOf(SAME_FUNCTION, exists)];
}

/** Findings of equal weight pair first. If two similar ones exchanged partners, one would seem to have got worse. */
function roundsOf({ same, onlyIf = [] }: Row, exists: Exists): readonly Round<Identity>[] {
  const keyOf = (item: Identity): string | undefined => {
    const parts = same.map((part) => valueOf(item, part));
    return parts.includes(undefined) ? undefined : [item.rule, ...parts].join('\n');
  };
  const allows = (earlier: Identity, current: Identity): boolean => onlyIf.every((holds) => holds(earlier, current, exists));
  return [
    { keyOf, allows: (earlier, current) => weighsTheSame(earlier, current) && allows(earlier, current) },
    { keyOf, allows },
  ];
}

function valueOf(item: Identity, part: Part): string | undefined {
  if (part === 'stem') return stemOf(item.path);
  if (part === 'route') return item.traits?.route ?? NO_ROUTE;
  if (part === 'sends') return item.traits?.sends?.length ? item.traits.sends.map(({ value }) => value).join() : undefined;
  if (part === 'loose') return item.traits?.loose ?? item.traits?.target;
  return part === 'path' || part === 'fingerprint' || part === 'key' ? item[part] : item.traits?.[part];
}

function weighsTheSame({ traits: before }: Identity, { traits: now }: Identity): boolean {
  const isAsSevere = (before?.severity ?? now?.severity) === now?.severity;
  return before?.writes?.length === now?.writes?.length && isAsSevere && !isWorse(before, now);
}

function fileIsGone({ path }: Identity, _current: Identity, exists: Exists): boolean {
  return !exists(path);
}

function keepsNameOrCode({ traits: before }: Identity, { traits: now }: Identity): boolean {
  return before?.scope === now?.scope || before?.code === now?.code;
}

/** Unrelated calls share a target that names no peer, as `fetch(url)` does. */
function namesPeer({ traits }: Identity): boolean {
  return traits?.generic !== true;
}

function isAlike(earlier: Identity, current: Identity): boolean {
  return namesPeer(current) || keepsNameOrCode(earlier, current);
}

function mayBeEdit({ traits: before }: Identity, { traits: now }: Identity): boolean {
  return before !== undefined && now?.nonePasses === true && !isWorse(before, now);
}

/** A call that is still there, and fixed, vouches for no call in another function or at another site. */
function isNotFixed(earlier: Identity, current: Identity): boolean {
  return current.traits?.clearedIn?.includes(earlier.traits?.scope ?? '') !== true && siteIsNotFixed(earlier, current);
}

/** A full list may have left the fixed call out. */
function siteIsNotFixed({ traits: before }: Identity, { traits: now }: Identity): boolean {
  const site = siteOf(before && { ...before, target: before.loose ?? before.target });
  if (site === undefined || now?.clearedSites === undefined || siteOf(before) === siteOf(now)) return true;
  return now.clearedSites.length < MAX_CLEARED && !now.clearedSites.includes(site);
}

import type { Finding } from '../../rules/shared/core/finding.ts';
import type { BaselineEntry } from './format.ts';
import { findingRounds, identityOf, pair, siteOf, type Exists } from './pair.ts';

/** The accepted findings of a repository. */
export class Baseline {
  readonly entries: readonly BaselineEntry[];

  constructor(entries: readonly BaselineEntry[]) {
    // A merge can leave an entry in the file twice; it still accepts one finding.
    this.entries = [...new Map(entries.map((entry) => [entry.fingerprint, entry])).values()];
  }
}

/** The entry that accepts each finding. */
export type Matches = ReadonlyMap<Finding, BaselineEntry>;

/**
 * Pairs findings with entries; give it all findings of a file at once. Where two fit an entry equally, the first gets it.
 * A suppressed finding is accepted by its comment: it needs no entry and uses none.
 */
export function matchBaseline({ entries }: Baseline, findings: readonly Finding[], exists: Exists): Matches {
  const open = new Map(findings.filter(isOpen).map((finding) => [identityOf(finding), finding]));
  const partners = pair(entries, [...open.keys()], findingRounds(exists));
  return new Map(
    [...open].flatMap(([identity, finding]) => {
      const entry = partners.get(identity);
      return entry === undefined ? [] : [[finding, entry] as const];
    }),
  );
}

/**
 * The findings to report, in their order. When a set of identical findings has grown, any of them may be the new one, so
 * all are kept, except those whose own site is accepted and has not grown. One that has gained a write is kept, and so is a suppressed one.
 */
export function unaccepted(findings: readonly Finding[], matches: Matches): readonly Finding[] {
  const open = findings.filter(isOpen);
  const grown = new Set(open.filter((finding) => !matches.has(finding)).map((finding) => identityOf(finding).key));
  const hasEntryAtSite = (finding: Finding): boolean => {
    const site = siteOf(matches.get(finding)?.traits);
    return site !== undefined && site === siteOf(finding.traits);
  };
  const groupOf = (finding: Finding): string => identityOf(finding).key + (siteOf(finding.traits) ?? '');
  const inDoubt = new Set(open.filter((finding) => grown.has(identityOf(finding).key) && !hasEntryAtSite(finding)).map(groupOf));
  return findings.filter((finding) => !isOpen(finding) || inDoubt.has(groupOf(finding)) || hasNewWrite(finding, matches.get(finding)));
}

/** Whether an accepted retry or lock has gained a write. An entry that lists no `writes` accepts any. */
export function hasNewWrite({ traits }: Finding, entry: BaselineEntry | undefined): boolean {
  const [before, now] = [entry?.traits?.writes, traits?.writes];
  if (before === undefined || now === undefined) return false;
  // Each sign alone is too weak: moving a write can change its hash, and a new name can suggest money.
  const isSwappedForMoney = traits?.money === true && entry?.traits?.money !== true && now.some((write) => !before.includes(write));
  return now.length > before.length || isSwappedForMoney;
}

/** Says why a finding is shown although it has an entry, if a new write is the reason. */
export function newWriteNote(finding: Finding, matches: Matches, source: 'the baseline' | 'the merge base'): string | undefined {
  const entry = matches.get(finding);
  if (!hasNewWrite(finding, entry)) return undefined;
  const [before = 0, now = 0] = [entry?.traits?.writes?.length, finding.traits?.writes?.length];
  if (now <= before) return `is shown again because a write was replaced: it now moves money, and did not in ${source}`;
  const added = now - before === 1 ? 'a write was' : `${now - before} writes were`;
  return `is shown again because ${added} added to it: it now has ${now}, and had ${before} in ${source}`;
}

/** The entry for a finding. It leaves out `clearedIn`, `clearedSites` and `through`, which describe other code. */
export function toEntry(finding: Finding): BaselineEntry {
  const { traits, ...identity } = identityOf(finding);
  if (traits === undefined) return identity;
  const { scope, code, target, route, loose, endpoint, shape, reaches, generic, writes, money } = traits;
  const optional = {
    ...(route && { route }),
    ...(loose && { loose }),
    ...(endpoint && { endpoint }),
    ...(shape && { shape }),
    ...(reaches && { reaches }),
    ...(generic && { generic }),
  };
  return { ...identity, traits: { scope, code, target, ...optional, ...(writes && { writes }), ...(money && { money }) } };
}

function isOpen({ suppression }: Finding): boolean {
  return suppression === undefined;
}

import type { Finding } from '../../rules/shared/core/finding.ts';
import type { BaselineEntry } from './format.ts';
import { findingRounds, identityOf, pair, type Exists } from './pair.ts';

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
 * all are kept. Suppressed findings are always kept.
 */
export function unaccepted(findings: readonly Finding[], matches: Matches): readonly Finding[] {
  const grown = new Set(findings.filter((finding) => isOpen(finding) && !matches.has(finding)).map((finding) => identityOf(finding).key));
  return findings.filter((finding) => !isOpen(finding) || grown.has(identityOf(finding).key));
}

/** The entry for a finding. It leaves out `clearedIn`, which describes other code. */
export function toEntry(finding: Finding): BaselineEntry {
  const { traits, ...identity } = identityOf(finding);
  if (traits === undefined) return identity;
  const { scope, code, target, reaches, generic } = traits;
  return { ...identity, traits: { scope, code, target, ...(reaches !== undefined && { reaches }), ...(generic === true && { generic }) } };
}

function isOpen({ suppression }: Finding): boolean {
  return suppression === undefined;
}

/** Chooses the findings that a report leads with. */
import type { Finding } from '../../../rules/shared/core/finding.ts';
import type { CheckReport } from './check-report.ts';
import { bySeverity, entriesOf, SHORT_REPORT, type TimeoutGroups } from './entries.ts';

const ENTRIES = 3;

export interface FirstFix {
  readonly finding: Finding;
  /** What goes wrong, and how many other findings have the same cause. */
  readonly reason: string;
}

/** The worst finding of each of three different causes, by severity. Low findings are left out. */
export function fixFirst(report: CheckReport, timeoutGroups?: TimeoutGroups): readonly FirstFix[] {
  const entries = entriesOf(report, timeoutGroups);
  if (entries.flatMap(({ findings }) => findings).length <= SHORT_REPORT) return [];
  const named = new Set<string>();
  return entries
    .filter(({ findings: [worst] }) => worst.severity !== 'low')
    .sort((a, b) => bySeverity(a.findings[0], b.findings[0]))
    .flatMap(({ findings: [finding, ...others] }) => {
      const { rule, location, message, what = message, rankReason = what } = finding;
      // A second entry at one line, or with the same words, tells nothing new.
      const keys = [`${location.path}:${location.start.line}`, `${rule} ${rankReason}`];
      if (keys.some((key) => named.has(key))) return [];
      for (const key of keys) named.add(key);
      return { finding, reason: others.length === 0 ? rankReason : `${rankReason} (and ${others.length} more)` };
    })
    .slice(0, ENTRIES);
}

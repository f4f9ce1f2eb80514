/** Chooses the findings that a report leads with. */
import type { Finding } from '../../../rules/finding.ts';
import type { CauseGroup, CheckReport } from './check-report.ts';

/** A report of up to this many findings is read whole. */
export const SHORT_REPORT = 5;
const ENTRIES = 3;

export interface FirstFix {
  readonly finding: Finding;
  /** What goes wrong, and how many other findings have the same cause. */
  readonly reason: string;
}

/** The worst finding of each of the three worst causes, on different lines. Low findings are left out. */
export function fixFirst(report: CheckReport): readonly FirstFix[] {
  const groups = report.causes.map((cause) => findingsOf(cause, report));
  if (groups.flat().length <= SHORT_REPORT) return [];
  const worstFirst = groups
    .flatMap((group) => {
      const finding = group.toSorted(byRank).find(({ severity }) => severity !== 'low');
      return finding ? [{ finding, reason: reasonFor(finding, group.length - 1) }] : [];
    })
    .sort((a, b) => byRank(a.finding, b.finding));
  const lines = worstFirst.map(({ finding: { location } }) => `${location.path}:${location.start.line}`);
  return [...new Set(lines)].slice(0, ENTRIES).flatMap((line) => worstFirst[lines.indexOf(line)] ?? []);
}

export function findingsOf(cause: CauseGroup, { findings }: CheckReport): readonly Finding[] {
  return cause.findings.flatMap((index) => findings[index] ?? []);
}

export function byRank(a: Finding, b: Finding): number {
  return (a.rank ?? 0) - (b.rank ?? 0);
}

function reasonFor({ rankReason, message }: Finding, others: number): string {
  const reason = rankReason ?? message;
  return others === 0 ? reason : `${reason} (and ${others} more)`;
}

/** Sorts the findings of a check into entries: one headline, and the places that one change fixes. */
import type { Place } from '../../../checklist/index.ts';
import type { Finding, Severity, TimeoutGroup } from '../../../rules/shared/core/finding.ts';
import { groupBy } from '../../base/group-by.ts';
import type { CheckReport } from './check-report.ts';
import { placeOf, placeText } from './terminal-text.ts';

/** A report of up to this many findings is read whole. */
export const SHORT_REPORT = 5;
/** Fewer timeouts are as quickly fixed one by one. */
const MIN_TIMEOUTS = 3;
const SEVERITIES: readonly Severity[] = ['critical', 'high', 'medium', 'low'];

type Findings = readonly [Finding, ...Finding[]];

export interface Entry {
  /** Of one rule, the worst first. */
  readonly findings: Findings;
  /** Replace those of the first finding. */
  readonly what?: string;
  readonly fix?: string | undefined;
  /** The code of the project that they all pass through. */
  readonly through?: Place | undefined;
}

export type TimeoutGroups = ReadonlyMap<Finding, TimeoutGroup>;

export function byRank(a: Finding, b: Finding): number {
  return (a.rank ?? 0) - (b.rank ?? 0);
}

export function bySeverity(a: Finding, b: Finding): number {
  return SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity) || byRank(a, b);
}

export function findingsOf({ findings: indexes }: CheckReport['causes'][number], { findings }: CheckReport): readonly Finding[] {
  return indexes.flatMap((index) => findings[index] ?? []);
}

/** The joined timeouts, then the causes in the order of the report. */
export function entriesOf(report: CheckReport, timeoutGroups: TimeoutGroups = new Map()): readonly Entry[] {
  const timeouts = timeoutEntries(timeoutGroups);
  const joined = new Set(timeouts.flatMap(({ findings }) => findings));
  const causes = report.causes.flatMap((cause) => {
    const findings = findingsOf(cause, report).filter((finding) => !joined.has(finding));
    return [...groupBy(findings.sort(bySeverity), ({ rule }) => rule).values()].map((ofRule) => ({
      findings: ofRule,
      through: ofRule.some((finding) => cause.shared && placeText(placeOf(finding)) !== placeText(cause.shared)) ? cause.shared : undefined,
    }));
  });
  return [...timeouts, ...causes];
}

/** The missing timeouts behind one helper, and then those of one library in one package that take the same fix. */
function timeoutEntries(groups: TimeoutGroups): readonly Entry[] {
  const members = [...groups]
    .map(([finding, { library, packageDirectory, fix = finding.fix }]) => {
      const [call] = finding.messageId === 'wrapper' ? finding.related : [];
      return { finding, library, packageDirectory, fix, helper: call && placeOf(call) };
    })
    .sort((a, b) => bySeverity(a.finding, b.finding));
  const joinedBy = (all: typeof members, keyOf: (member: (typeof members)[number]) => string) =>
    [...groupBy(all, (member) => `${keyOf(member)}\n${member.fix ?? ''}`).values()].filter(({ length }) => length >= MIN_TIMEOUTS);
  const byHelper = joinedBy(
    members.filter(({ helper }) => helper),
    ({ helper }) => (helper ? placeText(helper) : ''),
  );
  const taken = new Set(byHelper.flat());
  const byLibrary = joinedBy(
    members.filter((member) => !taken.has(member)),
    ({ library, packageDirectory }) => `${library}\n${packageDirectory}`,
  );
  return [...byHelper, ...byLibrary]
    .map(([first, ...others]): Entry => {
      const scope = first.packageDirectory === '' ? '' : ` in ${first.packageDirectory}`;
      return {
        findings: [first.finding, ...others.map(({ finding }) => finding)],
        what: `${others.length + 1} uses of ${first.library}${scope} have no timeout.`,
        fix: first.fix,
        through: taken.has(first) ? first.helper : undefined,
      };
    })
    .sort((a, b) => bySeverity(a.findings[0], b.findings[0]));
}

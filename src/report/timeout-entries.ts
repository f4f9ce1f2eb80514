/** Joins the missing timeouts of one library in one package, which one change can fix. */
import type { Finding, TimeoutGroup } from '../../rules/finding.ts';
import { groupBy } from './review/group-by.ts';
import { sentencesOf } from './sentences.ts';

/** Fewer findings are as quickly fixed one by one. */
const MIN_FINDINGS = 3;

export interface TimeoutEntry {
  readonly library: string;
  readonly packageDirectory: string;
  readonly findings: readonly Finding[];
  /** Undefined if every call is set apart. */
  readonly fix: string | undefined;
  /** The findings that the fix covers, by the caution that applies to them. The key is empty where there is none. */
  readonly covered: ReadonlyMap<string, readonly Finding[]>;
  /** The others, by their kind and their own fix. */
  readonly apart: ReadonlyMap<string, readonly Finding[]>;
}

interface Member extends TimeoutGroup {
  readonly finding: Finding;
}

export function timeoutEntries(groups: ReadonlyMap<Finding, TimeoutGroup>): readonly TimeoutEntry[] {
  const members = [...groups].map(([finding, group]): Member => ({ ...group, finding }));
  const byLibrary = groupBy(members, ({ library, packageDirectory }) => `${library}\n${packageDirectory}`);
  return [...byLibrary.values()].filter(({ length }) => length >= MIN_FINDINGS).map(entryOf);
}

function entryOf(members: readonly [Member, ...Member[]]): TimeoutEntry {
  const ordinary = members.filter((member) => member.fix !== undefined);
  // The advice for one library can differ, as for pools with and without transactions.
  const [fix] = [...groupBy(ordinary, (member) => member.fix ?? '')].sort(([, a], [, b]) => b.length - a.length)[0] ?? [];
  const isCovered = (member: Member): boolean => fix !== undefined && member.fix === fix;
  const others = members.filter((member) => !isCovered(member));
  return {
    library: members[0].library,
    packageDirectory: members[0].packageDirectory,
    findings: members.map(({ finding }) => finding),
    fix,
    covered: findingsBy(members.filter(isCovered), ({ caution = '' }) => caution),
    apart: findingsBy(others, ({ kind, finding }) => {
      const [what = '', , ...ownFix] = sentencesOf(finding);
      return [kind === undefined ? what : `${kind}, with a duration that suits each.`, ...ownFix].join(' ');
    }),
  };
}

function findingsBy(members: readonly Member[], keyOf: (member: Member) => string): ReadonlyMap<string, readonly Finding[]> {
  const groups = [...groupBy(members, keyOf)].sort(([a], [b]) => (a < b ? -1 : 1));
  return new Map(groups.map(([key, group]) => [key, group.map(({ finding }) => finding)]));
}

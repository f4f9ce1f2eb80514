/** Joins the missing timeouts of one library in one package, which one change can fix. */
import type { Finding, TimeoutGroup } from '../../../rules/finding.ts';
import { groupBy } from '../group-by.ts';

/** Fewer findings are as quickly fixed one by one. */
export const MIN_FINDINGS = 3;

export interface TimeoutEntry {
  readonly library: string;
  readonly packageDirectory: string;
  readonly findings: readonly Finding[];
  /** Undefined if every call is set apart. */
  readonly fix: string | undefined;
  /** First the findings that the fix covers, then the others by their own fix. */
  readonly sections: readonly Section[];
}

interface Section {
  readonly heading: string;
  readonly findings: readonly Finding[];
  /** The clauses of the cautions, each of which applies to some of the findings. */
  readonly cautions: readonly string[];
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
  const covered = members.filter(isCovered);
  const others = groupBy(
    members.filter((member) => !isCovered(member)),
    ownFixOf,
  );
  return {
    library: members[0].library,
    packageDirectory: members[0].packageDirectory,
    findings: members.map(({ finding }) => finding),
    fix,
    sections: [
      ...(covered.length === 0 ? [] : [sectionOf(`The fix covers ${covered.length}:`, covered)]),
      ...[...others].map(([ownFix, group]) => sectionOf(`Fix separately: ${ownFix}`, group)),
    ],
  };
}

function ownFixOf({ ownFix, fix, finding }: Member): string {
  return ownFix ?? fix ?? [finding.what ?? finding.message, finding.fix].filter((part) => part !== undefined).join(' ');
}

function sectionOf(heading: string, members: readonly Member[]): Section {
  // A clause that several cautions end with stays last, and one that another extends is dropped.
  const clauses = [...new Set(members.flatMap(({ caution }) => caution?.split('; ') ?? []).reverse())].reverse();
  const cautions = clauses.filter((clause) => !clauses.some((other) => other !== clause && other.startsWith(clause)));
  return { heading, findings: members.map(({ finding }) => finding), cautions };
}

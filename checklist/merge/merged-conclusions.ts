/** What the reviewers of several reports concluded. An entry that differs between reports is listed for each version. */
import { compareText } from '../model/place.ts';
import type { GuidelineRating, Provenance, Review, TrackedEntry } from '../model/review.ts';
import { joinRepeated } from './join-repeated.ts';
import type { Attributed, MergedConclusions, MergedDecision, MergedReport, MergedRisk } from './merged-review.ts';
import { outcomesIn, recordSubject } from './merged-scopes.ts';

type Part = Provenance & Pick<GuidelineRating, 'risks' | 'closedRisks'>;

/** These depend on the report, and are not what the reviewer wrote. */
const DERIVED: ReadonlySet<string> = new Set([
  'repository',
  'subjects',
  'citations',
  'problem',
  'risks',
  'closedRisks',
  'closedSince',
  'contradictedBy',
  'done',
  'overdue',
]);

/** `ranked` has the worst risk first. */
export function mergedConclusions(reports: readonly MergedReport[], ranked: readonly MergedRisk[], date: string): MergedConclusions {
  const attributed = <T extends Part>(part: T, { repository }: Review, subject: string): T & Attributed => ({
    ...part,
    at: part.entry,
    repository,
    subjects: [subject],
  });
  const merge = <T extends Part>(
    partsOf: (review: Review) => readonly T[],
    subjectOf = ({ label }: MergedReport): string => label,
  ): readonly (T & Attributed)[] =>
    joinParts(
      reports.flatMap((report) => partsOf(report.review).map((part) => attributed(part, report.review, subjectOf(report)))),
      ranked,
    );
  const isLate = ({ due }: TrackedEntry): boolean => due !== undefined && due < date;
  const rankOf = (decision: MergedDecision): number => positionIn(ranked, decision, decision.risks[0]);
  return {
    recommendations: merge(({ conclusion }) => (conclusion?.recommendation ? [conclusion.recommendation] : [])),
    meetings: joinParts(
      reports.flatMap((report) => outcomesIn(report).map(({ meeting, subject }) => attributed(meeting, report.review, subject))),
      ranked,
    ),
    decisions: merge(({ decisions = [] }) => decisions)
      .map((decision) => ({ ...decision, overdue: isLate(decision) }))
      .sort((a, b) => rankOf(a) - rankOf(b)),
    plannedActions: merge(({ plannedActions = [] }) => plannedActions)
      .map((action) => {
        const done = action.done === true && action.risks.length === 0;
        return { ...action, done, overdue: !done && isLate(action) };
      })
      .sort((a, b) => compareText(a.repository.name, b.repository.name) || (a.number ?? 0) - (b.number ?? 0)),
    namedDependencies: merge(({ namedDependencies = [] }) => namedDependencies),
    ratings: merge(
      ({ guidelines }) => guidelines.flatMap(({ number, title, rating }) => (rating ? { ...rating, guideline: number, title } : [])),
      recordSubject,
    ).toSorted((a, b) => a.guideline - b.guideline),
  };
}

/** Each report lists only the risks of its own part, so a joined entry has those of all its reports. */
function joinParts<T extends Part & Attributed>(parts: readonly T[], ranked: readonly MergedRisk[]): readonly T[] {
  return joinRepeated(parts, contentOf).map((part) => {
    const isOwn = ({ repository }: Attributed): boolean => repository.name === part.repository.name;
    const content = contentOf(part);
    const copies = parts.filter((one) => isOwn(one) && one.at.line === part.at.line && contentOf(one) === content);
    const ids = new Set(copies.flatMap(({ risks = [] }) => risks));
    const risks = [...ids].sort((a, b) => positionIn(ranked, part, a) - positionIn(ranked, part, b));
    const closed = [...new Set(copies.flatMap(({ closedRisks = [] }) => closedRisks))];
    const since = new Map(copies.flatMap(({ closedSince = [] }) => closedSince).map((risk) => [risk.id, risk]));
    return {
      ...part,
      ...(since.size > 0 && { closedSince: [...since.values()] }),
      ...(ids.size > 0 && { risks }),
      ...(closed.length > 0 && { closedRisks: closed.filter((id) => !ids.has(id)) }),
    };
  });
}

/** An entry can name a practice or a covered problem, which is no open work and comes last. */
function positionIn(ranked: readonly MergedRisk[], { repository }: Attributed, id: string | undefined): number {
  const index = ranked.findIndex((risk) => risk.repository.name === repository.name && risk.id === id);
  return index < 0 ? ranked.length : index;
}

function contentOf(part: Part): string {
  return JSON.stringify(Object.entries(part).filter(([key]) => !DERIVED.has(key)));
}

/** Ranks the risks of several reports together, those of reviewers included. */
import { compareHarm, compareStakes, type Priority } from '../../rules/ranking.ts';
import { storedReviewerRisks } from '../answers/stored-reviewer-risks.ts';
import { severities } from '../model/severity.ts';
import { compareLeading, harmOf, inReviewersOrder } from '../risks/rank-risks.ts';
import { priorityOf } from '../risks/risk-score.ts';
import { tierOf } from '../risks/system-risks.ts';
import type { MergedReport, MergedRisk } from './merged-review.ts';

/** The order is that of one review. Among equally bad risks, every report's first comes before any report's second. */
export function mergedRisks(reports: readonly MergedReport[]): readonly MergedRisk[] {
  const severityOf = ({ severity }: MergedRisk): number => severities.indexOf(severity);
  const all = reports.flatMap((report) => [...ofReviewers(report), ...ofAnalysis(report)].map((risk, position) => ({ risk, position })));
  const compare = comparisonFor(all.map(({ risk }) => risk));
  let ranked: readonly MergedRisk[] = all
    .sort((a, b) => compare(a.risk, b.risk) || severityOf(a.risk) - severityOf(b.risk) || a.position - b.position)
    .map(({ risk }) => risk)
    .sort((a, b) => compareLeading(a.reviewer, b.reviewer));
  for (const name of new Set(reports.map(({ review }) => review.repository.name)))
    ranked = inReviewersOrder(ranked, ({ repository, reviewer }) => (repository.name === name ? reviewer?.number : undefined));
  return ranked;
}

/** The services of a risk, or else its report. */
export function subjectsOf({ label, prefix, review }: MergedReport, services: readonly string[] = []): readonly string[] {
  return review.service === undefined && services.length > 0 ? services.map((name) => prefix + name) : [label];
}

/** The best order that all the risks allow: reports of earlier releases have no stakes, or no scores either. */
function comparisonFor(risks: readonly MergedRisk[]): (a: MergedRisk, b: MergedRisk) => number {
  if (risks.every(({ stakes }) => stakes !== undefined))
    return (a, b) => compareHarm(mergedPriority(a), mergedPriority(b)) || compareStakes(a, b);
  if (risks.every(({ score }) => score !== undefined)) return (a, b) => (b.score?.total ?? 0) - (a.score?.total ?? 0);
  const tier = (risk: MergedRisk): number => tierOf(risk.stakes === 'money' ? { ...risk, impact: 'money' } : risk);
  return (a, b) => tier(a) - tier(b);
}

function mergedPriority(risk: MergedRisk): Priority {
  return risk.reviewer === undefined ? priorityOf(risk) : harmOf(risk.reviewer);
}

function ofReviewers(report: MergedReport): readonly MergedRisk[] {
  return storedReviewerRisks(report.review).map((reviewer) => {
    const { id, severity, stakes, what, at, count, services } = reviewer;
    return {
      id,
      severity,
      stakes,
      what,
      at,
      count,
      reviewer,
      repository: report.review.repository,
      subjects: subjectsOf(report, services),
    };
  });
}

/** `systemRisks` already leaves out what was dismissed. */
function ofAnalysis(report: MergedReport): readonly MergedRisk[] {
  const { repository, systemRisks, risks } = report.review;
  if (systemRisks !== undefined) {
    return systemRisks.map((risk) => ({ ...risk, reviewer: undefined, repository, subjects: subjectsOf(report, risk.services) }));
  }
  return risks.map(({ rule, severity, message, at, also }) => ({
    id: rule,
    severity,
    what: message,
    at,
    count: also.length + 1,
    reviewer: undefined,
    repository,
    subjects: subjectsOf(report),
  }));
}

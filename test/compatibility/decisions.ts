import type { Review } from '../../checklist/index.ts';

/** What reviewers recorded and its effect, without the wording, numbers and ranks of the analysis. */
export function decisions({ answers = [], hotspotAnswers = [], reviewerRisks = [], triage = [], actions = [] }: Review): object {
  return {
    answers: [...answers, ...hotspotAnswers].map(({ answer, why, by, status, stale, citations = [] }) => {
      return { answer, why, by, status, stale, citations: citations.map((cited) => ({ ...cited, hotspot: undefined })) };
    }),
    risks: new Set(reviewerRisks.map((risk) => ({ ...risk, number: undefined, reason: undefined, rank: undefined, firstPage: undefined }))),
    triage: triage.map(({ id, status, dismissed, citations, target }) => ({ id, status, dismissed, citations, count: target?.count })),
    actions: new Set(actions.map(({ id, kind, owner, due, stale }) => ({ id, kind, owner, due, stale }))),
  };
}

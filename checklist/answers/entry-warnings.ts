import type { LookedAt, Review } from '../model/review.ts';

/** One warning for each entry of `design-review.yml` that needs attention, in the order of the file. */
export function entryWarnings({ answers = [], hotspotAnswers = [], reviewerRisks = [], triage = [] }: Review): LookedAt['warnings'] {
  const risks = reviewerRisks.map(({ entry, problem }) => ({ at: entry, problem }));
  return [...answers, ...hotspotAnswers, ...risks, ...triage]
    .flatMap(({ at, problem }) => (problem === undefined ? [] : [{ path: at.path, line: at.line, message: problem }]))
    .sort((a, b) => a.line - b.line);
}

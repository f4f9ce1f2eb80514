/** Whose ratings and outcome each report has. A service's report that lacks `recordScope` has the repository's. */
import type { MeetingOutcome, Review } from '../model/review.ts';
import type { MergedReport } from './merged-review.ts';

function repositoryLabel({ repository }: Review): string {
  return `${repository.name} (whole repository)`;
}

/** What the report's ratings and outcome were recorded for. */
export function recordSubject({ label, review }: MergedReport): string {
  return review.lacks?.includes('recordScope') ? repositoryLabel(review) : label;
}

/** Its own outcome, and those that it names without counting them. */
export function outcomesIn(report: MergedReport): readonly { readonly meeting: MeetingOutcome; readonly subject: string }[] {
  const { prefix, review } = report;
  const { repository, services = [] } = review.recordScope ?? {};
  return [
    { meeting: review.conclusion?.meeting, subject: recordSubject(report) },
    { meeting: repository?.meeting, subject: repositoryLabel(review) },
    ...services.map(({ service, meeting }) => ({ meeting, subject: prefix + service })),
  ].flatMap(({ meeting, subject }) => (meeting ? { meeting, subject } : []));
}

/** The outcome and the progress of what the report reviewed. */
export function standingOf(review: Review): Pick<MergedReport, 'meeting' | 'progress'> {
  const { conclusion: { meeting } = {}, progress } = review;
  if (review.lacks?.includes('recordScope')) return { progress: { ...progress, rated: 0, finished: false } };
  return { ...(meeting && { meeting }), progress };
}

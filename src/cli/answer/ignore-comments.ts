/** A dismissal counts only in the review, so `answer` prints the comment that says the same to `check` and ESLint. */
import { dismissesFinding, type Review } from '../../../checklist/index.ts';
import type { Change } from '../../answers/record/index.ts';
import { groupBy } from '../../base/group-by.ts';

/** One note for each rule whose findings the change dismisses. */
export function ignoreCommentNotes({ action, entry: { section, id, values } }: Change, review: Review | undefined): readonly string[] {
  const { dismissed, proposed, places = [] } = values;
  if (section !== 'triage' || action === 'removed' || dismissed === undefined || proposed) return [];
  const findings = (review?.findings ?? []).filter((finding) => !finding.suppression && dismissesFinding({ id, places }, finding));
  const reason = dismissed.trim().replace(/\s+/g, ' ');
  return [...groupBy(findings, ({ rule }) => rule)].map(([rule, own]) => {
    const lines = new Set(own.map(({ location }) => `${location.path}:${location.start.line}`));
    return `If check reports it too, put this above ${[...lines].join(', ')}: // fallacies-ignore-next-line ${rule} -- ${reason}`;
  });
}

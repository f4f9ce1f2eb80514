/** Why the record cannot take a saved answer, even with `--overwrite`. The page asks the same of each of its fields. */
import type { Review } from '../../model/review.ts';
import type { Context } from './apply-request.ts';
import type { Entry } from './entries.ts';
import { takesBack, type SavedAnswer } from './request.ts';
import { riskObstacle } from './saved-risks.ts';
import { triageObstacle } from './saved-triage.ts';

/** `review` is that of the page's subject. */
type Today = Pick<Context, 'citations' | 'date'> & { readonly review: Review };

export function isAssignment({ seen: { section, cited, sites } }: SavedAnswer): boolean {
  return !cited && !sites && !isJudgement(section);
}

export function isJudgement(section: Entry['section']): boolean {
  return section === 'guidelines' || section === 'conclusion';
}

/** Why an answer has nowhere to go, or would delete a text for which the page has no box. */
export function obstacleTo(answer: SavedAnswer, entry: Entry | undefined, { review, citations, date }: Today): string | undefined {
  const { holds, gaps, next } = entry?.values ?? {};
  if (takesBack(answer) && (holds ?? gaps ?? next) !== undefined)
    return `The rating has a reviewer's texts. To delete them with it, use \`fallacies answer ${answer.seen.ids[0]} --remove\`.`;
  if (answer.seen.section === 'triage') return triageObstacle(answer, entry?.values ?? {}, review, citations);
  return isAssignment(answer) ? riskObstacle(answer, entry, date) : undefined;
}

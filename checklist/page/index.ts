import { withGuideline } from '../answers/item-of-place.ts';
import type { Review } from '../model/review.ts';
import { notesOf } from './notes.ts';
import { problemsOf } from './problems.ts';
import { progressOf } from './questions.ts';

/** Adds the parts of the checklist page that follow from the rest of the review. */
export function withPage(review: Review): Review {
  const reviewerRisks = review.reviewerRisks?.map((risk) => withGuideline(risk, review));
  return {
    ...review,
    ...(reviewerRisks && { reviewerRisks }),
    pageProblems: problemsOf(review),
    pageNotes: notesOf(review),
    progress: progressOf(review),
  };
}

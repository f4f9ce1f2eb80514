import type { Review } from '../model/review.ts';
import { notesOf } from './notes.ts';
import { problemsOf } from './problems.ts';
import { progressOf } from './questions.ts';

/** Adds the parts of the checklist page that follow from the rest of the review. */
export function withPage(review: Review): Review {
  return { ...review, pageProblems: problemsOf(review), pageNotes: notesOf(review), progress: progressOf(review) };
}

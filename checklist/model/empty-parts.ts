import type { Review } from './review.ts';

/** The fields that every new review has, before they are filled. */
export const EMPTY_PARTS = {
  services: [],
  serviceDependencies: [],
  systemRisks: [],
  blindSpots: [],
  questions: [],
  inventory: [],
  openWork: [],
  pageAgenda: [],
  pageDependencies: [],
  pageTables: [],
  pageProblems: [],
  pageQuestions: [],
  pageNotes: [],
  progress: { places: { open: 0, settled: 0, risk: 0 }, rated: 0, finished: false },
} as const satisfies Partial<Review>;

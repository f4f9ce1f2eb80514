/** The places of the checklist page, and the code for which an answer to one holds. */
import type { PageQuestion, QuestionPlace, Review } from '../../checklist/index.ts';
import { subjectOfPlace, type Subject } from '../citations/index.ts';

export interface AskedPlace extends QuestionPlace {
  readonly question: PageQuestion;
  /** Its own id, then its members. */
  readonly ids: readonly [string, ...string[]];
}

/** In the order of the page. */
export function askedPlaces(review: Review | undefined): readonly AskedPlace[] {
  return (review?.pageQuestions ?? []).flatMap((question) =>
    question.places.map((place): AskedPlace => ({ ...place, question, ids: [place.id, ...(place.members ?? [])] })),
  );
}

const ANSWERABLE = new WeakMap<Review, ReadonlyMap<string, Subject>>();

/** Every hotspot and every other place, by its id. */
export function answerableCode(review: Review): ReadonlyMap<string, Subject> {
  let byId = ANSWERABLE.get(review);
  if (byId === undefined) {
    const hotspots = review.guidelines.flatMap(({ items }) => items.flatMap((item) => item.hotspots ?? []));
    byId = new Map([...askedPlaces(review).map(subjectOfPlace), ...hotspots].map((subject) => [subject.fingerprint, subject]));
    ANSWERABLE.set(review, byId);
  }
  return byId;
}

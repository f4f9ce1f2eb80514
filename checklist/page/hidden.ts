/** What the checklist page leaves out, because the team has dealt with it. */
import type { Review } from '../model/review.ts';

/** Beside a meeting document, the page is the evidence and stays whole. */
export function pageHides({ conclusion, decisions = [], guidelines, progress }: Review): Pick<Review, 'pageHides'> {
  if (conclusion?.recommendation !== undefined || decisions.length > 0) return {};
  const decided = guidelines.filter(({ rating }) => rating && !rating.proposed && !rating.stale).map(({ number }) => number);
  // An outcome that cannot tell what is new would hide places that no meeting saw.
  const openPlaces = progress.finished && conclusion?.meeting?.since !== undefined;
  return decided.length > 0 || openPlaces ? { pageHides: { generalQuestions: decided, openPlaces } } : {};
}

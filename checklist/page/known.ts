/** What the items of a guideline know, for a row that has nothing else to say. It reads only the review. */
import type { GuidelineReview, ItemReview, Review } from '../model/review.ts';

const foundNothing = ({ verdict }: ItemReview): boolean => verdict === 'n/a';
const passes = ({ verdict }: ItemReview): boolean => verdict === 'pass';
const seesNoTimeout = ({ evidence }: ItemReview, { serviceDependencies }: Review): boolean =>
  evidence.length > 0 &&
  serviceDependencies.every(({ timeouts }) => timeouts.every(({ state }) => state === 'none' || state === 'default'));

/** A guideline states the first that is true of one of its items. */
const KNOWN: readonly (readonly [id: string, isTrueOf: (item: ItemReview, review: Review) => boolean, fact: string])[] = [
  ['2.6', foundNothing, 'No transaction or lock was seen'],
  ['3.1', foundNothing, 'No retry or consumer was seen'],
  ['4.1', foundNothing, 'No decision by the clock was seen'],
  ['4.3', foundNothing, 'No id from the clock was seen'],
  ['5.1', passes, 'No hardcoded internal address was seen'],
  ['6.1', foundNothing, 'No lock was seen'],
  ['7.3', foundNothing, 'No lock was seen'],
  ['8.3', seesNoTimeout, 'No request timeout was seen, and so no policy'],
  ['8.1', foundNothing, 'No lock was seen'],
];

/** Failing that, what an item could not decide. A verdict that a person gave says nothing of what was seen. */
export function knownOf({ items }: GuidelineReview, review: Review): string | undefined {
  const { answers = [], nothingFound } = review;
  // Where no call was traced, a retry or a lock may well have been missed.
  if (nothingFound !== undefined) return undefined;
  const unanswered = items.filter(({ id }) => !answers.some(({ item }) => item === id));
  const known = KNOWN.find(([id, isTrueOf]) => unanswered.some((item) => item.id === id && isTrueOf(item, review)));
  const undecided = unanswered.flatMap(({ evidence }) => evidence).find(({ verdict, rule }) => verdict === 'unknown' && rule === undefined);
  return known?.[2] ?? undecided?.note.replace(/\.$/, '');
}

/** Compares the recommendation, decisions and ratings of two reviews. */
import type { ConclusionChanges, Decision, EntryChange, RatingChange, Review } from '../model/review.ts';
import { covers } from './comparable.ts';

/** Undefined if nothing has changed. What one review lacks because of its scope is neither new nor removed. */
export function compareConclusions(earlier: Review, current: Review): ConclusionChanges | undefined {
  const { decisions: before = [] } = earlier;
  const { decisions: now = [] } = current;
  const isNew = (decision: Decision): boolean =>
    counterpart(decision, before, now) === undefined && wasAdded(decision.on, earlier, current);
  const isNewlyDecided = (decision: Decision): boolean => {
    const previous = counterpart(decision, before, now);
    if (decision.decided === undefined || decision.proposed) return false;
    return previous
      ? previous.proposed === true || previous.decided !== decision.decided
      : wasAdded(decision.decidedOn ?? decision.on, earlier, current);
  };
  const removed = covers(current, earlier) ? before.filter((decision) => counterpart(decision, now, before) === undefined) : [];
  const isPartial = current.service !== undefined || (current.scope?.paths ?? []).length > 0;
  const whyRemoved = isPartial ? 'Its entry was removed, or none of its risks is open in this part.' : undefined;
  const lists = {
    newDecisions: now.filter(isNew).map((decision) => changeOf(decision, undefined)),
    removedDecisions: removed.map((decision) => changeOf(decision, whyRemoved)),
    decided: now.filter(isNewlyDecided).map((decision) => changeOf(decision, decision.decided)),
    ratings: changedRatings(earlier, current),
  };
  const recommendation = changedRecommendation(earlier, current);
  if (recommendation === undefined && Object.values(lists).every((list) => list.length === 0)) return undefined;
  return { ...lists, ...(recommendation && { recommendation }) };
}

/** The decision with the same id, or else one with the same question whose id was edited. */
function counterpart({ id, question }: Decision, others: readonly Decision[], own: readonly Decision[]): Decision | undefined {
  const wasRenamed = (other: Decision): boolean => other.question === question && !own.some((one) => one.id === other.id);
  return others.find((other) => other.id === id) ?? others.find(wasRenamed);
}

/** Whether an entry that the earlier review lacks was added since, and was not merely outside that review's scope. */
function wasAdded(on: string | undefined, earlier: Review, current: Review): boolean {
  return covers(earlier, current) || (on !== undefined && on > earlier.date);
}

function changeOf({ id, question, entry, by, proposed }: Decision, note: string | undefined): EntryChange {
  return { id, what: question, at: entry, ...(by && { by }), ...(proposed && { proposed }), ...(note && { note }) };
}

function changedRatings(earlier: Review, current: Review): readonly RatingChange[] {
  return current.guidelines.flatMap(({ number, rating: now }, index) => {
    const from = earlier.guidelines[index]?.rating?.rating;
    if (from === now?.rating) return [];
    if (now === undefined ? !covers(current, earlier) : from === undefined && !wasAdded(now.on, earlier, current)) return [];
    return { guideline: number, ...(from && { from }), ...(now && { to: now.rating }), ...(now?.proposed && { proposed: true }) };
  });
}

function changedRecommendation(earlier: Review, current: Review): ConclusionChanges['recommendation'] {
  const before = earlier.conclusion?.recommendation;
  const now = current.conclusion?.recommendation;
  const wordsOf = (text = ''): string => text.replace(/\s+/g, ' ').trim();
  if (wordsOf(before?.text) === wordsOf(now?.text)) return undefined;
  return { ...(before && { from: before.text }), ...(now && { to: now.text }), ...(now?.proposed && { proposed: true }) };
}

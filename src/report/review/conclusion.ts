/** The parts of a conclusion that several pages show. */
import type { Decision, GuidelineRating, NamedDependency, Provenance, Review } from '../../../checklist/index.ts';
import type { Markup } from './markup.ts';
import { marks, otherPlaces, prose, spaced, stacked } from './prose.ts';

export const DEPENDENCY_COLUMNS = ['Dependency', 'Used for', 'While it is slow or down'];
export const RATING_COLUMNS = ['What holds', 'What does not', 'Why', 'Next step'];
export const DECISION_FIELDS = [
  ['proposal', 'Proposal'],
  ['alternative', 'Alternative'],
  ['caution', 'Caution'],
  ['ask', 'Ask the room'],
] as const;

export function concludedEntries(review: Review): readonly Provenance[] {
  const { conclusion = {}, decisions = [], plannedActions = [], namedDependencies = [], guidelines } = review;
  const statements = [conclusion.recommendation, conclusion.system, conclusion.scope, conclusion.meeting];
  const ratings = guidelines.map(({ rating }) => rating);
  return [...statements, ...decisions, ...plannedActions, ...namedDependencies, ...ratings].filter((entry) => entry !== undefined);
}

export function hasConclusion(review: Review): boolean {
  return concludedEntries(review).length > 0;
}

/** What follows the text of an entry: its other places and its marks. */
export function tailOf(entry: Provenance, markup: Markup): string {
  return spaced(otherPlaces(entry.citations, markup), marks(entry, markup));
}

export function dependencyCells(peer: NamedDependency, markup: Markup): readonly string[] {
  // A dependency can be called R2.
  const name = prose(peer.name, peer, { ...markup, riskStates: new Map() });
  const rest = [peer.role, peer.outage].map((words) => prose(words, peer, markup));
  return [spaced(markup.bold(name), tailOf(peer, markup)), ...rest];
}

/** The rating's other places follow its reason, or else its gaps, or else what holds. */
export function ratingCells(rating: GuidelineRating, markup: Markup): readonly string[] {
  const cells = [rating.holds, rating.gaps, rating.why].map((words) => prose(words, rating, markup));
  const last = cells.findLastIndex(Boolean);
  return [...cells.with(last, spaced(cells.at(last), otherPlaces(rating.citations, markup))), prose(rating.next, rating, markup)];
}

/** What the team decided and when, or what a draft proposes; empty without either. */
export function decidedCell(decision: Decision, markup: Markup): string {
  const { decided, decidedOn = '', proposed } = decision;
  const outcome = prose(decided, decision, markup);
  return outcome && (proposed ? `Proposed outcome: ${outcome}` : stacked(markup, outcome, markup.text(decidedOn)));
}

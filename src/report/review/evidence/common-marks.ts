/** States once what holds for all of the reviewers' entries, so that the page need not repeat it on each. */
import type { Provenance, Review } from '../../../../checklist/index.ts';
import { firstOf } from '../phrases.ts';

const MAX_AUTHORS = 3;

export interface CommonMarks {
  /** The whole conclusion is a draft. Its parts then have no mark of their own, but each risk keeps its mark. */
  readonly isAllDraft: boolean;
  /** All of the reviewers' risks have one author, whom `note` names. */
  readonly hasOneAuthor: boolean;
  readonly note: string;
}

export function concludedEntries({ conclusion = {}, decisions = [], guidelines }: Review): readonly Provenance[] {
  const { recommendation, system, scope } = conclusion;
  return [recommendation, system, scope, ...decisions, ...guidelines.map(({ rating }) => rating)].filter((entry) => entry !== undefined);
}

export function commonMarks(review: Review): CommonMarks {
  const concluded = concludedEntries(review);
  const entries = [...concluded, ...(review.reviewerRisks ?? [])];
  const drafts = entries.filter(({ proposed }) => proposed);
  const authors = [...new Set(drafts.flatMap(({ by }) => by ?? []))];
  const byAuthors = authors.length > 0 ? ` by ${firstOf(authors, MAX_AUTHORS)}` : '';
  if (concluded.length > 0 && drafts.length === entries.length && review.closedRisks === undefined) {
    const hasOneAuthor = entries.every(({ by }) => by === authors[0]);
    return { isAllDraft: true, hasOneAuthor, note: `This review is a draft${byAuthors}; the team has confirmed none of it.` };
  }
  return { isAllDraft: false, hasOneAuthor: false, note: drafts.length > 0 ? `The team has not confirmed the drafts${byAuthors}.` : '' };
}

import type { GuidelineRating, GuidelineReview, Review } from '../../../checklist/index.ts';
import { markdownMarkup } from './markdown-markup.ts';
import { section, text } from '../markdown-text.ts';
import { actionBlocks } from './actions.ts';
import { authorOf } from './assignment.ts';
import { changeCounts } from './changes.ts';
import { itemEntry } from './appendix/checklist.ts';
import { bylineOf, subjectOf, verdictNotes } from './heading.ts';
import { groupBlocks, guidelineTitle } from './appendix/item-groups.ts';
import type { Markup } from './markup.ts';
import { asSentence, oneLine, VERDICT_LEGEND } from './phrases.ts';
import { marksOf, REVIEWER_RISKS, reviewerRiskList } from './risks.ts';

/** Markdown for a pull request or design document: one line for each item, then the actions and the reviewers' risks. */
export function toMarkdownChecklist(review: Review): string {
  const markup = markdownMarkup(review);
  const reviewerRisks = reviewerRiskList(review, markup);
  const report = section(
    `# Design review checklist: ${text(subjectOf(review))}`,
    text(`${bylineOf(review)} ${review.statement}`),
    review.changes === undefined ? '' : markup.strong(changeCounts(review.changes)),
    text(verdictNotes(review).join(' ')),
    ...review.guidelines.map((guideline) => guidelineBlock(guideline, review, markup)),
    VERDICT_LEGEND,
    section('## Actions', ...actionBlocks(review, markup)),
    reviewerRisks === '' ? '' : section(`## ${REVIEWER_RISKS}`, reviewerRisks),
  );
  return `${report}\n`;
}

function guidelineBlock(guideline: GuidelineReview, review: Review, markup: Markup): string {
  const { verdict, rating, items } = guideline;
  return section(
    `## ${text(guidelineTitle(guideline))}: ${markup.verdict(verdict)}`,
    rating === undefined ? '' : ratingLine(rating, markup),
    ...groupBlocks(items, review, markup, (group) => group.map((item) => itemEntry(item, review, markup))),
  );
}

function ratingLine(given: GuidelineRating, { strong, place }: Markup): string {
  const { rating, by, why, next, citations } = given;
  return [
    strong([...marksOf(given).map((mark) => `[${mark}]`), `Rated ${rating}${by === undefined ? '' : ` by ${authorOf(given)}`}.`].join(' ')),
    why && text(asSentence(why)),
    citations.map((cited) => place(cited) + (cited.note === undefined ? '' : ` (${text(oneLine(cited.note))})`)).join(', '),
    next && `Next: ${text(asSentence(next))}`,
  ]
    .filter(Boolean)
    .join(' ');
}

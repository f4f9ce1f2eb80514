import type { GuidelineRating, Review } from '../../../checklist/index.ts';
import { actionTable } from './actions.ts';
import { itemEntry } from './appendix/checklist.ts';
import { groupBlocks, guidelineTitle } from './appendix/item-groups.ts';
import { authorOf } from './assignment.ts';
import { changeCounts } from './changes.ts';
import { hasConclusion, RATING_COLUMNS, ratingCells } from './conclusion.ts';
import { bylineOf, subjectOf, verdictNotes } from './heading.ts';
import { riskLabels } from './labels.ts';
import { markdownMarkup, markdownPage } from './markdown-markup.ts';
import { withContent, type Markup, type PageOptions } from './markup.ts';
import { VERDICT_LEGEND } from './phrases.ts';
import { ageOf, progressOf } from './progress.ts';
import { marks, spaced, stacked } from './prose.ts';
import { riskItem } from './risk-items.ts';

/** Markdown for a pull request or design document: one line for each item, then the actions and the reviewers' risks. */
export function toMarkdownChecklist(review: Review, { base = '' }: PageOptions = {}): string {
  const markup = markdownMarkup(review, base);
  const { text, strong, list } = markup;
  const { changes, guidelines, reviewerRisks = [] } = review;
  const sections = withContent([
    {
      id: 'notes',
      title: '',
      blocks: [changes ? strong(changeCounts(changes)) : '', text(verdictNotes(review).join(' ')), text(progressOf(review))],
    },
    ...guidelines.map((guideline) => ({
      id: `g${guideline.number}`,
      title: `${guidelineTitle(guideline)}: ${markup.verdict(guideline.verdict)}`,
      blocks: [
        text(guideline.question ?? ''),
        guideline.rating ? ratingLines(guideline.rating, review, markup) : '',
        ...groupBlocks(guideline.items, review, markup, (group) => group.map((item) => itemEntry(item, review, markup))),
      ],
    })),
    { id: 'legend', title: '', blocks: [VERDICT_LEGEND] },
    { id: 'actions', title: 'Actions', blocks: [actionTable(review, markup) || 'No action is recorded.'] },
    { id: 'risks', title: 'Risks from reviewers', blocks: [list(reviewerRisks.map((risk) => riskItem(risk, markup)))] },
  ]);
  return markdownPage({
    title: `Design review checklist: ${subjectOf(review)}`,
    byline: `${bylineOf(review, hasConclusion(review) ? ageOf(review) : undefined)} ${review.statement}`,
    sections,
  });
}

function ratingLines(given: GuidelineRating, review: Review, markup: Markup): string {
  const rated = markup.strong(`Rated ${given.rating}${given.by === undefined ? '' : ` by ${authorOf(given)}`}.`);
  const reasons = ratingCells(given, markup).map((cell, index) => cell && `${RATING_COLUMNS[index] ?? ''}: ${cell}`);
  const risks = markup.text(riskLabels(given, review));
  return stacked(markup, spaced(rated, marks(given, markup)), ...reasons, risks && `Risks: ${risks}`);
}

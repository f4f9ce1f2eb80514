import type { GuidelineReview, Review } from '../../checklist/index.ts';
import { markdownMarkup } from './markdown-markup.ts';
import { section, text } from './markdown-text.ts';
import { actionBlocks } from './review/actions.ts';
import { changeCounts } from './review/changes.ts';
import { itemEvidence } from './review/item-evidence.ts';
import type { Markup } from './review/markup.ts';
import { openingPage } from './review/opening-page.ts';
import { VERDICT_LEGEND } from './review/phrases.ts';
import { REVIEWER_RISKS, reviewerRiskList } from './review/risks.ts';

/** Markdown for a pull request or design document: one line for each item, then the actions and the reviewers' risks. */
export function toMarkdownChecklist(review: Review): string {
  const markup = markdownMarkup(review);
  const page = openingPage(review);
  const reviewerRisks = reviewerRiskList(review, markup);
  const report = section(
    `# Design review checklist: ${text(page.subject)}`,
    text(`${page.byline} ${review.statement}`),
    review.changes === undefined ? '' : markup.strong(changeCounts(review.changes)),
    text(page.verdictNotes.join(' ')),
    ...review.guidelines.map((guideline) => guidelineBlock(guideline, review, markup)),
    VERDICT_LEGEND,
    section('## Actions', ...actionBlocks(review, markup)),
    reviewerRisks === '' ? '' : section(`## ${REVIEWER_RISKS}`, reviewerRisks),
  );
  return `${report}\n`;
}

function guidelineBlock({ number, title, verdict, items }: GuidelineReview, review: Review, markup: Markup): string {
  const lines = items.map((item) => ({
    content: `${markup.verdict(item.verdict)} ${markup.strong(`${item.id} ${item.title}.`)} ${itemEvidence(item, review, markup)}`,
  }));
  return section(`## ${text(`G${number} ${title}`)}: ${markup.verdict(verdict)}`, markup.list(lines));
}

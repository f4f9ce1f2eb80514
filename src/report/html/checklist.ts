/** The short checklist in HTML. */
import type { ItemReview, Review } from '../../../checklist/index.ts';
import { itemEvidence } from '../review/item-evidence.ts';
import type { Markup } from '../review/markup.ts';
import { element } from './element.ts';

/** One row for each item, under its guideline. An item links to the rest of its evidence. */
export function checklistCard(review: Review, markup: Markup): string {
  const { text, verdict } = markup;
  const row = (item: ItemReview): string =>
    element(
      'li',
      {},
      verdict(item.verdict),
      element('a', { href: `#item-${item.id}` }, text(`${item.id} ${item.title}`)),
      element('span', { class: 'grounds' }, itemEvidence(item, review, markup)),
    );
  const guidelines = review.guidelines.map(
    (guideline) =>
      element('h3', {}, verdict(guideline.verdict), element('span', {}, text(`G${guideline.number} ${guideline.title}`))) +
      element('ul', {}, guideline.items.map(row).join('\n')),
  );
  return element('div', { class: 'checklist card' }, ...guidelines);
}

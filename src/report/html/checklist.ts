/** The short checklist in HTML. */
import type { GuidelineReview, ItemReview, Review } from '../../../checklist/index.ts';
import { itemEvidence } from '../review/item-evidence.ts';
import type { Markup } from '../review/markup.ts';
import { causeOf, causeRows, OPEN_CAUSES } from '../review/open-causes.ts';
import { element } from './element.ts';

/** One row for each item under its guideline, or for each cause that items share. An item links to the rest of its evidence. */
export function checklistCard(review: Review, markup: Markup): string {
  const { text, verdict } = markup;
  const link = ({ id, title }: ItemReview): string => element('a', { href: `#item-${id}` }, text(`${id} ${title}`));
  const row = (item: ItemReview): string =>
    element('li', {}, verdict(item.verdict), link(item), element('span', { class: 'grounds' }, itemEvidence(item, review, markup)));
  const guideline = ({ number, title, verdict: worst, items }: GuidelineReview): string => {
    const alone = items.filter((item) => causeOf(item, review) === undefined);
    const grouped = items.filter((item) => !alone.includes(item)).map(({ id }) => id);
    const reference =
      grouped.length > 0 ? ` ${element('a', { href: '#open-causes', class: 'muted' }, `${grouped.join(', ')}: by cause`)}` : '';
    const heading = element('h3', {}, verdict(worst), element('span', {}, text(`G${number} ${title}`), reference));
    return alone.length > 0 ? heading + element('ul', {}, alone.map(row).join('\n')) : heading;
  };
  const causes = causeRows(review, markup, link).map((cause) =>
    element(
      'li',
      { class: 'cause' },
      verdict(cause.verdict),
      element('span', {}, cause.what),
      element('span', { class: 'grounds' }, `${cause.items.join(' · ')}<br>${cause.step}`),
    ),
  );
  const heading = element('h3', { id: 'open-causes' }, element('span', {}), element('span', {}, OPEN_CAUSES));
  const byCause = causes.length > 0 ? heading + element('ul', {}, causes.join('\n')) : '';
  return element('div', { class: 'checklist card' }, ...review.guidelines.map(guideline), byCause);
}

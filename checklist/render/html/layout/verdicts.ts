/** The ten rows with which the page opens. Each leads to its guideline, and follows the form. */
import { VERDICTS } from '../../../model/guideline-verdict.ts';
import { rowTexts, VERDICT_COLUMNS } from '../../text-page/verdicts.ts';
import type { Glance } from '../../text-page/work.ts';
import { h, type Attributes, type Html } from '../h.ts';
import { openText } from './tally.ts';

export function chapterLink({ number, rating, label }: Glance): Attributes {
  return { href: `#g${number}`, 'data-of': `rating G${number}`, 'data-state': rating, 'data-tone': VERDICTS[label].tone };
}

export function verdictTable(glances: readonly Glance[]): Html {
  const head = h('tr', {}, ...VERDICT_COLUMNS.map((title) => h('th', { scope: 'col' }, title)));
  const table = h('table', { id: 'summary', 'aria-label': 'Checklist' }, h('thead', {}, head), h('tbody', {}, glances.map(verdictRow)));
  return h('div', { class: 'card' }, table);
}

function verdictRow(glance: Glance): Html {
  const { number, title, label, tally, ratedBy } = glance;
  const { rated, against, inPlace, ask } = rowTexts(glance);
  const badge = h('span', { id: `verdict-${number}`, class: 'badge', 'data-tone': VERDICTS[label].tone }, label);
  const said = [
    h('strong', { id: `tally-${number}`, class: 'tally' }),
    against && h('span', { class: 'reason' }, against),
    ask && h('span', { class: 'ask' }, ask),
  ];
  return h(
    'tr',
    { id: `row-${number}`, 'data-open': openText(tally), 'data-rated-by': ratedBy },
    h('td', {}, h('a', chapterLink(glance), h('span', { class: 'number' }, number), ' ', title)),
    h('td', {}, badge, ' ', h('small', { id: `rated-${number}`, class: 'rated' }, rated)),
    h('td', { colspan: ask ? 2 : undefined }, said),
    !ask && h('td', { class: 'in-place' }, inPlace),
  );
}

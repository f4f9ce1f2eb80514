/** The ten rows with which the page opens. Each leads to its guideline, and follows the form. */
import { VERDICT_TONES } from '../../../../base/guideline-verdict.ts';
import { VERDICT_COLUMNS } from '../../checklist/verdicts.ts';
import type { Glance } from '../../checklist/work.ts';
import { capitalised } from '../../phrases.ts';
import { h, type Attributes, type Html } from '../h.ts';
import { openText, ratingText, toneOf } from './tally.ts';

export function chapterLink({ number, rating, conflicts, verdict }: Glance): Attributes {
  const tone = toneOf(rating, conflicts, VERDICT_TONES[verdict]);
  return { href: `#g${number}`, 'data-of': `rating G${number}`, 'data-state': rating, 'data-tone': tone };
}

export function verdictTable(glances: readonly Glance[]): Html {
  const head = h('tr', {}, ...VERDICT_COLUMNS.map((title) => h('th', { scope: 'col' }, title)));
  const table = h('table', { id: 'summary', 'aria-label': 'Checklist' }, h('thead', {}, head), h('tbody', {}, glances.map(verdictRow)));
  return h('div', { class: 'card' }, table);
}

function verdictRow(glance: Glance): Html {
  const { number, title, verdict, reason, notSeen, question, tally, rating, conflicts } = glance;
  const label = h('span', { id: `verdict-${number}`, class: 'badge', 'data-tone': VERDICT_TONES[verdict] }, capitalised(verdict));
  const why = h('p', {}, h('strong', { id: `tally-${number}`, class: 'tally' }), h('span', { class: 'reason' }, capitalised(reason)));
  return h(
    'tr',
    { id: `row-${number}`, 'data-verdict': verdict, 'data-open': openText(tally), 'data-lacks-safeguard': notSeen !== undefined },
    h('td', {}, h('a', chapterLink(glance), h('span', { class: 'number' }, number), ' ', title)),
    h('td', {}, h('div', {}, label, why)),
    h('td', {}, question),
    h('td', { id: `rated-${number}`, class: 'rated' }, ratingText(rating, conflicts)),
  );
}

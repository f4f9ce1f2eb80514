/** Writes the parts of the opening page as HTML. */
import type { RankedRisk } from '../../../../checklist/index.ts';
import type { PageMarkup } from '../evidence/page-markup.ts';
import type { Markup } from '../markup.ts';
import { isFromReviewer, type RiskPlace } from '../risks.ts';
import { element, escapeHtml } from './element.ts';
import { collapsedCode } from './excerpts.ts';

export function htmlPageMarkup(markup: Markup): PageMarkup {
  const link = (content: string, id: string): string => element('a', { href: `#${id}` }, content);
  return {
    ...markup,
    lineBreak: '<br>',
    badge: (label, tone) => element('span', { class: 'badge', 'data-tone': tone }, escapeHtml(label)),
    muted: (content) => element('span', { class: 'muted' }, content),
    link,
    group: (blocks) => (blocks.some(Boolean) ? element('div', {}, ...blocks) : ''),
    source: (cited, risk) => sourceOf(cited, risk, markup),
    references: (risk) => [
      ...risk.items.map((item) => link(`item ${escapeHtml(item)}`, `item-${item}`)),
      ...(isFromReviewer(risk) || risk.rule === undefined ? [] : [markup.rule(risk.rule)]),
    ],
  };
}

/** Only a place that the analysis found is read from its file. One that a person typed brings its own excerpt, or has none. */
function sourceOf({ path, line, excerpt }: RiskPlace, risk: RankedRisk, markup: Markup): string {
  if (excerpt !== undefined) return collapsedCode(excerpt, line);
  const isFound = !isFromReviewer(risk) || (risk.origin === 'hotspot' && risk.citations.length === 0);
  return isFound ? markup.excerpt({ path, line, column: 1 }) : '';
}

import type { Review, ReviewerRisk } from '../../../../checklist/index.ts';
import { ticketUrl } from '../assignment.ts';
import { riskStates, type RecordedRisks } from '../labels.ts';
import { placeUrl } from '../links.ts';
import type { ListItem, Markup, Row, Section } from '../markup.ts';
import { placeLabel } from '../phrases.ts';
import type { RiskPlace } from '../risks.ts';
import { element, escapeHtml } from './element.ts';
import { evidenceBar } from './evidence.ts';
import { collapsedCode } from './excerpts.ts';

/** Writes the parts of a review as HTML. Only the `explained` rules are linked. */
export function htmlMarkup(
  { repository, ...risks }: Pick<Review, 'repository'> & RecordedRisks,
  explained: ReadonlySet<string>,
  excerpt: Markup['excerpt'],
  base?: string,
): Markup {
  const code = (text: string): string => element('code', {}, escapeHtml(text));
  const link = (label: string, href: string | undefined): string => (href === undefined ? label : element('a', { href }, label));
  const badge: Markup['badge'] = (label, tone) => element('span', { class: 'badge', 'data-tone': tone }, escapeHtml(label));
  const fold: Markup['fold'] = (title, block) => element('details', { class: 'fold' }, element('summary', {}, escapeHtml(title)), block);

  function list(items: readonly ListItem[], ordered = false): string {
    if (items.length === 0) return '';
    const entries = items.map(({ id, content, children = [], folded }) =>
      element('li', { id }, content, list(children), folded ? fold(folded.title, list(folded.items)) : ''),
    );
    return element(ordered ? 'ol' : 'ul', {}, entries.join('\n'));
  }

  function table(head: readonly string[], rows: readonly Row[]): string {
    if (rows.length === 0) return '';
    const header = element('tr', {}, ...head.map((cell) => element('th', { scope: 'col' }, cell)));
    const body = rows.map((row) => element('tr', { id: row.id }, ...row.cells.map((cell) => element('td', {}, cell))));
    const content = element('table', {}, element('thead', {}, header), element('tbody', {}, body.join('\n')));
    return element('div', { class: 'scroll', tabindex: 0, role: 'group', 'aria-label': `${head[0] ?? ''} table` }, content);
  }

  return {
    riskStates: riskStates(risks),
    maxRows: 500,
    cross: element('span', { class: 'cross' }, '✗'),
    text: escapeHtml,
    code,
    strong: (text) => element('strong', {}, escapeHtml(text)),
    place: (place) => link(code(placeLabel(place)), placeUrl(repository, place, repository.files && base)),
    bold: (content) => element('strong', {}, content),
    italic: (content) => element('i', {}, content),
    emphasis: (content) => element('em', {}, content),
    muted: (content) => element('span', { class: 'muted' }, content),
    lineBreak: '<br>',
    badge,
    link: (content, id) => link(content, `#${id}`),
    source: (cited, risk) => sourceOf(cited, risk, excerpt),
    toHeading: (content, id) => link(content, `#${id}`),
    explanation: (rule) => (explained.has(rule) ? element('a', { href: `#rule-${rule}`, class: 'explain' }, 'Explanation') : ''),
    heading: (content, id) => element('h3', { id }, content),
    ticket: (ticket) => link(escapeHtml(ticket), ticketUrl(ticket)),
    verdict: (verdict) => badge(verdict, verdict),
    bar: evidenceBar,
    excerpt,
    paragraph: (content) => content && element('p', {}, content),
    fold,
    box: (blocks) => element('div', { class: 'box' }, ...blocks),
    list,
    table,
    grid: table,
  };
}

export function htmlSection({ id, title, blocks }: Section): string {
  return element('section', { id }, title && element('h2', {}, escapeHtml(title)), ...blocks);
}

/** Only a place that the analysis found is read from its file. One that a person typed brings its own excerpt, or has none. */
function sourceOf({ path, line, excerpt }: RiskPlace, risk: ReviewerRisk, read: Markup['excerpt']): string {
  if (excerpt !== undefined) return collapsedCode(excerpt, line);
  const isFound = risk.origin === 'hotspot' && risk.citations.length === 0;
  return isFound ? read({ path, line }) : '';
}

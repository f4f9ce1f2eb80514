import type { RankedRisk, Review } from '../../../../checklist/index.ts';
import { ticketUrl } from '../assignment.ts';
import { riskStates, type RecordedRisks } from '../labels.ts';
import { placeUrl } from '../links.ts';
import type { ListItem, Markup, Row, Section, Tags } from '../markup.ts';
import { placeLabel } from '../phrases.ts';
import { isFromReviewer, type RiskPlace } from '../risks.ts';
import { element, escapeHtml, type Attributes } from './element.ts';
import { evidenceBar } from './evidence.ts';
import { collapsedCode } from './excerpts.ts';

/** Writes the parts of a review as HTML. Only the `explained` rules are linked. */
export function htmlMarkup(
  { repository, services = [], ...risks }: Pick<Review, 'repository' | 'services'> & RecordedRisks,
  explained: ReadonlySet<string>,
  excerpt: Markup['excerpt'],
  base?: string,
): Markup {
  const serviceIndex = new Map(services.map(({ name }, index) => [name, index]));
  const code = (text: string): string => element('code', {}, escapeHtml(text));
  const link = (label: string, href: string | undefined): string => (href === undefined ? label : element('a', { href }, label));
  const rule = (id: string): string => link(escapeHtml(id), explained.has(id) ? `#rule-${id}` : undefined);
  const badge: Markup['badge'] = (label, tone) => element('span', { class: 'badge', 'data-tone': tone }, escapeHtml(label));

  function attributesOf({ id, verdict, services: names = [] }: Tags): Attributes {
    const indexes = names.flatMap((name) => serviceIndex.get(name) ?? []);
    return { id, 'data-verdict': verdict, 'data-services': indexes.length > 0 ? indexes.join(' ') : undefined };
  }

  function list(items: readonly ListItem[], ordered = false): string {
    if (items.length === 0) return '';
    const entries = items.map((item) => element('li', attributesOf(item), item.content, list(item.children ?? [])));
    return element(ordered ? 'ol' : 'ul', {}, entries.join('\n'));
  }

  function table(head: readonly string[], rows: readonly Row[]): string {
    if (rows.length === 0) return '';
    const header = element('tr', {}, ...head.map((cell) => element('th', { scope: 'col' }, cell)));
    const body = rows.map((row) => element('tr', attributesOf(row), ...row.cells.map((cell) => element('td', {}, cell))));
    const content = element('table', {}, element('thead', {}, header), element('tbody', {}, body.join('\n')));
    return element('div', { class: 'scroll', tabindex: 0, role: 'group', 'aria-label': `${head[0] ?? ''} table` }, content);
  }

  return {
    riskStates: riskStates(risks),
    concise: false,
    limits: { evidence: 200, rows: 500 },
    text: escapeHtml,
    code,
    strong: (text) => element('strong', {}, escapeHtml(text)),
    place: (place) => link(code(placeLabel(place)), placeUrl(repository, place, repository.files && base)),
    bold: (content) => element('strong', {}, content),
    italic: (content) => element('i', {}, content),
    muted: (content) => element('span', { class: 'muted' }, content),
    lineBreak: '<br>',
    badge,
    link: (content, id) => link(content, `#${id}`),
    source: (cited, risk) => sourceOf(cited, risk, excerpt),
    references: (risk) => [
      ...risk.items.map((item) => link(`item ${escapeHtml(item)}`, `#item-${item}`)),
      ...(isFromReviewer(risk) || risk.rule === undefined ? [] : [rule(risk.rule)]),
    ],
    heading: (content, id) => element('h3', { id }, content),
    ticket: (ticket) => link(escapeHtml(ticket), ticketUrl(ticket)),
    rule,
    verdict: (verdict) => badge(verdict, verdict),
    bar: evidenceBar,
    excerpt,
    paragraph: (content) => content && element('p', {}, content),
    fold: (title, block) => element('details', { class: 'fold' }, element('summary', {}, escapeHtml(title)), block),
    list,
    table,
  };
}

export function htmlSection({ id, title, blocks }: Section): string {
  return element('section', { id }, title && element('h2', {}, escapeHtml(title)), ...blocks);
}

/** Only a place that the analysis found is read from its file. One that a person typed brings its own excerpt, or has none. */
function sourceOf({ path, line, excerpt }: RiskPlace, risk: RankedRisk, read: Markup['excerpt']): string {
  if (excerpt !== undefined) return collapsedCode(excerpt, line);
  const isFound = !isFromReviewer(risk) || (risk.origin === 'hotspot' && risk.citations.length === 0);
  return isFound ? read({ path, line, column: 1 }) : '';
}

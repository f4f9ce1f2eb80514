import type { Review } from '../../../../checklist/index.ts';
import { ticketUrl } from '../assignment.ts';
import { forgeUrl, type ListItem, type Markup, type Row, type Tags } from '../markup.ts';
import { placeLabel } from '../phrases.ts';
import { element, escapeHtml, type Attributes } from './element.ts';
import { evidenceBar } from './evidence.ts';

/** Writes the parts of a review as HTML. Only the `explained` rules are linked. */
export function htmlMarkup(
  { repository, services = [] }: Pick<Review, 'repository' | 'services'>,
  explained: ReadonlySet<string>,
  excerpt: Markup['excerpt'],
): Markup {
  const serviceIndex = new Map(services.map(({ name }, index) => [name, index]));
  const code = (text: string): string => element('code', {}, escapeHtml(text));
  const link = (label: string, href: string | undefined): string => (href === undefined ? label : element('a', { href }, label));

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
    concise: false,
    limits: { evidence: 200, rows: 500 },
    text: escapeHtml,
    code,
    strong: (text) => element('strong', {}, escapeHtml(text)),
    place: (place) => link(code(placeLabel(place)), forgeUrl(repository, place)),
    ticket: (ticket) => link(escapeHtml(ticket), ticketUrl(ticket)),
    rule: (id) => link(escapeHtml(id), explained.has(id) ? `#rule-${id}` : undefined),
    verdict: (verdict) => element('span', { class: 'badge', 'data-tone': verdict }, verdict),
    bar: evidenceBar,
    excerpt,
    paragraph: (content) => element('p', {}, content),
    fold: (title, block) => element('details', { class: 'fold' }, element('summary', {}, escapeHtml(title)), block),
    list,
    table,
  };
}

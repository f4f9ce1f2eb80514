import type { Review, ReviewerRisk } from '../../model/review.ts';
import { ticketUrl } from '../assignment.ts';
import { riskStates, type RecordedRisks } from '../labels.ts';
import { placeUrl } from '../links.ts';
import type { ListItem, Markup, Row } from '../markup.ts';
import { placeLabel } from '../phrases.ts';
import { placesOf, type RiskPlace } from '../risks.ts';
import type { CodeView } from './code/view.ts';
import { badge, fold } from './components.ts';
import { escapeHtml, h, render, trusted, type Attributes, type Child, type Html } from './h.ts';

const around = (tag: string, content: string, attributes: Attributes = {}): string => h(tag, attributes, trusted(content)).html;
const link = (content: string, href: string | undefined): string => (href === undefined ? content : around('a', content, { href }));
const code = (text: string): string => h('code', {}, text).html;

function list(items: readonly ListItem[], ordered = false): Child {
  const entries = items.map(({ id, content, children = [], folded }) => [
    h('li', { id }, trusted(content), list(children), folded && fold(folded.title, list(folded.items))),
    trusted('\n'),
  ]);
  return items.length > 0 && h(ordered ? 'ol' : 'ul', {}, entries);
}

function table(head: readonly string[], rows: readonly Row[]): string {
  if (rows.length === 0) return '';
  const header = h('tr', {}, ...head.map((cell) => h('th', { scope: 'col' }, trusted(cell))));
  // A narrow screen prints the name of its column with each cell.
  const names = head.map((cell) =>
    cell.replace(/<[^<>]*>/g, '').replace(/&#(\d+);/g, (_, code: string) => String.fromCharCode(Number(code))),
  );
  const cellOf = (cell: string, index: number): Html => h('td', { 'data-column': names[index] }, trusted(cell));
  const body = rows.map((row) => [h('tr', { id: row.id }, row.cells.map(cellOf)), trusted('\n')]);
  const content = h('table', {}, h('thead', {}, header), h('tbody', {}, body));
  return h('div', { class: 'scroll', tabindex: 0, role: 'group', 'aria-label': `${head[0] ?? ''} table` }, content).html;
}

/** Writes the parts that all formats share as HTML. Only the `explained` rules are linked. */
export function htmlMarkup(
  { repository, ...risks }: Pick<Review, 'repository'> & RecordedRisks,
  explained: ReadonlySet<string>,
  view: CodeView,
): Markup {
  return {
    riskStates: riskStates(risks),
    maxRows: 500,
    cross: h('span', { class: 'cross' }, '✗').html,
    text: escapeHtml,
    code,
    strong: (text) => h('strong', {}, text).html,
    alarm: (text) => h('strong', { class: 'cross' }, text).html,
    place: (place) => link(code(placeLabel(place)), placeUrl(repository, place)),
    bold: (content) => around('strong', content),
    italic: (content) => around('i', content),
    emphasis: (content) => around('em', content),
    muted: (content) => around('span', content, { class: 'muted' }),
    lineBreak: '<br>',
    badge: (label, tone) => badge(label, tone).html,
    link: (content, id) => link(content, `#${id}`),
    source: (cited, risk) => codeFold([cited], risk, view),
    codeOf: (risk) => codeFold(placesOf(risk), risk, view),
    explanation: (rule) => render(explained.has(rule) && h('a', { href: `#rule-${rule}`, class: 'explain' }, 'Explanation')),
    heading: (content, id) => around('h3', content, { id }),
    ticket: (ticket) => link(escapeHtml(ticket), ticketUrl(ticket)),
    verdict: (label, tone) => badge(label, tone).html,
    paragraph: (content) => content && around('p', content),
    fold: (title, block) => fold(title, trusted(block)).html,
    box: (blocks) => around('div', blocks.join(''), { class: 'box' }),
    list: (items, ordered) => render(list(items, ordered)),
    table,
    grid: table,
  };
}

function codeFold(places: readonly RiskPlace[], risk: ReviewerRisk, view: CodeView): string {
  const figures = places.flatMap((place) => sourceOf(place, risk, view) ?? []);
  return render(figures.length > 0 && h('details', { class: 'cited-code' }, h('summary', {}, 'Code'), figures));
}

/** Only a place that the analysis found is read from its file. One that a person typed brings its own excerpt, or has none. */
function sourceOf({ path, line, excerpt }: RiskPlace, risk: ReviewerRisk, view: CodeView): Html | undefined {
  if (excerpt !== undefined) return view.stored(path, excerpt, line);
  const isFound = risk.origin === 'hotspot' && risk.citations.length === 0;
  return isFound ? view.show([{ path, line }]) : undefined;
}

/** Risks as HTML cards. */
import type { RankedRisk, Review, ReviewerRisk } from '../../../checklist/index.ts';
import type { Markup } from '../review/markup.ts';
import { andMore } from '../review/opening-page.ts';
import { asSentence, oneLine } from '../review/phrases.ts';
import {
  assignmentOf,
  authorOf,
  harmOf,
  isFromReviewer,
  peopleOf,
  placePrefix,
  placesOf,
  reasonOf,
  riskMarks,
  type RiskPlace,
} from '../review/risks.ts';
import { element, escapeHtml } from './element.ts';
import { codeBlock, collapsedCode } from './excerpts.ts';

/** A risk of the opening page, with its first place. */
export function riskCard(risk: RankedRisk, markup: Markup): string {
  const { text, code, place, rule } = markup;
  const { id, at, count, items } = risk;
  const where = [
    element('span', {}, placePrefix(risk), place(at), andMore(count)),
    // A reviewer's id can be as long as the title, and the full card has it.
    isFromReviewer(risk) ? '' : element('span', {}, `id ${code(id)}`),
    ...items.slice(0, 1).map((item) => element('a', { href: `#item-${item}` }, `item ${text(item)}`)),
    isFromReviewer(risk) || risk.rule === undefined ? '' : rule(risk.rule),
    firstExcerpt(risk, markup),
  ];
  const people = isFromReviewer(risk) ? `By ${asSentence(authorOf(risk))} ${assignmentOf(risk)}` : peopleOf(risk);
  return element('li', {}, describeRisk(risk, people, markup), element('div', { class: 'where muted' }, ...where));
}

/** Every reviewer's risk in full, beside the code of all its places; empty if there are none. */
export function reviewerRiskCards({ reviewerRisks = [] }: Review, markup: Markup): string {
  if (reviewerRisks.length === 0) return '';
  return element('ul', { class: 'reviewer-risks card' }, ...reviewerRisks.map((risk) => fullCard(risk, markup)));
}

function fullCard(risk: ReviewerRisk, markup: Markup): string {
  const { text, code, place } = markup;
  const showCode = (cited: RiskPlace): string =>
    cited.excerpt ? codeBlock(cited.excerpt, cited.line) : hotspotExcerpt(risk, cited, markup);
  const places = placesOf(risk).map((cited) => element('div', {}, placePrefix(risk), place(cited), showCode(cited)));
  const footer = element('p', { class: 'muted' }, `${text(risk.problem ?? '')} Id: ${code(risk.id)}`);
  return element('li', {}, element('div', {}, describeRisk(risk, peopleOf(risk), markup), footer), element('div', {}, ...places));
}

function describeRisk(risk: RankedRisk, people: string, { text, paragraph }: Markup): string {
  const { what, severity, fix } = risk;
  const tone = severity === 'critical' || severity === 'high' ? 'fail' : 'partial';
  const badges = [badge(harmOf(risk), tone), ...riskMarks(risk).map((mark) => badge(mark, 'review'))];
  return [
    element('h3', {}, text(asSentence(what))),
    paragraph([...badges, text(reasonOf(risk))].join(' ')),
    fix === undefined ? '' : paragraph(`<strong>Fix:</strong> ${text(oneLine(fix))}`),
    people === '' ? '' : element('p', { class: 'muted' }, text(people)),
  ].join('');
}

function badge(label: string, tone: string): string {
  return element('span', { class: 'badge', 'data-tone': tone }, escapeHtml(label));
}

function firstExcerpt(risk: RankedRisk, markup: Markup): string {
  const { at } = risk;
  if (!isFromReviewer(risk)) return markup.excerpt(at);
  const excerpt = risk.citations.find(({ path, line }) => path === at.path && line === at.line)?.excerpt;
  return excerpt ? collapsedCode(excerpt, at.line) : hotspotExcerpt(risk, at, markup);
}

/** Only a place that the analysis found is read from its file. One that a person typed brings its own excerpt, or has none. */
function hotspotExcerpt({ origin, citations }: ReviewerRisk, { path, line }: RiskPlace, { excerpt }: Markup): string {
  return origin === 'hotspot' && citations.length === 0 ? excerpt({ path, line, column: 1 }) : '';
}

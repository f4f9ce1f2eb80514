/** The opening page in HTML. */
import type { Review } from '../../../checklist/index.ts';
import { changeCounts } from '../review/changes.ts';
import type { Markup } from '../review/markup.ts';
import { askedInMeeting, MEETING, placesLine } from '../review/meeting.ts';
import { andMore, DRAFT_NOTE, type OpeningPage } from '../review/opening-page.ts';
import { EVIDENCE_LEGEND } from '../review/phrases.ts';
import { element } from './element.ts';
import { evidenceCard } from './evidence.ts';
import { mapFigure } from './map.ts';
import { riskCard } from './risks.ts';

/** Services and their map, then the risks beside the evidence and blind spots, then the questions and the drafts. */
export function overview(review: Review, page: OpeningPage, markup: Markup): string {
  const { text, code, strong, paragraph, list } = markup;
  const risks =
    page.risks.length === 0
      ? paragraph(page.noRisks)
      : element('ol', { class: 'risks card' }, ...page.risks.map((risk) => riskCard(risk, markup)));
  const cards = element('ul', { class: 'drafts card' }, ...page.drafts.map((risk) => riskCard(risk, markup)));
  const drafts = page.drafts.length === 0 ? '' : titled('proposed', page.draftHeading, element('p', { class: 'muted' }, DRAFT_NOTE), cards);
  const moreRisks = page.moreRisks === '' ? '' : paragraph(element('a', { href: '#reviewer-risks' }, page.moreRisks));
  const [services = '', ...scope] = page.services;
  const notes = element('p', { class: 'muted' }, text([EVIDENCE_LEGEND, ...page.verdictNotes].join(' ')));
  const blindSpots = page.blindSpots.map(({ kind, path, count }) => ({ content: `${strong(kind)}: ${code(path)}${andMore(count)}` }));
  const unseen = titled('blind-spots', 'Blind spots', list(blindSpots), paragraph(text(page.coverage)));
  // The blind spots go below the shorter column.
  const hasFewRisks = page.risks.length < 4;
  return element(
    'div',
    { id: 'overview' },
    review.changes === undefined ? '' : paragraph(element('a', { href: '#changes' }, strong(changeCounts(review.changes)))),
    titled('services', 'Services', paragraph(text(services)), mapFigure(review), element('p', { class: 'muted' }, text(scope.join(' ')))),
    element(
      'div',
      { class: 'columns' },
      element('div', {}, titled('risks', page.riskHeading, risks, moreRisks), hasFewRisks ? unseen : ''),
      element('div', {}, titled('verdicts', 'Evidence', evidenceCard(review), notes), hasFewRisks ? '' : unseen),
    ),
    meetingBlock(review, markup),
    drafts,
    element('p', { class: 'muted' }, text(review.statement)),
  );
}

function meetingBlock(review: Review, markup: Markup): string {
  const { text, paragraph } = markup;
  const cards = askedInMeeting(review).map((asked) =>
    element(
      'li',
      {},
      element('h3', {}, text(asked.what)),
      paragraph(text(asked.question)),
      element('p', { class: 'muted' }, placesLine(asked, markup)),
    ),
  );
  return cards.length === 0 ? '' : titled('meeting', MEETING, element('ul', { class: 'drafts card' }, ...cards));
}

/** A section of the page with its heading. */
export function titled(id: string, heading: string, ...content: readonly string[]): string {
  return element('section', { id }, element('h2', {}, heading), ...content);
}

import type { CitedLines, Review } from '../../../../checklist/index.ts';
import { backgroundSection } from '../appendix/background.ts';
import { detailSections, questionList } from '../appendix/details.ts';
import { hasConclusion } from '../conclusion.ts';
import { openingPage } from '../evidence/opening-page.ts';
import type { HtmlSources } from '../html.ts';
import { placeUrl, withShortLabels } from '../links.ts';
import type { Markup, PageOptions, Section } from '../markup.ts';
import { meetingDocument } from '../meeting/document.ts';
import { placeLabel, VERDICT_LEGEND, VERDICTS } from '../phrases.ts';
import { dropDown, element, escapeHtml } from './element.ts';
import { excerptRenderer } from './excerpts.ts';
import { mapFigure, mapSketch } from './map.ts';
import { htmlMarkup, htmlSection } from './markup.ts';
import { htmlPage } from './page.ts';
import { ruleExplanations } from './rule-pages.ts';
import { SCRIPT } from './script.ts';
import { STYLE } from './style.ts';

const REDACTION_NOTE = 'Code excerpts show … in place of comments and of values that could be credentials.';

/** The style sheet reads this box, so the choice works without the script. */
const PRINT_CHOICE = '<label><input type="checkbox" id="print-details" autocomplete="off"> Print details</label>';

/** The style sheet shows the view that holds the target of the address. */
const VIEWS = '<a href="#document">Meeting document</a><a href="#evidence">Evidence</a>';
const NAVIGATION = { guidelines: 'Guidelines', services: 'Map', actions: 'Actions', details: 'Checklist' };
const THEMES = Object.entries({ light: 'Light', dark: 'Dark' });

/** Assembles the HTML report. All of its content is readable without the script. */
export function htmlDocument(review: Review, { source, rulePage }: HtmlSources, { evidence = false, base = '' }: PageOptions): string {
  const explanations = ruleExplanations(review, rulePage);
  const markup = htmlMarkup(review, new Set(explanations.keys()), excerptRenderer(source), base);
  const page = openingPage(review, markup, [mapFigure(review)]);
  const details =
    element('p', { class: 'muted' }, `${VERDICT_LEGEND} ${REDACTION_NOTE}`) +
    filterBar(review) +
    collapsed(detailSections(review, markup, page.otherFound), markup);
  const rules = [...explanations].map(([rule, html]) => ({ id: `rule-${rule}`, title: rule, blocks: [html] }));
  const background = backgroundSection(review, markup);
  const workers = background.blocks.join('');
  const appendix = [
    ...page.overflow,
    { ...background, blocks: [workers && element('div', { class: 'card' }, workers)] },
    { id: 'questions', title: 'Questions', blocks: [questionList(review, markup)] },
    { id: 'details', title: 'Checklist and details', blocks: [details] },
    { id: 'rules', title: 'Rules', blocks: [collapsed(rules, markup)] },
  ].filter(({ blocks }) => blocks.some(Boolean));
  const ids = new Set([...page.sections, ...appendix].map(({ id }) => id));
  const links = Object.entries(NAVIGATION).flatMap(([id, label]) => (ids.has(id) ? [element('a', { href: `#${id}` }, label)] : []));
  const cite = (label: string, place: CitedLines): string =>
    element('a', { class: 'cite', href: placeUrl(review.repository, place, base), title: placeLabel(place) }, escapeHtml(label));
  const meeting =
    hasConclusion(review) && !evidence && withShortLabels(markup, (linked) => meetingDocument(review, linked, mapSketch), cite);
  const evidenceView = element(
    'div',
    { id: 'evidence' },
    meeting ? markup.paragraph(markup.muted(`Evidence of ${escapeHtml(page.byline)}`)) : '',
    element('div', { id: 'overview' }, ...page.sections.map(htmlSection)),
    element('div', { id: 'appendix' }, element('p', { class: 'divider' }, 'Appendix'), ...appendix.map(htmlSection)),
  );
  return htmlPage({
    ...(meeting || page),
    navigation: (meeting ? VIEWS : '') + element('span', {}, ...links, PRINT_CHOICE) + dropDown('theme', 'Theme', 'System', THEMES),
    main: (meeting ? element('div', { id: 'document' }, ...meeting.sections.map(htmlSection)) : '') + evidenceView,
    style: STYLE,
    script: SCRIPT,
  });
}

function filterBar({ services = [] }: Review): string {
  const analysed = services.flatMap((service, index) => (service.analysed ? [[index, service.name] as const] : []));
  return element(
    'div',
    { id: 'filters' },
    dropDown('service-filter', 'Service', 'All', analysed),
    dropDown(
      'verdict-filter',
      'Verdict',
      'All',
      VERDICTS.map((verdict) => [verdict, verdict]),
    ),
    element('span', { id: 'filter-status', role: 'status', class: 'muted' }),
  );
}

function collapsed(sections: readonly Section[], markup: Markup): string {
  if (sections.length === 0) return '';
  return element(
    'div',
    { class: 'card' },
    ...sections.map(({ id, title, verdict, blocks }) =>
      element(
        'details',
        { id, class: /^g\d+$/.test(id) ? 'section guideline' : 'section' },
        element('summary', {}, escapeHtml(title), verdict === undefined ? '' : ` ${markup.verdict(verdict)}`),
        ...blocks,
      ),
    ),
  );
}

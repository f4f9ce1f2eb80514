import type { Review } from '../../../../checklist/index.ts';
import type { HtmlSources } from '../html.ts';
import { openingPage } from '../evidence/opening-page.ts';
import type { PagePart } from '../evidence/page-markup.ts';
import { backgroundSection } from '../appendix/background.ts';
import { detailSections, questionList } from '../appendix/details.ts';
import { bylineOf, subjectOf } from '../heading.ts';
import type { Markup, Section } from '../markup.ts';
import { VERDICT_LEGEND, VERDICTS } from '../phrases.ts';
import { dropDown, element, escapeHtml } from './element.ts';
import { excerptRenderer } from './excerpts.ts';
import { mapFigure } from './map.ts';
import { htmlMarkup } from './markup.ts';
import { htmlPageMarkup } from './page-markup.ts';
import { htmlPage } from './page.ts';
import { ruleExplanations } from './rule-pages.ts';
import { SCRIPT } from './script.ts';
import { STYLE } from './style.ts';

const REDACTION_NOTE = 'Code excerpts show … in place of comments and of values that could be credentials.';

/** The style sheet reads this box, so the choice works without the script. */
const PRINT_CHOICE = '<label><input type="checkbox" id="print-details" autocomplete="off"> Print details</label>';

const NAVIGATION = {
  'decision-1': 'Decisions',
  guidelines: 'Guidelines',
  services: 'Map',
  actions: 'Actions',
  details: 'Checklist',
};

/** Assembles the HTML report. All of its content is readable without the script. */
export function htmlDocument(review: Review, { source, rulePage }: HtmlSources): string {
  const explanations = ruleExplanations(review, rulePage);
  const markup = htmlMarkup(review, new Set(explanations.keys()), excerptRenderer(source));
  const page = openingPage(review, htmlPageMarkup(markup), [mapFigure(review)]);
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
  const ids = new Set([...page.parts, ...appendix].map(({ id }) => id));
  const links = Object.entries(NAVIGATION).flatMap(([id, label]) => (ids.has(id) ? [element('a', { href: `#${id}` }, label)] : []));
  return htmlPage({
    title: `Design review: ${subjectOf(review)}`,
    byline: bylineOf(review),
    navigation:
      links.join('') +
      PRINT_CHOICE +
      dropDown('theme', 'Theme', 'System', [
        ['light', 'Light'],
        ['dark', 'Dark'],
      ]),
    main: [
      element('div', { id: 'overview' }, ...page.parts.map(titled)),
      element('div', { id: 'appendix' }, element('p', { class: 'divider' }, 'Appendix'), ...appendix.map(titled)),
    ].join('\n'),
    style: STYLE,
    script: SCRIPT,
  });
}

function titled({ id, title, blocks }: PagePart): string {
  return element('section', { id }, element('h2', {}, escapeHtml(title)), ...blocks);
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

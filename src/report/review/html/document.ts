import type { CitedLines, Review } from '../../../../checklist/index.ts';
import { checklistPage } from '../checklist/page.ts';
import { hasConclusion } from '../conclusion.ts';
import type { HtmlSources } from '../html.ts';
import { placeUrl, withShortLabels } from '../links.ts';
import type { PageOptions } from '../markup.ts';
import { meetingDocument } from '../meeting/document.ts';
import { placeLabel } from '../phrases.ts';
import { dropDown, element, escapeHtml } from './element.ts';
import { excerptRenderer } from './excerpts.ts';
import { FORM_SCRIPT } from './form-script.ts';
import { htmlForm } from './form.ts';
import { mapFigure, mapSketch } from './map.ts';
import { htmlMarkup, htmlSection } from './markup.ts';
import { htmlPage } from './page.ts';
import { ruleExplanations } from './rule-pages.ts';
import { SCRIPT } from './script.ts';
import { STYLE } from './style.ts';

const REDACTION_NOTE = 'Code excerpts show … in place of comments and of values that could be credentials.';

const PRINT_CHOICE = '<label><input type="checkbox" id="print-details" autocomplete="off"> Print folded places</label>';

/** The style sheet shows the view that holds the target of the address. */
const VIEWS = '<a href="#document">Meeting document</a><a href="#evidence">Checklist page</a>';
const NAVIGATION = { fixes: 'Fix first', services: 'Dependencies', checklist: 'Checklist', record: 'Decision record' };
const THEMES = Object.entries({ light: 'Light', dark: 'Dark' });

/** Assembles the HTML report. All of its content is readable without the script. */
export function htmlDocument(
  review: Review,
  { source, rulePage, form: formSources }: HtmlSources,
  { evidence = false, base = '', files }: PageOptions,
): string {
  const explanations = ruleExplanations(review, rulePage);
  const markup = htmlMarkup(review, new Set(explanations.keys()), excerptRenderer(source), base);
  const cite = (label: string, place: CitedLines): string =>
    element('a', { class: 'cite', href: placeUrl(review.repository, place, base), title: placeLabel(place) }, escapeHtml(label));
  const map = mapFigure(review);
  const linked = withShortLabels(markup, files, cite);
  const form = formSources && htmlForm(review, formSources);
  const page = checklistPage(review, { ...linked, form }, [map]);
  const meeting = hasConclusion(review) && !evidence && meetingDocument(review, linked, mapSketch);
  const rules = [...explanations].map(([rule, html]) =>
    element('details', { id: `rule-${rule}` }, element('summary', {}, escapeHtml(rule)), html),
  );
  const links = Object.entries(NAVIGATION).flatMap(([id, label]) =>
    page.sections.some((section) => section.id === id) ? element('a', { href: `#${id}` }, label) : [],
  );
  const evidenceView = element(
    'div',
    { id: 'evidence' },
    meeting ? markup.paragraph(markup.muted(escapeHtml(page.byline))) : '',
    ...page.sections.map(htmlSection),
    markup.paragraph(markup.muted(REDACTION_NOTE)),
    rules.length > 0 ? htmlSection({ id: 'rules', title: 'The rules behind these problems', blocks: rules }) : '',
  );
  return htmlPage({
    ...(meeting || page),
    navigation: (meeting ? VIEWS : '') + element('span', {}, ...links, PRINT_CHOICE) + dropDown('theme', 'Theme', 'System', THEMES),
    main: (meeting ? element('div', { id: 'document' }, ...meeting.sections.map(htmlSection)) : '') + evidenceView + (form?.data() ?? ''),
    style: STYLE,
    script: SCRIPT + (form ? FORM_SCRIPT : ''),
  });
}

import { attribution } from '../../model/attribution.ts';
import type { CitedLines, Review } from '../../model/review.ts';
import { checklistTitle } from '../text-page/verdicts.ts';
import { hasConclusion } from '../conclusion.ts';
import type { HtmlSources } from '../html.ts';
import { placeUrl, withShortLabels } from '../links.ts';
import type { PageOptions } from '../markup.ts';
import { meetingDocument } from '../meeting/document.ts';
import SCRIPT from './browser/main.ts?inline';
import { codeView } from './code/view.ts';
import { htmlForm } from './form/form.ts';
import { htmlFile, prosePage, sectionLinks } from './frame.ts';
import { h, type Html } from './h.ts';
import { mapSketch } from './map.ts';
import { htmlMarkup } from './markup.ts';
import { pageLinks, pageTools } from './layout/bar.ts';
import { pageContext } from './layout/context.ts';
import { checklistView } from './layout/view.ts';
import { ruleExplanations } from './rule-pages.ts';

const REDACTED = 'The code shows … in place of comments and of values that could be credentials; review --no-redact shows more.';
const NOT_REDACTED =
  'Written with --no-redact: the code shows comments and strings. Only what looks like a secret is masked, so share this page as you would the source.';
const LINKED_SECTIONS = ['doc-agenda', 'doc-system', 'doc-decisions', 'doc-checklist', 'doc-record'];

/** Assembles the HTML report. It can be read without the script. */
export function htmlDocument(review: Review, sources: HtmlSources, { evidence = false, base = '', files }: PageOptions): string {
  const explanations = ruleExplanations(review, sources.rulePage);
  const cite = (place: CitedLines, label: string): Html => h('a', { class: 'cite', href: placeUrl(review.repository, place, base) }, label);
  const code = codeView(sources.lines, cite);
  const markup = withShortLabels(htmlMarkup(review, new Set(explanations.keys()), code), files, (label, place) => cite(place, label).html);
  const form = htmlForm(review, sources.form, markup);
  const context = pageContext({ review, markup, code, form });
  const meeting = hasConclusion(review) && !evidence && meetingDocument(review, markup, mapSketch);
  return htmlFile({
    title: meeting ? meeting.title : checklistTitle(review),
    hasTwoViews: meeting !== false,
    bar: [
      meeting && h('a', { class: 'brand', href: '#document' }, 'Meeting document'),
      h('a', { class: 'brand', href: '#evidence' }, meeting ? 'Checklist page' : 'Design review'),
      meeting && h('span', { class: 'links of-document' }, sectionLinks(meeting.sections.filter(({ id }) => LINKED_SECTIONS.includes(id)))),
      h('span', { class: 'links of-evidence' }, pageLinks(context)),
      h('span', { class: 'tools of-evidence' }, pageTools(context)),
      h('button', { type: 'button', id: 'theme', class: 'live', 'aria-label': 'Switch between light and dark' }),
    ],
    main: [
      !sources.isRedacted && h('p', { id: 'not-redacted', class: 'notice', 'data-tone': 'medium' }, NOT_REDACTED),
      meeting && prosePage('document', meeting),
      checklistView(context, explanations),
      code.data(),
      form.data(),
    ],
    footer: [
      ...attribution(review.guidelines, (words, href) => h('a', { href, rel: 'noreferrer' }, words)),
      sources.isRedacted && ` ${REDACTED}`,
    ],
    script: SCRIPT,
  });
}

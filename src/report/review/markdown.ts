import type { CitedLines, Review } from '../../../checklist/index.ts';
import { groupBy } from '../group-by.ts';
import { section, text } from '../markdown-text.ts';
import { backgroundSection } from './appendix/background.ts';
import { detailSections, questionList } from './appendix/details.ts';
import { hasConclusion } from './conclusion.ts';
import { openingPage } from './evidence/opening-page.ts';
import { escapeHtml } from './html/element.ts';
import { placeUrl, withShortLabels } from './links.ts';
import { markdownMarkup, markdownPage } from './markdown-markup.ts';
import { withContent, type Markup, type PageOptions, type Section } from './markup.ts';
import { meetingDocument } from './meeting/document.ts';
import { toMermaid } from './mermaid.ts';
import { VERDICT_LEGEND } from './phrases.ts';
import { serviceMap, type ServiceMap } from './service-map.ts';

const FURTHER_READING =
  '`fallacies explain RULE` describes a rule. `--format html` adds the code, the advice for each finding, and where to look for each open item.';

/** The meeting document or the evidence, as GitHub-flavoured Markdown. */
export function toMarkdown(review: Review, { evidence = false, base = '' }: PageOptions = {}): string {
  const markup = markdownMarkup(review, base);
  if (hasConclusion(review) && !evidence) return documentWithReferences(review, markup, base);
  const page = openingPage(review, markup, mapBlocks(review, markup));
  const appendix = withContent([
    ...page.overflow,
    backgroundSection(review, markup),
    { id: 'questions', title: 'Questions', blocks: [questionList(review, markup)] },
    ...detailSections(review, markup, page.otherFound),
  ]).map((part) => collapsed(part, markup));
  return markdownPage(page, '---', '## Appendix', ...appendix, `${VERDICT_LEGEND} ${FURTHER_READING}`);
}

/** The addresses of the links stand at the end, so that the source stays readable. */
function documentWithReferences(review: Review, markup: Markup, base: string): string {
  const urls = new Map<string, string>();
  function reference(label: string, place: CitedLines): string {
    const url = placeUrl(review.repository, place, base);
    if (url === undefined) return text(label);
    // A reference ignores case, and cannot hold every character.
    const name = label.toLowerCase().replace(/[^\w./:-]/g, '');
    if ((urls.get(name) ?? url) !== url) return `[${text(label)}](${url})`;
    urls.set(name, url);
    return text(label).toLowerCase() === name ? `[${label}]\0` : `[${text(label)}][${name}]`;
  }
  const page = withShortLabels(markup, (linked) => meetingDocument(review, linked, chartOf), reference);
  const written = markdownPage(page, [...urls].map(([name, url]) => `[${name}]: ${url}`).join('\n'));
  // NUL, which no escaped text has, ends a bare reference. That needs `[]` where it would start another link or a definition.
  return written.replace(/\0(?=[(:[])/g, '[]').replaceAll('\0', '');
}

function chartOf(map: ServiceMap): string {
  return ['```mermaid', toMermaid(map), '```'].join('\n');
}

function mapBlocks(review: Review, markup: Markup): readonly string[] {
  const map = serviceMap(review);
  const chart = section(chartOf(map), 'Dotted: asynchronous. Red: missing timeout.');
  const rows = [...groupBy(map.listed, ({ peer }) => peer.id).values()].map((edges) => {
    const users = edges.map(({ service, unbounded }) => (unbounded ? markup.strong(service.label) : text(service.label)));
    return { cells: [text(edges[0].peer.label), users.join(', ')] };
  });
  return [map.edges.length > 0 ? chart : '', markup.table(['Dependency', 'Used by (bold: missing timeout)'], rows)];
}

function collapsed({ title, verdict, blocks }: Section, markup: Markup): string {
  const summary = escapeHtml(verdict === undefined ? title : `${title}: ${markup.verdict(verdict)}`);
  return section(`<details>\n<summary>${summary}</summary>`, ...blocks, '</details>');
}

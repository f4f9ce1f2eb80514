import { markdownAttribution } from '../model/attribution.ts';
import type { CitedLines, Review } from '../model/review.ts';
import { groupBy } from '../../src/base/group-by.ts';
import { text } from '../../src/report/markdown-text.ts';
import { checklistPage } from './text-page/page.ts';
import { verdictTable } from './text-page/verdicts.ts';
import { glancesOf } from './text-page/work.ts';
import { hasConclusion } from './conclusion.ts';
import { placeUrl, withShortLabels } from './links.ts';
import { markdownMarkup, markdownPage } from './markdown-markup.ts';
import type { Markup, Page, PageOptions } from './markup.ts';
import { meetingDocument } from './meeting/document.ts';
import { toMermaid } from './mermaid.ts';
import { serviceMap, type ServiceMap } from './service-map.ts';

/** The meeting document or the checklist page, as GitHub-flavoured Markdown. */
export function toMarkdown(review: Review, { evidence = false, base = '', files }: PageOptions = {}): string {
  const write = (markup: Markup): Page =>
    hasConclusion(review) && !evidence
      ? meetingDocument(review, markup, chartOf)
      : checklistPage(review, markup, mapBlocks(review, markup), verdictTable(glancesOf(review), markup));
  // The addresses of the links stand at the end, so that the source stays readable.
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
  const page = write(withShortLabels(markdownMarkup(review, base), files, reference));
  const references = [...urls].map(([name, url]) => `[${name}]: ${url}`).join('\n');
  const written = markdownPage(page, `${markdownAttribution(review.guidelines)}\n\n${references}`.trimEnd());
  // NUL, which no escaped text has, ends a bare reference. That needs `[]` where it would start another link or a definition.
  return written.replace(/\0(?=[(:[])/g, '[]').replaceAll('\0', '');
}

function chartOf(map: ServiceMap): string {
  return ['```mermaid', toMermaid(map), '```'].join('\n');
}

function mapBlocks(review: Review, { fold, table, strong }: Markup): readonly string[] {
  const map = serviceMap(review);
  const rows = [...groupBy(map.listed, ({ peer }) => peer.id).values()].map((edges) => {
    const users = edges.map(({ service, unbounded }) => (unbounded ? strong(service.label) : text(service.label)));
    return { cells: [text(edges[0].peer.label), users.join(', ')] };
  });
  return [
    ...(map.edges.length > 0 ? [chartOf(map), 'Dotted: asynchronous. Red: missing timeout.'] : []),
    rows.length > 0 ? fold('Which service uses which dependency', table(['Dependency', 'Used by (bold: missing timeout)'], rows)) : '',
  ];
}

import type { MergedReview } from '../../../../checklist/index.ts';
import { htmlMarkup, htmlSection } from '../html/markup.ts';
import { htmlPage } from '../html/page.ts';
import { STYLE } from '../html/style.ts';
import { markdownMarkup, markdownPage } from '../markdown-markup.ts';
import { risksIn } from './conclusions.ts';
import { mergedPage } from './sections.ts';

const MERGED_STYLE = `${STYLE}
.scroll { border: 1px solid var(--line); border-radius: 10px; background: var(--card); }
section > p { color: var(--muted); font-size: .87rem; }
tr:last-child td { border-bottom: 0; }
#by-service th + th { width: 8%; font-size: .75rem; }
#by-service :is(th + th, td + td) { min-width: 0; padding-inline: .3rem; text-align: center; }
#merged-decisions td:nth-child(2) { width: 54%; min-width: 20rem; }
#worst-risks td:first-child { white-space: nowrap; }
#worst-risks td:nth-child(2) { width: 16%; }
#worst-risks td:nth-child(3) { width: 54%; min-width: 20rem; }
`;

/** The merged page as GitHub-flavoured Markdown. */
export function toMergedMarkdown(merged: MergedReview): string {
  return markdownPage(mergedPage(merged, (repository) => markdownMarkup({ repository, ...risksIn(merged, repository) })));
}

/** The merged page as one HTML file, with no script. */
export function toMergedHtml(merged: MergedReview): string {
  const page = mergedPage(merged, (repository) => htmlMarkup({ repository, ...risksIn(merged, repository) }, new Set(), () => ''));
  return htmlPage({ ...page, main: page.sections.map(htmlSection).join('\n'), style: MERGED_STYLE });
}

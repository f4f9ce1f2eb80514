import type { Review } from '../../../checklist/index.ts';
import type { PageOptions } from './markup.ts';

/** What the HTML report shows beyond the review's JSON. */
export interface HtmlSources {
  /** The text of a reviewed file. Excerpts are redacted here, not by the caller. */
  readonly source: (path: string) => string | undefined;
  /** The Markdown page of a rule. It is trusted. */
  readonly rulePage: (rule: string) => string | undefined;
}

/** The design review as one self-contained HTML file. Its libraries load on first use, so other commands skip them. */
export async function toHtml(review: Review, sources: HtmlSources, options: PageOptions = {}): Promise<string> {
  const { htmlDocument } = await import('./html/document.ts');
  return htmlDocument(review, sources, options);
}

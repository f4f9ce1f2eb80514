import type { VerdictBasis } from '../model/guideline-verdict.ts';
import type { PageRecord } from '../model/page-record.ts';
import type { Review } from '../model/review.ts';
import type { PageOptions } from './markup.ts';

/** What the HTML report shows beyond the review's JSON. */
export interface HtmlSources {
  /** The lines of a reviewed file, already redacted or masked. Undefined for a file that must not be shown. */
  readonly lines: (path: string) => readonly string[] | undefined;
  /** False if `lines` has comments and strings, with only likely secrets masked. */
  readonly isRedacted: boolean;
  /** The Markdown page of a rule. It is trusted. */
  readonly rulePage: (rule: string) => string | undefined;
  /** Without it, the page cannot be filled in. */
  readonly form?: FormSources;
}

export interface FormSources {
  /** Keeps this repository's unsaved input apart from that of others: all local files share the browser's storage. */
  readonly identity: string;
  /** The one under which an earlier release's page kept it. */
  readonly formerIdentity?: string;
  /** Stands for the code and the recorded answer of an id, so that the import can tell if either has changed. */
  readonly seen: (id: string) => string;
  readonly record: PageRecord;
  /** In the order of the guidelines. */
  readonly bases: readonly VerdictBasis[];
  /** What an outcome that is signed on this page has seen. */
  readonly listed: string;
}

/** The design review as one self-contained HTML file. Its libraries load on first use, so other commands skip them. */
export async function toHtml(review: Review, sources: HtmlSources, options: PageOptions = {}): Promise<string> {
  const { htmlDocument } = await import('./html/document.ts');
  return htmlDocument(review, sources, options);
}

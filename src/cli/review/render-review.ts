import type { Review } from '../../../checklist/index.ts';
import { toHtml, toJson, toMarkdown, toMarkdownChecklist, toSummary } from '../../report/index.ts';
import { sourceReader } from '../check/source-reader.ts';
import { wantsColours } from '../colours.ts';
import type { Io } from '../io.ts';
import { rulePage } from '../rule-page.ts';
import { terminalWidth } from '../terminal-width.ts';

export type ReviewFormat = 'md' | 'html' | 'summary' | 'checklist' | 'json';

interface RenderOptions {
  readonly format: ReviewFormat;
  readonly root: string;
  readonly output: string | undefined;
  /** Files that hold real secrets, and so get no excerpt. */
  readonly withheld?: readonly string[];
}

/** Renders a review, giving each format what it needs from the machine. */
export async function renderReview(review: Review, { format, root, output, withheld = [] }: RenderOptions, io: Io): Promise<string> {
  switch (format) {
    case 'json':
      return toJson(review);
    case 'md':
      return toMarkdown(review);
    case 'checklist':
      return toMarkdownChecklist(review);
    case 'html': {
      const read = sourceReader(root);
      return toHtml(review, { source: (path) => (withheld.includes(path) ? undefined : read(path)), rulePage });
    }
    case 'summary':
      return toSummary(review, output === undefined ? { colours: wantsColours(io), width: terminalWidth(io) } : { colours: false });
  }
}

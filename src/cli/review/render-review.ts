import { hash } from 'node:crypto';
import path from 'node:path';
import { listedOn, verdictBases, type Review } from '../../../checklist/index.ts';
import { citedHost } from '../../../checklist/citations/cited-host.ts';
import { originOf } from '../../../checklist/evidence/index.ts';
import { pageRecord, seenTokens } from '../../../checklist/answers/record/index.ts';
import { walk } from '../../discover/index.ts';
import { toHtml, toMarkdown, toMarkdownChecklist, toSummary } from '../../../checklist/render/index.ts';
import { toJson } from '../../report/index.ts';
import { wantsColours } from '../colours.ts';
import type { Io } from '../io.ts';
import { rulePage } from '../rule-page.ts';
import { terminalWidth } from '../terminal-width.ts';
import { CachedCitations } from './cached-citations.ts';
import { shownLines, type ShownCode } from './shown-lines.ts';

export type ReviewFormat = 'md' | 'html' | 'summary' | 'brief' | 'checklist' | 'json';

interface RenderOptions extends ShownCode {
  readonly format: ReviewFormat;
  readonly root: string;
  /** The arguments that a suggested command repeats. */
  readonly given?: string;
  readonly output: string | undefined;
  readonly evidence?: boolean | undefined;
  readonly cacheDirectory: string | undefined;
}

/** Renders a review, giving each format what it needs from the machine. */
export async function renderReview(review: Review, options: RenderOptions, io: Io): Promise<string> {
  const { format, root, output, evidence, cacheDirectory, redact = true } = options;
  const folder = output === undefined ? root : path.dirname(path.resolve(io.cwd, output));
  const page = { evidence, base: path.relative(folder, root).replaceAll(path.sep, '/') };
  switch (format) {
    case 'json':
      return toJson(review);
    case 'md':
      return toMarkdown(review, { ...page, files: filesOf(root) });
    case 'checklist':
      return toMarkdownChecklist(review, page);
    case 'html': {
      const citations = cacheDirectory === undefined ? undefined : new CachedCitations(root, cacheDirectory);
      const form = {
        ...identitiesOf(review, root),
        seen: seenTokens(review, root, citations),
        record: pageRecord(review, root, citations),
        bases: verdictBases(review),
        listed: listedOn(review),
      };
      const sources = { lines: shownLines(root, options), isRedacted: redact, rulePage, form };
      const html = await toHtml(review, sources, { ...page, files: filesOf(root) });
      citations?.save();
      return html;
    }
    case 'summary':
    case 'brief': {
      const screen = output === undefined ? { colours: wantsColours(io), width: terminalWidth(io) } : { colours: false };
      return toSummary(review, { evidence, brief: format === 'brief', given: options.given, ...screen });
    }
  }
}

/** The same at every commit and in every clone. Without a remote, only its folder tells a repository from a namesake. */
function identitiesOf({ repository, service }: Review, root: string): { readonly identity: string; readonly formerIdentity?: string } {
  const hashOf = (home: string): string =>
    hash('sha256', JSON.stringify([home, repository.name, repository.package, service])).slice(0, 16);
  if (repository.files !== undefined) return { identity: hashOf(repository.files.replace(repository.commit ?? '', '')) };
  const origin = originOf(root);
  // Up to 0.20.0, a clone from any other host was known by its folder, and browsers hold answers under that key.
  return origin === undefined ? { identity: hashOf(root) } : { identity: hashOf(origin), formerIdentity: hashOf(root) };
}

function filesOf(root: string): readonly string[] {
  const host = citedHost(root);
  return [...walk({ open: (directory) => host.directory(directory) })];
}

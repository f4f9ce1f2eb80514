import type { CitedLines, CodeExcerpt } from '../../../../checklist/index.ts';
import type { HtmlSources } from '../html.ts';
import { truncate } from '../phrases.ts';
import { element, escapeHtml } from './element.ts';
import { redactedLines } from './redact.ts';

const LINES_BEFORE = 3;
const LINES_AFTER = 4;
const MAX_COLUMNS = 160;

/** Returns a function that renders the redacted lines around a place, collapsed. Each file is read once. */
export function excerptRenderer(source: HtmlSources['source']): (place: CitedLines) => string {
  const files = new Map<string, readonly string[] | undefined>();
  return ({ path, line }) => {
    if (!files.has(path)) {
      const text = source(path);
      files.set(path, text === undefined ? undefined : redactedLines(path, text.trimEnd()));
    }
    const lines = files.get(path);
    if (lines === undefined || line > lines.length) return '';
    const first = Math.max(1, line - LINES_BEFORE);
    return collapsedCode({ firstLine: first, lines: lines.slice(first - 1, line + LINES_AFTER) }, line);
  };
}

export function collapsedCode(excerpt: CodeExcerpt, markedLine: number): string {
  return element('details', { class: 'excerpt' }, element('summary', {}, 'Code'), codeBlock(excerpt, markedLine));
}

/** Numbered lines, without their common indentation. They must be redacted already. */
function codeBlock({ firstLine, lines }: CodeExcerpt, markedLine: number): string {
  const shown = lines.map((text) => text.replaceAll('\t', '  '));
  const margin = Math.min(...shown.map((text) => text.search(/\S/)).filter((column) => column >= 0));
  const rows = shown.map((text, index) => {
    const content = escapeHtml(truncate(text.slice(margin), MAX_COLUMNS));
    return element(firstLine + index === markedLine ? 'mark' : 'span', { 'data-line': firstLine + index }, content);
  });
  return element('pre', {}, ...rows);
}

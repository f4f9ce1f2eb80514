import { stripVTControlCharacters } from 'node:util';

/** Colour codes take no room, and the characters of Chinese, Japanese and Korean take two columns. */
export function columnsOf(text: string): number {
  return stripVTControlCharacters(text).replace(/[\u{2e80}-\u{d7a3}\u{ff01}-\u{ff60}]/gu, '..').length;
}

/**
 * Breaks one line at spaces to fit `width` columns, starting each continuation with `indent`.
 * A longer word stays whole, so that paths remain clickable. Without a width the line is returned unchanged.
 */
export function wrap(line: string, width: number | undefined, indent = ''): string {
  if (width === undefined) return line;
  const lines: string[] = [];
  let current = '';
  for (const word of line.split(/(?<=\S)(?= )/)) {
    if (current !== '' && columnsOf(current + word) > width) {
      lines.push(current);
      current = indent + word.trimStart();
    } else {
      current += word;
    }
  }
  return [...lines, current].join('\n');
}

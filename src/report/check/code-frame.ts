import type { Location } from '../../link/program-facts.ts';
import { maskedSlice } from './mask-secrets.ts';
import type { Palette } from '../palette.ts';
import { visible } from '../visible.ts';

const BEFORE = 40;
const SHOWN = 110;
/** Columns beside the code and the line number: indentation, marker, rule and an ellipsis at each end. */
const MARGIN = 9;

/**
 * The line of a place with the line before and after it, and a caret under it; undefined where the text does not reach so far.
 * A dense frame is the line alone.
 */
export function codeFrame(
  text: string,
  { path, start, end }: Location,
  palette: Palette,
  columns = Infinity,
  isDense = false,
): string | undefined {
  if (start.offset > text.length || start.column - 1 > start.offset) return undefined;
  const from = start.offset - (start.column - 1);
  const line = lineFrom(text, from);
  const span = (end.line === start.line ? end.column : line.length + 1) - start.column;
  const width = String(start.line + 1).length;
  const shown = Math.min(SHOWN, columns - MARGIN - width);
  const window = line.length <= shown ? 0 : Math.max(0, start.column - 1 - Math.min(BEFORE, Math.floor(shown / 2)));
  const masked = maskedSlice(path, text, from + window, from + Math.min(window + shown, line.length));
  const part = (first: number, last: number): string => masked.slice(first - window, last - window);
  const lead = drawn(part(window, start.column - 1), window > 0);
  const marked = drawn(part(start.column - 1, Math.min(start.column - 1 + span, window + shown)));
  const rest = drawn(part(start.column - 1 + span, window + shown));
  const cut = line.length > window + shown ? '…' : '';
  const ownRow = `${palette.bold('>')} ${String(start.line).padStart(width)} ${palette.dim('│')} ${lead}${palette.bold(marked)}${rest}${cut}`;
  if (isDense) return ownRow;
  const rows = [
    ...neighbour(text, from, -1).map((offset) => row(start.line - 1, offset)),
    ownRow,
    `  ${' '.repeat(width)} ${palette.dim('│')} ${' '.repeat(lengthOf(lead))}${palette.red('^'.repeat(Math.max(1, lengthOf(marked))))}`,
    ...neighbour(text, from + line.length, 1).map((offset) => row(start.line + 1, offset)),
  ];
  return rows.join('\n');

  function row(number: number, offset: number): string {
    const code = maskedSlice(path, text, offset, offset + Math.min(lineFrom(text, offset).length, shown + 1));
    return palette.dim(`  ${String(number).padStart(width)} │ ${drawn(code.slice(0, shown))}${code.length > shown ? '…' : ''}`.trimEnd());
  }
}

const BREAK = /\r\n|[\n\r\u2028\u2029]/g;

function lineFrom(text: string, from: number): string {
  BREAK.lastIndex = from;
  return text.slice(from, BREAK.exec(text)?.index ?? text.length);
}

/** The offset of the line before (from its successor's start) or after (from its predecessor's end); none at the edges of the file. */
function neighbour(text: string, offset: number, direction: -1 | 1): readonly number[] {
  if (direction === 1) {
    if (offset >= text.length) return [];
    return [offset + (text.startsWith('\r\n', offset) ? 2 : 1)];
  }
  if (offset === 0) return [];
  let start = offset - (text.startsWith('\r\n', offset - 2) ? 2 : 1);
  while (start > 0 && !'\n\r\u2028\u2029'.includes(text.charAt(start - 1))) start--;
  return [start];
}

function drawn(code: string, cut = false): string {
  return `${cut ? '…' : ''}${visible(code.replaceAll('\t', '  '))}`;
}

/** Made when it is needed: most code is ASCII, and the tables that it loads took 14 ms of a check. */
let graphemes: Intl.Segmenter | undefined;

function lengthOf(shown: string): number {
  if (/^[ -~]*$/.test(shown)) return shown.length;
  return [...(graphemes ??= new Intl.Segmenter('en')).segment(shown)].length;
}

import type { Location } from '../../link/program-facts.ts';
import { maskedSlice } from '../../base/mask-secrets.ts';
import type { Palette } from '../palette.ts';
import { visible } from '../../base/visible.ts';
import { wrap } from '../wrap.ts';

const BEFORE = 40;
const SHOWN = 110;
/** Columns beside the code and the line number: indentation, marker, rule and an ellipsis at each end. */
const MARGIN = 9;
/** Of a related line in a dense frame, which its label follows. */
const MIN_BESIDE_LABEL = 24;
const MAX_BESIDE_LABEL = 60;
/** A longer underline would push its label to the next line. */
const MAX_UNDERLINE = 16;

/** Code that explains the reported place, in the same file. */
export interface Label {
  readonly location: Location;
  readonly message: string;
}

interface FrameOptions {
  readonly palette: Palette;
  readonly width?: number | undefined;
  /** Nothing is underlined, and a label follows its code. */
  readonly isDense?: boolean;
}

/** The reported line with a caret under its code, and the labelled lines, in order. Empty where the text does not reach so far. */
export function codeFrame(text: string, reported: Location, labels: readonly Label[], options: FrameOptions): readonly string[] {
  const { palette, width, isDense = false } = options;
  const marks = [{ location: reported, message: '' }, ...labels].filter(
    ({ location: { start } }) => start.offset <= text.length && start.column - 1 <= start.offset,
  );
  if (marks[0]?.location !== reported) return [];
  const digits = Math.max(...marks.map(({ location }) => String(location.start.line).length));
  const gutter = (marker: string, line: string): string => `  ${marker} ${line.padStart(digits)} ${palette.dim('│')} `;
  const room = Math.min(SHOWN, (width ?? Infinity) - MARGIN - digits);
  const lines = marks
    .sort((a, b) => a.location.start.line - b.location.start.line)
    .map(({ location, message }) => {
      const isReported = location === reported;
      const shown = isDense && !isReported ? Math.max(MIN_BESIDE_LABEL, Math.min(room - message.length - 4, MAX_BESIDE_LABEL)) : room;
      return { isReported, message, ...location.start, ...codeAt(text, location, shown) };
    });
  return lines.flatMap(({ isReported, message, line, column, lead, marked, rest }, index) => {
    const code = gutter(isReported ? palette.bold('>') : ' ', String(line)) + lead + (isReported ? palette.bold(marked) : marked) + rest;
    const previous = lines[index - 1];
    const isRepeated =
      previous?.line === line && (previous.column === column || previous.lead + previous.marked + previous.rest === lead + marked + rest);
    const labelled = (start: string, label: string): string =>
      wrap(`${start} ${palette.dim(visible(label))}`, width, `${gutter(' ', '')}  `);
    if (isDense) {
      if (isReported) return code;
      // An arrow needs code to its left.
      const beside = labelled(`${code} `, `← ${message}`);
      const below = labelled(gutter(' ', ''), `(${message})`);
      if (isRepeated) return below;
      return beside.includes('\n') ? [code, below] : beside;
    }
    const length = Math.max(1, lengthOf(marked));
    const indent = gutter(' ', '') + ' '.repeat(lengthOf(lead));
    return [
      ...(isRepeated ? [] : [code]),
      isReported ? indent + palette.red('^'.repeat(length)) : labelled(indent + '─'.repeat(Math.min(length, MAX_UNDERLINE)), message),
    ];
  });
}

/** The first line of a span, without its indentation, in three parts and masked. A line of more than `shown` columns is cut around the span. */
function codeAt(text: string, { path, start, end }: Location, shown: number): Record<'lead' | 'marked' | 'rest', string> {
  const column = start.column - 1;
  const from = start.offset - column;
  const line = lineFrom(text, from);
  const indentation = Math.min(column, line.length - line.trimStart().length);
  const window = line.length - indentation <= shown ? indentation : Math.max(indentation, column - Math.min(BEFORE, Math.floor(shown / 2)));
  const last = Math.min(window + shown, line.length);
  const masked = maskedSlice(path, text, from + window, from + last);
  const part = (first: number, after: number): string => visible(masked.slice(first - window, after - window).replaceAll('\t', '  '));
  const spanEnd = Math.min(end.line === start.line ? end.column - 1 : line.length, last);
  return {
    lead: (window > indentation ? '…' : '') + part(window, column),
    marked: part(column, spanEnd),
    rest: part(spanEnd, last) + (line.length > last ? '…' : ''),
  };
}

const BREAK = /\r\n|[\n\r\u2028\u2029]/g;

function lineFrom(text: string, from: number): string {
  BREAK.lastIndex = from;
  return text.slice(from, BREAK.exec(text)?.index ?? text.length);
}

/** Made when it is needed: most code is ASCII, and the tables that it loads took 14 ms of a check. */
let graphemes: Intl.Segmenter | undefined;

function lengthOf(shown: string): number {
  if (/^[ -~]*$/.test(shown)) return shown.length;
  return [...(graphemes ??= new Intl.Segmenter('en')).segment(shown)].length;
}

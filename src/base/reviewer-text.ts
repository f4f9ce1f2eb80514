/** The markup of a reviewer's text: code spans, citations, bold, italics, line breaks and lists. Everything else is plain text. */
import { markPairs, type Emphasis, type MarkPair } from './emphasis.ts';

export type { Emphasis };

/** The value of a citation is what stands between its brackets: `src/db.ts:40-52`. */
export interface TextSpan {
  readonly kind: 'text' | 'code' | 'citation';
  readonly value: string;
  /** The outermost first. */
  readonly styles?: readonly Emphasis[];
}

/** A paragraph with its lines, or a list with its items. */
export interface TextBlock {
  readonly kind: 'paragraph' | 'bullets' | 'steps';
  readonly lines: readonly (readonly TextSpan[])[];
}

/** A path can hold brackets, as `app/[[...slug]]/route.ts` does. An index such as `rows[first:2]` and a time are no citations. */
export const SPAN =
  /``((?:[^`]|`(?!`))+)``|`([^`]+)`|(?<!\w)\[(?![\d.:-]+\])((?:[^\s[\]:`]|\[{1,2}[^\s[\]:`]+\]{1,2}){1,500}:\d{1,9}(?:[-–]\d{1,9})?)\]/g;
const LIST_MARKER = /^(?:([-*])|\d{1,2}[.)]) +/;

export function parseReviewerText(text: string): readonly TextBlock[] {
  const blocks: { kind: TextBlock['kind']; lines: string[] }[] = [];
  let open: (typeof blocks)[number] | undefined;
  for (const typed of text.split(/\r\n?|\n/)) {
    const line = typed.trim();
    const [marker = '', bullet] = LIST_MARKER.exec(line) ?? [];
    const kind = marker === '' ? 'paragraph' : bullet === undefined ? 'steps' : 'bullets';
    if (line === '') {
      if (open?.kind === 'paragraph') open = undefined;
    } else if (open?.kind === kind) {
      open.lines.push(line.slice(marker.length));
    } else if (open && kind === 'paragraph' && /^\s/.test(typed)) {
      open.lines.push(`${open.lines.pop() ?? ''} ${line}`);
    } else {
      open = { kind, lines: [line.slice(marker.length)] };
      blocks.push(open);
    }
  }
  return blocks.map(({ kind, lines }) => ({ kind, lines: lines.map(styledSpansOf) }));
}

/** Code spans and citations hold no marks. */
function emphasesOf(text: string): readonly MarkPair[] {
  return markPairs(text.replace(SPAN, (whole) => whole.replace(/[*_]/g, 'x')));
}

/** The pieces of a text between its paired marks. */
function styledPieces(text: string): readonly { readonly value: string; readonly styles: readonly Emphasis[] }[] {
  const marks = emphasesOf(text)
    .flatMap((pair) => [pair.open, pair.close].map((index) => ({ index, pair })))
    .sort((a, b) => a.index - b.index);
  const open = new Set<MarkPair>();
  let end = 0;
  const pieces = marks.map(({ index, pair }) => {
    const piece = { value: text.slice(end, index), styles: [...new Set([...open].map(({ style }) => style))] };
    if (!open.delete(pair)) open.add(pair);
    end = index + pair.length;
    return piece;
  });
  return [...pieces, { value: text.slice(end), styles: [] }];
}

function styledSpansOf(line: string): readonly TextSpan[] {
  return styledPieces(line).flatMap(({ value, styles }) => spansOf(value).map((span) => (styles.length > 0 ? { ...span, styles } : span)));
}

/** The first position from `index` at which the text can be cut without parting two marks. */
export function cutAfterEmphasis(text: string, index: number): number {
  return emphasesOf(text).reduce((cut, { open, close, length }) => (open < cut ? Math.max(cut, close + length) : cut), index);
}

export function spansOf(line: string): readonly TextSpan[] {
  const spans: TextSpan[] = [];
  let end = 0;
  for (const { 0: whole, 1: fenced, 2: code = fenced?.trim(), 3: cited = '', index } of line.matchAll(SPAN)) {
    spans.push({ kind: 'text', value: line.slice(end, index) }, { kind: code === undefined ? 'citation' : 'code', value: code ?? cited });
    end = index + whole.length;
  }
  spans.push({ kind: 'text', value: line.slice(end) });
  return spans.filter(({ value }) => value !== '');
}

/** The citations of a text as they are spelled there, in order. */
export function inlineCitations(text: string): readonly string[] {
  return parseReviewerText(text)
    .flatMap(({ lines }) => lines.flat())
    .flatMap(({ kind, value }) => (kind === 'citation' ? value : []));
}

/** The text for a host without markup, which loses the marks of bold and italics. `describe` gives today's place for the spelling of a citation. */
export function plainText(text: string, describe: (spelling: string) => string): string {
  const unmarked = styledPieces(text)
    .map(({ value }) => value)
    .join('');
  return unmarked.replace(SPAN, (whole, _fenced, _code, cited?: string) => (cited === undefined ? whole : `[${describe(cited)}]`));
}

/** The ten rows for a terminal: a line for the guideline and its verdict, and one for the rating and the question. */
import { VERDICT_TONES } from '../../../base/guideline-verdict.ts';
import { visible } from '../../../base/visible.ts';
import { clipEnd, columnsOf } from '../../clip.ts';
import type { Palette } from '../../palette.ts';
import { wrap } from '../../wrap.ts';
import { ratingText } from '../html/page/tally.ts';
import { capitalised } from '../phrases.ts';
import { spaced } from '../prose.ts';
import { terminalMarkup } from '../terminal-markup.ts';
import type { Glance } from './work.ts';

const INDENT = '   ';
/** Who gets a further line first, where there are few to spare. */
const PRIORITY: readonly string[] = ['fails', 'not seen', 'to judge', 'not decided', 'holds', 'question'];

/** Wraps plain text to at most `limit` lines, and cuts the last. */
export function linesOf(text: string, limit: number, width: number, indent = '', clip = clipEnd): readonly string[] {
  const lines = wrap(text, width, indent).split('\n');
  const last = lines.slice(limit - 1).map((line, index) => (index === 0 ? line : line.trimStart()));
  return [...lines.slice(0, limit - 1), last.join(' ')].filter(Boolean).map((line) => clip(line, width));
}

/** Cuts after the last whole clause, or else word: `Reads have no limit. Not seen: a circui…` becomes `Reads have no limit. …`. */
function clipWords(line: string, width: number): string {
  return columnsOf(line) <= width ? line : clipEnd(line, width).replace(/^(.*\S[.;]|.*\S) .*…$/, '$1 …');
}

/** With `room`, the rows take at most that many lines, or else two each. */
export function verdictLines(glances: readonly Glance[], palette: Palette, width = Infinity, room = Infinity): readonly string[] {
  const { verdict: paint } = terminalMarkup(palette, width);
  const parts = glances.flatMap(({ number, title, verdict, reason, question, rating, conflicts }) => {
    const label = `${capitalised(verdict)}:`;
    const head = `${String(number).padStart(2)} ${visible(title)}`;
    const style = (text: string): string => text.replace(head, palette.bold).replace(label, paint(label, VERDICT_TONES[verdict]));
    return [
      { kind: verdict, text: `${head} · ${label} ${visible(reason)}`, style },
      {
        kind: 'question',
        text: INDENT + spaced(rating && `Rating: ${ratingText(rating, conflicts)}.`, visible(question)),
        style: palette.dim,
      },
    ];
  });
  const wrapped = parts
    .filter(({ text }) => columnsOf(text) > width)
    .sort((a, b) => PRIORITY.indexOf(a.kind) - PRIORITY.indexOf(b.kind))
    .slice(0, Math.max(0, room - parts.length));
  return parts.flatMap((part) => {
    const { text, style } = part;
    const limit = wrapped.includes(part) ? 2 : 1;
    const lines = room === Infinity ? wrap(text, width, INDENT).split('\n') : linesOf(text, limit, width, INDENT, clipWords);
    return lines.map((line) => style(line));
  });
}

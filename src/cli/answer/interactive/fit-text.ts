/** Escapes text and fits it to a number of terminal columns, of which a wide character takes two. */
import { wrapAnsi } from 'fast-wrap-ansi';
import { visible } from '../../../report/index.ts';

/** Breaks at spaces, and inside a word only if it is longer than a row. */
export function toRows(text: string, width: number): readonly string[] {
  return wrapAnsi(visible(text), width, { hard: true }).split('\n');
}

/** At most `count` rows, cut after a word. */
export function firstRows(text: string, width: number, count: number): readonly string[] {
  const rows = toRows(text, width);
  return rows.length <= count
    ? rows
    : `${toRows(text, width - 1)
        .slice(0, count)
        .join('\n')}…`.split('\n');
}

/** One row that keeps its indentation, since wrapped code is hard to read. */
export function codeRow(code: string, width: number): string {
  const [first = '', ...rest] = wrapAnsi(visible(code), width - 1, { hard: true, trim: false, wordWrap: false }).split('\n');
  if (rest.length === 0) return first;
  const splitsWord = /^\w/.test(rest.join(''));
  return `${splitsWord ? first.replace(/\b\w{1,30}$/, '') : first}…`;
}

/** One row that keeps the end of a path, with its file name and line. */
export function pathRow(path: string, width: number): string {
  if (toRows(path, width).length === 1) return visible(path);
  let tail = Array.from(path).slice(-width);
  while (toRows(tail.join(''), width - 1).length > 1) tail = tail.slice(1);
  return `…${visible(tail.slice(Math.max(0, tail.indexOf('/'))).join(''))}`;
}

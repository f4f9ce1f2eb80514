/** Finds `**bold**`, `*italics*` and `_italics_` in one pass. Unlike in Markdown, a mark counts only around whole words. */

export type Emphasis = 'bold' | 'italic';

/** The marks start at `open` and `close`. */
export interface MarkPair {
  readonly style: Emphasis;
  readonly open: number;
  readonly close: number;
  readonly length: number;
}

/** The marks of a run, in the order in which they open. `__proto__` is a name. */
const MARKS: ReadonlyMap<string, readonly string[]> = new Map([
  ['*', ['*']],
  ['_', ['_']],
  ['**', ['**']],
  ['***', ['*', '**']],
  ['**_', ['**', '_']],
  ['_**', ['_', '**']],
]);
const BEFORE_OPENING = /[\s([{"'“‘«—–]/;
const AFTER_CLOSING = /[\s.,;:!?()[\]}"'”’»—–…-]/;

/** Not `count(*)`, `'*'` or `*.ts`. */
function canOpen(before: string, run: string, after: string): boolean {
  const startsGlob = run === '*' && /[./-]/.test(after);
  const isQuoted = before === after && /["']/.test(after);
  return BEFORE_OPENING.test(before) && !/[\s,;:!?)\]}]/.test(after) && !startsGlob && !isQuoted;
}

/** Not `src/**`, `orders-*` or `'*'`. */
function canClose(before: string, after: string): boolean {
  const isQuoted = before === after && /["']/.test(after);
  return !/[\s([{/\\-]/.test(before) && AFTER_CLOSING.test(after) && !isQuoted;
}

/** Pairs nest, and stay within a line. */
export function markPairs(text: string): readonly MarkPair[] {
  const pairs: MarkPair[] = [];
  const opened = new Map<string, number>();

  function close(mark: string, position: number): void {
    let open = opened.get(mark);
    if (open === undefined) return;
    // Of `***`, the mark that closes first is the inner one.
    if (mark === '*' && opened.get('**') === open + 1) {
      opened.set('**', open);
      open += 2;
    }
    pairs.push({ style: mark === '**' ? 'bold' : 'italic', open, close: position, length: mark.length });
    for (const [other, start] of opened) if (other === mark || start > open) opened.delete(other);
  }

  const innerFirst = (a: string, b: string): number => (opened.get(b) ?? -1) - (opened.get(a) ?? -1);
  for (const { 0: run, index } of text.matchAll(/[*_]+|[\r\n]/g)) {
    if (run === '\r' || run === '\n') opened.clear();
    const marks = MARKS.get(run) ?? [];
    const [before, after] = [text[index - 1] ?? ' ', text[index + run.length] ?? ' '];
    const closes = canClose(before, after) && marks.some((mark) => opened.has(mark));
    if (!closes && !canOpen(before, run, after)) continue;
    let position = index;
    for (const mark of closes && run === '***' ? marks.toSorted(innerFirst) : marks) {
      if (closes) close(mark, position);
      else opened.set(mark, position);
      position += mark.length;
    }
  }
  return pairs;
}

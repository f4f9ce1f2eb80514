/** Cuts plain text to a number of a terminal's columns. */

/** Errs on the wide side: from Hangul on, only punctuation, arrows and operators count as one column. */
export function columnsOf(text: string): number {
  return text.replace(/[\u{1100}-\u{1fff}\u{2300}-\u{10ffff}]/gu, '..').length;
}

function within(characters: readonly string[], width: number): readonly string[] {
  let used = 0;
  return characters.filter((character) => (used += columnsOf(character)) <= width);
}

export function clipEnd(text: string, width: number): string {
  return columnsOf(text) <= width
    ? text
    : `${within(Array.from(text), width - 1)
        .join('')
        .trimEnd()}…`;
}

/** For a path, whose end says the most. */
export function clipStart(text: string, width: number): string {
  return columnsOf(text) <= width
    ? text
    : `…${within(Array.from(text).reverse(), width - 1)
        .toReversed()
        .join('')}`;
}

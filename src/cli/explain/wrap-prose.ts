/** Fits the text of `explain` to the terminal. Code, tables and headings keep their lines. */
import { wrap } from '../../report/index.ts';

const LIST_ITEM = /^ *(?:[-*]|\d+\.) /;
const NOT_PROSE = /^(?:$|#|\||```|---$| {4})/;

/** Joins the lines of each paragraph and list item of a rule's page, and breaks them again. */
export function wrapMarkdown(page: string, width: number | undefined): string {
  if (width === undefined) return page;
  const blocks: { text: string; readonly isProse: boolean }[] = [];
  let isFenced = false;
  for (const line of page.split('\n')) {
    const isProse = !isFenced && !NOT_PROSE.test(line);
    const last = blocks.at(-1);
    if (isProse && last?.isProse === true && !LIST_ITEM.test(line)) last.text += ` ${line.trim()}`;
    else blocks.push({ text: line, isProse });
    if (line.trimStart().startsWith('```')) isFenced = !isFenced;
  }
  return blocks
    .map(({ text, isProse }) => (isProse ? wrap(text, width, ' '.repeat(LIST_ITEM.exec(text)?.[0].length ?? 0)) : text))
    .join('\n');
}

/** Breaks each line of an indented outline, and indents its continuation further. */
export function wrapOutline(text: string, width: number | undefined): string {
  return text.replace(/^( *).+/gm, (line, indent: string) => wrap(line, width, `${indent}  `));
}

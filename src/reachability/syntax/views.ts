/**
 * Copies of a file's text in which some tokens are spaces. A search in one needs no knowledge of comments or quotes, and its offsets
 * are those of the file. The first view tokenises the whole file, so search the raw text first.
 */
import type { Span } from '../../extract/index.ts';
import { readImports } from './imports.ts';
import { commonJsExports, exportLists, interfaces, typeQueries } from './non-uses.ts';
import { blank, perFile, type Source } from './source.ts';
import { TokenList } from './token-list.ts';
import { tokenise, type Token } from './tokenise.ts';

type Regions = Readonly<Record<'comments' | 'literals' | 'imports' | 'exportLists' | 'otherNonUses', readonly Span[]>>;

/** Only spans are kept: tokens take many times the memory of their text. */
export const regionsOf = perFile((file): Regions => {
  const all = tokenise(file);
  const tokens = new TokenList(all);
  const spanOf = ({ start, end }: Token): Span => [start, end];
  return {
    comments: all.filter(({ kind }) => kind === 'comment').map(spanOf),
    literals: all.filter(({ kind }) => kind === 'string' || kind === 'text').map(spanOf),
    imports: readImports(tokens).map(({ span }) => span),
    exportLists: exportLists(tokens),
    otherNonUses: [...commonJsExports(tokens), ...typeQueries(tokens), ...interfaces(tokens)],
  };
});

function without(...kinds: readonly (keyof Regions)[]): (file: Source) => string {
  return perFile((file) =>
    blank(
      file.text,
      kinds.flatMap((kind) => regionsOf(file)[kind]),
    ),
  );
}

export const codeOf = without('comments', 'literals');

/** Where a file may name a module that it does not import. */
export const withoutCommentsAndImports = without('comments', 'imports');

export const withoutComments = without('comments');

/** Literals stay, because `client['stream']` and `handler: 'orders.create'` use a name. */
export const withoutNonUses = without('comments', 'imports', 'exportLists', 'otherNonUses');

/** Whether the character at this offset, which must not be a space, is outside comments and literals. */
export function isCodeAt(file: Source, offset: number): boolean {
  return codeOf(file).charAt(offset) !== ' ';
}

/** Whether the pattern matches outside comments. The file is tokenised only if its raw text matches. */
export function matchesOutsideComments(file: Source, pattern: RegExp | string): boolean {
  const matches = (text: string): boolean => (typeof pattern === 'string' ? text.includes(pattern) : pattern.test(text));
  if (!matches(file.text)) return false;
  // An import usually comes before the first comment.
  return (typeof pattern === 'string' && matches(file.text.split(/\/[/*]/, 1)[0] ?? '')) || matches(withoutComments(file));
}

/** How far to look for the code beside an offset, with room for a long comment. */
const NEARBY = 1000;

/** The code just before an offset, without comments. Each run of white space is cut to a line break, a space or both. */
export function codeBefore(file: Source, offset: number): string {
  return codeBetween(file, Math.max(0, offset - NEARBY), offset).slice(-250);
}

export function codeAfter(file: Source, offset: number): string {
  return codeBetween(file, offset, offset + NEARBY);
}

function codeBetween(file: Source, start: number, end: number): string {
  const raw = file.text.slice(start, end);
  const code = /\/[/*]|\*\//.test(raw) ? withoutComments(file).slice(start, end) : raw;
  return code.replace(/\s{2,}/g, (space) => (space.includes('\n') ? '\n' : '') + (space.endsWith('\n') ? '' : ' '));
}

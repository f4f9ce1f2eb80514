/** The tokens of SQL text, without white space and comments. */
import { getSegments } from 'sql-highlight';
import { regionsOf } from './regions.ts';

export interface Token {
  readonly kind: 'code' | 'string' | 'name' | 'open' | 'close';
  /** In lower case, with any quotes. */
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

export function tokensOf(sql: string): readonly Token[] {
  const tokens: Token[] = [];
  let end = 0;
  for (const { kind, text } of regionsOf(sql)) {
    for (const { length } of kind === 'code' ? segmentsOf(text) : [text]) {
      const start = end;
      end += length;
      const word = sql.slice(start, end).trim().toLowerCase();
      if (kind === 'comment' || word === '') continue;
      tokens.push({ kind: word === '(' || word === '[' ? 'open' : word === ')' || word === ']' ? 'close' : kind, text: word, start, end });
    }
  }
  return tokens;
}

/** A `#` in code is an operator. Tabs keep the library from joining keywords such as `INSERT INTO`. */
function segmentsOf(code: string): readonly string[] {
  return getSegments(code.replaceAll('#', '~').replaceAll(' ', '\t')).map(({ content }) => content);
}

/** Splits at a separator outside brackets, up to the bracket that closes the list. */
export function splitTokens(tokens: readonly Token[], separator = ','): readonly (readonly Token[])[] {
  const items: Token[][] = [[]];
  let depth = 0;
  for (const token of tokens) {
    if (token.kind === 'open') depth++;
    if (token.kind === 'close' && --depth < 0) break;
    if (depth === 0 && token.text === separator) items.push([]);
    else items.at(-1)?.push(token);
  }
  return items;
}

/** The tokens as written, with one space for each gap between them. */
export function sourceOf(sql: string, tokens: readonly Token[]): string {
  return tokens.map(({ start, end }, index) => (start > (tokens[index - 1]?.end ?? start) ? ' ' : '') + sql.slice(start, end)).join('');
}

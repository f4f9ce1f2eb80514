import jsTokens, { type JSXToken, type Token } from 'js-tokens';

export interface SourceToken {
  readonly type: (Token | JSXToken)['type'];
  /** Each line break is `\n`. */
  readonly value: string;
  /** Offsets in the text as it was given. */
  readonly start: number;
  readonly end: number;
}

export const withPlainBreaks = (text: string): string => text.replace(/\r\n?|[\u2028\u2029]/g, '\n');

/** Undefined unless the file is a script whose strings can be told from its code. */
export function tokensOf(path: string, source: string): readonly SourceToken[] | undefined {
  if (!/\.[cm]?[jt]sx?$/.test(path)) return undefined;
  const tokens: SourceToken[] = [];
  const isPlain = withPlainBreaks(source) === source;
  let start = 0;
  try {
    for (const token of path.endsWith('ts') ? jsTokens(source) : jsTokens(source, { jsx: true })) {
      // After a misread quote or slash, the content of a string would pass for code.
      if ('closed' in token && !token.closed) return undefined;
      const { type, value } = token;
      tokens.push({ type, value: isPlain ? value : withPlainBreaks(value), start, end: start + value.length });
      start += value.length;
    }
  } catch (error) {
    // The tokeniser overflows its stack on a literal of several megabytes.
    if (error instanceof RangeError) return undefined;
    throw error;
  }
  return tokens;
}

/** The length of what closes a string or a part of a template. Undefined for other tokens. */
export function closerLength({ type }: SourceToken): number | undefined {
  if (type === 'TemplateHead' || type === 'TemplateMiddle') return 2;
  return type === 'StringLiteral' || type === 'JSXString' || type === 'NoSubstitutionTemplate' || type === 'TemplateTail' ? 1 : undefined;
}

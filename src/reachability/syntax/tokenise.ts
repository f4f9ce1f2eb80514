/** Adapts js-tokens, which knows JavaScript and JSX, to TypeScript and to component files. */
import jsTokens, { type JSXToken, type Token as JsToken } from 'js-tokens';
import type { Source } from './source.ts';

export interface Token {
  /** 'text' is the text of a template, a regular expression or JSX. 'unread' could not be tokenised and may hold code. */
  readonly kind: 'word' | 'symbol' | 'string' | 'text' | 'comment' | 'unread';
  /** Empty for 'text' and 'unread', so that they never equal a keyword or bracket. A string keeps its quotes. */
  readonly value: string;
  readonly start: number;
  readonly end: number;
}

const COMPONENT = /\.(?:vue|svelte|astro)$/;
const WITHOUT_JSX = /\.[cm]?ts$/;
/** The `!` of `total! / count`, after which js-tokens would expect a regular expression. */
const NON_NULL_BEFORE_DIVISION = /!(?<=[\w$)\]]!)(?= ?\/)/g;

/** Every token but white space. */
export function tokenise({ path, text }: Source): readonly Token[] {
  if (COMPONENT.test(path)) return scriptsOf(text).flatMap(([start, end]) => scan(text.slice(start, end), start, false));
  return scan(text, 0, !WITHOUT_JSX.test(path));
}

/** The `<script>` blocks and Astro's front matter. Markup gets no tokens, so any name in it counts as a use. */
function scriptsOf(text: string): readonly (readonly [number, number])[] {
  const scripts: [number, number][] = [];
  const opening = /^---|<script\b[^<>]*>/g;
  for (let match = opening.exec(text); match !== null; match = opening.exec(text)) {
    const closing = text.indexOf(match[0] === '---' ? '\n---' : '</script', opening.lastIndex);
    const end = closing === -1 ? text.length : closing;
    scripts.push([opening.lastIndex, end]);
    opening.lastIndex = end;
  }
  return scripts;
}

function scan(text: string, offset: number, jsx: boolean): readonly Token[] {
  const code = text.replace(NON_NULL_BEFORE_DIVISION, ' ');
  const tokens: Token[] = [];
  let end = offset;
  try {
    for (const token of jsx ? jsTokens(code, { jsx }) : jsTokens(code)) {
      // Type parameters, as in `<T,>(item: T) => item`, were taken for a tag.
      if (token.type === 'JSXInvalid') return scan(text, offset, false);
      const start = end;
      end += token.value.length;
      const kind = kindOf(token);
      if (kind === 'comment' && UNSTARRED_LINE.test(token.value)) for (const inner of disabledCode(token.value, start)) tokens.push(inner);
      else if (kind !== undefined) tokens.push({ kind, value: kind === 'text' || kind === 'unread' ? '' : token.value, start, end });
    }
  } catch (error) {
    // A literal of several megabytes overflows the tokeniser's regular expressions.
    if (!(error instanceof RangeError)) throw error;
    tokens.push({ kind: 'unread', value: '', start: end, end: offset + text.length });
  }
  return tokens;
}

const UNSTARRED_LINE = /\n[ \t]*[^\s*]/;
/** The opening line, a line with a leading star, or the closing marker. */
const COMMENT_PROSE = /^[ \t]*\/?\*.*|\*\/$/gm;

/** The unstarred lines of a block comment are usually code that is switched off. They count as code, which errs towards "used". */
function disabledCode(comment: string, offset: number): readonly Token[] {
  const prose = [...comment.matchAll(COMMENT_PROSE)].map(({ 0: value, index }): Token => {
    const start = offset + index;
    return { kind: 'comment', value, start, end: start + value.length };
  });
  const code = comment.replace(COMMENT_PROSE, (line) => ' '.repeat(line.length));
  return [...prose, ...scan(code, offset, false)].sort((a, b) => a.start - b.start);
}

function kindOf(token: JsToken | JSXToken): Token['kind'] | undefined {
  switch (token.type) {
    case 'WhiteSpace':
    case 'LineTerminatorSequence':
      return undefined;
    case 'IdentifierName':
    case 'PrivateIdentifier':
      return 'word';
    case 'SingleLineComment':
      return 'comment';
    case 'MultiLineComment':
      return token.closed ? 'comment' : 'unread';
    case 'StringLiteral':
      return token.closed ? 'string' : 'unread';
    case 'RegularExpressionLiteral':
    case 'NoSubstitutionTemplate':
    case 'TemplateTail':
    case 'JSXString':
      return token.closed ? 'text' : 'unread';
    case 'TemplateHead':
    case 'TemplateMiddle':
    case 'JSXText':
      return 'text';
    default:
      return 'symbol';
  }
}

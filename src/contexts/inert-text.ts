/** Tells code from the text of comments and template strings. */
import jsTokens, { type Token } from 'js-tokens';

/** Returns a test for offsets, which must be given in ascending order. The text is tokenised only up to the last one. */
function readInertText(text: string): (offset: number) => boolean {
  const tokens = jsTokens(text)[Symbol.iterator]();
  let token: Token | undefined;
  let end = 0;
  return (offset) => {
    while (end <= offset) {
      token = nextToken(tokens);
      end += token?.value.length ?? Infinity;
    }
    return token !== undefined && isInert(token);
  };
}

function nextToken(tokens: Iterator<Token, unknown>): Token | undefined {
  try {
    const next = tokens.next();
    return next.done === true ? undefined : next.value;
  } catch (error) {
    // A literal of several megabytes overflows the tokeniser's regular expressions. The rest counts as code.
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/** A comment or template that never closes is misread markup, such as `<p>image/*</p>`. */
function isInert(token: Token): boolean {
  return /Comment|Template/.test(token.type) && (!('closed' in token) || token.closed);
}

/** The text with a space in place of each comment. */
export function withoutComments(text: string): string {
  const tokens = jsTokens(text)[Symbol.iterator]();
  let code = '';
  let end = 0;
  for (let token = nextToken(tokens); token !== undefined; token = nextToken(tokens)) {
    code += token.type.endsWith('LineComment') && isInert(token) ? ' ' : token.value;
    end += token.value.length;
  }
  return code + text.slice(end);
}

/** The matches that end in code. A match may start in a comment, such as one among the names of an import. */
export function matchesInCode(text: string, pattern: RegExp): readonly RegExpExecArray[] {
  const isInertAt = readInertText(text);
  let start = 0;
  let backticks = 0;
  let wasInert = false;
  return [...text.matchAll(pattern)].filter((match) => {
    const end = match.index + match[0].length;
    const sinceLastMatch = text.slice(start, end);
    start = end;
    backticks += sinceLastMatch.split('`').length - 1;
    // These cheap signs spare most files the tokeniser. A script in a nested template follows an even number of backticks.
    const mayBeInTemplate = backticks % 2 === 1 || (backticks > 0 && sinceLastMatch.includes('<script'));
    wasInert = (wasInert || mayBeInTemplate || mayEndInComment(sinceLastMatch)) && isInertAt(end - 1);
    return !wasInert;
  });
}

function mayEndInComment(text: string): boolean {
  return text.lastIndexOf('/*') > text.lastIndexOf('*/') || text.includes('//', text.lastIndexOf('\n'));
}

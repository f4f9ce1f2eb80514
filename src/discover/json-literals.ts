/** TypeScript accepts JavaScript's spellings of strings, numbers and spaces in a tsconfig, and so do our settings. jsonc-parser does not. */

const COMMENT = /\/\/.*|\/\*[^]*?(?:\*\/|$)/;
const STRING = /"(?:[^"\\\r\n]+|\\\r\n|\\[^])*(?<quote>")?/;
const NUMBER = /(?<minus>-[ \t]*)?(?<digits>\.?\d[\w.+-]*)/;
const SPACE = /(?<space>[^\S \t\r\n]|[\u0085\u200b]|^#!.*)/;
const TOKEN = new RegExp([COMMENT, STRING, NUMBER, SPACE].map(({ source }) => source).join('|'), 'g');

/** Leaves out octal and incomplete escapes, which are errors in TypeScript too. */
const ESCAPE_OR_CONTROL = /\\(?:x[\da-fA-F]{2}|u\{[\da-fA-F]+\}|0(?!\d)|\r\n|[^\dxu])|\p{Cc}/gu;
const MAX_CODE_POINT = 0x10ffff;

/** Respells `5_000` as `5000`, `"a\.b"` as `"a.b"` and a no-break space as a space. Lines and syntax errors stay as they are. */
export function withJsonLiterals(text: string): string {
  let json = '';
  let copied = 0;
  for (const match of text.matchAll(TOKEN)) {
    const respelled = respell(match);
    if (respelled === match[0]) continue;
    json += text.slice(copied, match.index) + respelled;
    copied = match.index + match[0].length;
  }
  return json + text.slice(copied);
}

function respell({ 0: token, groups = {} }: RegExpExecArray): string {
  const { quote, minus, digits, space } = groups;
  if (quote !== undefined) return jsonString(token);
  if (digits !== undefined) return (minus === undefined ? '' : '-') + jsonNumber(digits);
  if (space === undefined) return token;
  // A Unicode line separator ends a comment. So does a carriage return, without adding a line.
  return /[\u2028\u2029]/.test(space) ? '\r' : ' ';
}

function jsonNumber(digits: string): string {
  const value = Number(digits.replace(/(?<=[\da-f])_(?=[\da-f])/gi, ''));
  const hasLeadingZero = /^0[\d_]/.test(digits);
  return Number.isFinite(value) && !hasLeadingZero ? String(value) : digits;
}

function jsonString(literal: string): string {
  const continuedLines = literal.replace(/[^\n]+/g, '');
  return literal.replace(ESCAPE_OR_CONTROL, jsonEscape) + continuedLines;
}

function jsonEscape(written: string): string {
  const character = written.startsWith('\\') ? characterOf(written.slice(1)) : written;
  return character === undefined ? written : JSON.stringify(character).slice(1, -1);
}

/** What the text after a backslash stands for. Undefined leaves the escape to the JSON parser. */
function characterOf(escape: string): string | undefined {
  if (/^[bfnrt]/.test(escape)) return undefined;
  if (/^[\r\n\u2028\u2029]/.test(escape)) return '';
  if (escape === 'v') return '\v';
  if (!/^[0xu]/.test(escape)) return escape;
  const codePoint = Number.parseInt(escape.replace(/[xu{}]/g, ''), 16);
  return codePoint <= MAX_CODE_POINT ? String.fromCodePoint(codePoint) : undefined;
}

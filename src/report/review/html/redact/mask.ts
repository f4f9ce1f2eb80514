/** Applies the masks of the terminal's code frames to a whole script, and keeps its quotes and comments closed. */
import { maskedSlice } from '../../../check/mask-secrets.ts';
import { closerLength, type SourceToken } from './tokens.ts';
import { HIDDEN } from './words.ts';

/** A frame shows a few lines, but the page would show the short last line of a key too. */
const PRIVATE_KEY = /(?<=-----BEGIN [A-Z ]{0,20}PRIVATE KEY(?: BLOCK)?-----)[^]{0,20000}?(?=-----END)/g;

export function maskScript(path: string, tokens: readonly SourceToken[]): string {
  const source = tokens.map(({ value }) => value).join('');
  const masked = maskedSlice(path, source, 0, source.length).replace(PRIVATE_KEY, stars);
  let end = 0;
  return tokens.map((token) => maskToken(token, masked.slice(end, (end += token.value.length)))).join('');
}

const stars = (text: string): string => text.replace(/\S/g, '*');

function maskToken(token: SourceToken, masked: string): string {
  const { type, value } = token;
  if (masked === value) return value;
  const closer = closerLength(token);
  if (closer !== undefined) {
    // A mask ends with its line, but a secret ends with its string.
    const filled = /^.\*+\\?\n/.test(masked) ? stars(masked) : masked;
    const content = value.slice(1, -closer).replace(/\\?[^]/g, (written, at: number) => {
      return written.endsWith('\n') || filled.startsWith(written, at + 1) ? written : '*'.repeat(written.length);
    });
    return value.charAt(0) + content + value.slice(-closer);
  }
  switch (type) {
    case 'SingleLineComment':
    case 'HashbangComment':
      return value.slice(0, 2) + masked.slice(2);
    case 'MultiLineComment':
      return `/*${masked.slice(2, -2).replace(/\*\/+/g, stars)}*/`;
    case 'RegularExpressionLiteral':
      return `/${HIDDEN}/`;
    case 'NumericLiteral':
      return HIDDEN;
    case 'JSXText':
      return masked;
    default:
      return value;
  }
}

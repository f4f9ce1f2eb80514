import { createHash } from 'node:crypto';
import jsTokens, { type Token } from 'js-tokens';

/** What identifies a finding, wherever it stands in its file. */
export interface KeyParts {
  readonly rule: string;
  readonly path: string;
  /** Names of the enclosing classes and functions. */
  readonly declaration: string;
  /** The reported source text. */
  readonly code: string;
}

const KEY_LENGTH = 32;

/** Formatters add and remove these: trailing commas, semicolons, parentheses, the leading bar of a union type. */
const OPTIONAL_PUNCTUATION: ReadonlySet<string> = new Set([',', ';', '(', ')', '|']);

/** A key that survives a formatter. Unlike the fingerprint it is not numbered: identical findings share it. */
export function baselineKey({ rule, path, declaration, code }: KeyParts): string {
  const identity = JSON.stringify([rule, path, declaration, significantTokens(code)]);
  return createHash('sha256').update(identity).digest('hex').slice(0, KEY_LENGTH);
}

/** The tokens of a fragment that a formatter does not change. */
export function significantTokens(code: string): readonly string[] {
  try {
    // White space goes inside literals too: formatters indent embedded SQL and GraphQL, and git converts line endings.
    return Array.from(jsTokens(code), (token) => normalise(token).replace(/\s+/g, '')).filter((text) => text !== '');
  } catch (error) {
    // A literal of several megabytes overflows the tokeniser's regular expressions.
    if (error instanceof RangeError) return [code];
    throw error;
  }
}

function normalise({ type, value }: Token): string {
  if (type === 'SingleLineComment' || type === 'MultiLineComment') return '';
  if (type === 'Punctuator') return OPTIONAL_PUNCTUATION.has(value) ? '' : value;
  // Without its quotes, a quoted property name equals the bare one.
  if (type === 'StringLiteral' || type === 'NoSubstitutionTemplate') return value.slice(1, -1).replace(/\\(["'`])/g, '$1');
  if (type === 'NumericLiteral') return String(Number(value.replace(/_|n$/g, '')));
  return value;
}

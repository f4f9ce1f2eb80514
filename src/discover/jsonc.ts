/** JSON with comments and trailing commas, as in settings and tsconfigs. */
import { createRequire } from 'node:module';
import type * as Jsonc from 'jsonc-parser';
import { withJsonLiterals } from './json-literals.ts';
import { lineAt } from './line-at.ts';

const load = createRequire(import.meta.url);
const OPTIONS: Jsonc.ParseOptions = { allowTrailingComma: true, allowEmptyContent: true };
const CONFLICT_MARKERS = ['<<<<<<<', '|||||||', '=======', '>>>>>>>'];

const MESSAGES: Partial<Record<ReturnType<typeof Jsonc.printParseErrorCode>, string>> = {
  CloseBraceExpected: "'}' expected.",
  CloseBracketExpected: "']' expected.",
  ColonExpected: "':' expected.",
  CommaExpected: "',' expected.",
  EndOfFileExpected: 'End of file expected.',
  InvalidEscapeCharacter: 'Invalid escape sequence. Write a backslash as \\\\.',
  InvalidUnicode: 'Invalid escape sequence. Write a backslash as \\\\.',
  InvalidSymbol: 'Unexpected text. Names and strings need double quotes, and comments start with //.',
  PropertyNameExpected: 'Property name expected.',
  UnexpectedEndOfComment: "'*/' expected.",
  UnexpectedEndOfNumber: 'Digit expected.',
  UnexpectedEndOfString: 'Unterminated string literal.',
  ValueExpected: 'Expression expected.',
};

/** The value, or the first error and its 1-based line. A text without a value is an empty object. */
export function parseJsonc(text: string): { readonly value: unknown } | { readonly error: string; readonly line: number } {
  const { parse, printParseErrorCode } = load('jsonc-parser') as typeof Jsonc;
  const json = withJsonLiterals(text);
  const errors: Jsonc.ParseError[] = [];
  const value: unknown = parse(json, errors, OPTIONS);
  const [first] = errors;
  if (first === undefined) return value === undefined ? { value: {} } : { value };
  const isConflict = CONFLICT_MARKERS.some((marker) => json.startsWith(marker, first.offset));
  const error = isConflict ? 'Merge conflict marker encountered.' : MESSAGES[printParseErrorCode(first.error)];
  return { error: error ?? 'Invalid JSON.', line: lineAt(json, first.offset) };
}

/** The 1-based line of a key or list item, or of its nearest parent that exists. */
export function lineInJsonc(text: string, keys: readonly (string | number)[]): number {
  const json = withJsonLiterals(text);
  let node = (load('jsonc-parser') as typeof Jsonc).parseTree(json, [], OPTIONS);
  let offset = 0;
  for (const key of keys) {
    const member = node && memberOf(node, key);
    if (member === undefined) break;
    offset = member.offset;
    node = member.type === 'property' ? member.children?.[1] : member;
  }
  return lineAt(json, offset);
}

/** The last of several equal keys applies. The library's `findNodeAtLocation` finds the first. */
function memberOf({ type, children = [] }: Jsonc.Node, key: string | number): Jsonc.Node | undefined {
  if (type === 'array') return typeof key === 'number' ? children[key] : undefined;
  return children.findLast((property) => property.children?.[0]?.value === String(key));
}

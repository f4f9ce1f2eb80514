/** Tells a broken file from a sound one that TypeScript's parser merely objects to. */
import { compileFunction } from 'node:vm';
import { isFlow, TOO_DEEP, type FileFacts, type Span } from '../extract/index.ts';
import type { SourceFile } from './facts-cache.ts';

/** `0755`, `09` and `'\033'`. The parser reads them rightly, and only objects to their spelling. */
const LEGACY_NUMBER = /^(?:Octal (?:literals|escape sequences)|Decimals with leading zeros|Escape sequence '\\[89]')/;
const PLACEHOLDERS = [
  ['<%', '%>'],
  ['{{', '}}'],
] as const;

export function firstGraveError(errors: FileFacts['syntaxErrors']): FileFacts['syntaxErrors'][number] | undefined {
  return errors.find(({ message }) => !LEGACY_NUMBER.test(message));
}

/** Whether a syntax error or deep nesting may hide findings in a file. */
export function isUnparsed({ text, facts: { syntaxErrors, language } }: SourceFile): boolean {
  const first = firstGraveError(syntaxErrors);
  if (first === undefined) return false;
  if (first.message === TOO_DEEP) return true;
  const isValidScript = language.startsWith('j') && nodeAccepts(text);
  return !isValidScript && !isFlow(text, language) && !touchesPlaceholder(text, first.span);
}

/** A script may use `await` as a name, for example. The text is compiled, and never run. */
function nodeAccepts(text: string): boolean {
  try {
    compileFunction(text);
    return true;
  } catch {
    return false;
  }
}

/** True for the error in `class {{name}}Service`. A `'{{name}}'` elsewhere in the file, or JSX's `style={{ … }}`, excuses none. */
function touchesPlaceholder(text: string, [start, end]: Span): boolean {
  return PLACEHOLDERS.some(([opening, closing]) => {
    const from = text.lastIndexOf(opening, end);
    const to = from === -1 ? -1 : text.indexOf(closing, from);
    const isAttribute = opening === '{{' && /\w=$/.test(text.slice(Math.max(0, from - 2), from));
    return to !== -1 && !isAttribute && text.slice(to + closing.length, start).trim() === '';
  });
}

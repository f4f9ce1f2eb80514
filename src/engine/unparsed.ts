/** Tells a broken file from a sound one that TypeScript's parser merely objects to. */
import jsTokens from 'js-tokens';
import { nodeAccepts } from '../discover/index.ts';
import { TOO_DEEP, type FileFacts } from '../extract/index.ts';
import type { SourceFile } from './facts-cache.ts';

/** `0755`, `09` and `'\033'`. The parser reads them rightly, and only objects to their spelling. */
const LEGACY_NUMBER = /^(?:Octal (?:literals|escape sequences)|Decimals with leading zeros|Escape sequence '\\[89]')/;
const FLOW_MARK = /(?:\/\/|\*)[ \t]*@(?:no)?flow\b/;
/** `export user from './user'`, which Babel compiles. Such a line hides no call. */
const DEFAULT_RE_EXPORT = /^\s*export\s+[\w$]+(?:\s*,\s*\{[^{}]*\})?\s+from\s*['"][^'"]*['"];?\s*$/;

export function firstGraveError(errors: FileFacts['syntaxErrors']): FileFacts['syntaxErrors'][number] | undefined {
  return errors.find(({ message }) => !LEGACY_NUMBER.test(message));
}

/** Whether a syntax error or deep nesting may hide findings in a file. */
export function isUnparsed({ text, facts: { syntaxErrors, language } }: SourceFile, isInFlowProject: () => boolean): boolean {
  const first = firstGraveError(syntaxErrors);
  if (first === undefined) return false;
  if (first.message === TOO_DEEP) return true;
  const onlyReExports = syntaxErrors.every(({ span: [at] }) => DEFAULT_RE_EXPORT.test(lineAt(text, at)));
  const isSoundJavaScript = language.startsWith('j') && (onlyReExports || FLOW_MARK.test(text) || isInFlowProject() || nodeAccepts(text));
  return !isSoundJavaScript && !isTemplate(text, first.span[0]);
}

function lineAt(text: string, offset: number): string {
  const end = text.indexOf('\n', offset);
  return text.slice(text.lastIndexOf('\n', offset) + 1, end < 0 ? undefined : end);
}

/** Whether the code, and not just a string or a comment, has a placeholder: `class {{name}}Service`, but not JSX's `style={{ … }}`. */
function isTemplate(text: string, errorAt: number): boolean {
  const code = [...jsTokens(text)].map(({ type, value }) => (/Comment|String|Template|Regular/.test(type) ? '""' : value)).join('');
  // Quotes in a placeholder end the string around it: `'<%= path('a') %>'`.
  return /<%|(?<!\w=)\{\{/.test(code) || /<%.*%>/.test(lineAt(text, errorAt));
}

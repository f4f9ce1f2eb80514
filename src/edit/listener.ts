/** Writes an `'error'` listener after a statement that does nothing but give a new client a name. */
import type { ListenerChange, Suggestion } from '../link/index.ts';

/** Another declared type may have no `on`. */
const DECLARATION = /^(?:export )?(?:const|let|var) ([\w$]+)(?: ?: ?(?:\w+\.)?(?:Pool|PgBoss)(?: \| (?:null|undefined))*)? ?=\s*$/;
const ASSIGNMENT = /^([\w$]+(?:\.#?[\w$]+)*) ?=\s*$/;
/** The rest of the line, if it has no more code; otherwise only the semicolon. */
const STATEMENT_END = /^(?:;?[ \t]*(?:\/\/.*)?(?=[\r\n]|$)|;)/;
const COMMENT = /\/\/.*|\/\*[^]*?(?:\*\/|$)/g;

export function listenerSuggestion({ statement, creation: [start, end] }: ListenerChange, text: string): Suggestion | undefined {
  const head = text.slice(statement, start);
  const name = (DECLARATION.exec(head) ?? ASSIGNMENT.exec(head))?.[1];
  const tail = STATEMENT_END.exec(text.slice(end))?.[0];
  if (name === undefined || tail === undefined) return undefined;
  const at = end + tail.length;
  const before = text.slice(0, statement);
  const continues = !tail.startsWith(';') && /^[^\w$};@]/.test(text.slice(at).replace(COMMENT, '').trimStart());
  // An assignment or a `var` can be the body of an `if` that has no braces.
  const isInBlock = /^(?:export|const|let) /.test(head) || endsStatement(before);
  if (continues || !isInBlock) return undefined;
  const indentation = /^[ \t]*/.exec(before.slice(before.lastIndexOf('\n') + 1))?.[0] ?? '';
  const code = `${name}.on('error', (error) => console.error(error.message));`;
  const lineBreak = /\r\n?|\n/.exec(text)?.[0] ?? '\n';
  return { title: "Write an 'error' listener that logs.", replacements: [{ start: at, end: at, text: lineBreak + indentation + code }] };
}

function endsStatement(code: string): boolean {
  const last = code.split('\n').findLast((line) => !/^\s*(?:\/\/|$)/.test(line)) ?? ';';
  return !last.includes('//') && /[;{}]$/.test(last.trimEnd());
}

/** Reads the imports and re-exports of a file from its tokens. */
import type { Span } from '../../extract/index.ts';
import { perFile, type Source } from './source.ts';
import { TokenList } from './token-list.ts';
import { tokenise } from './tokenise.ts';

export interface Import {
  /** 'call' is `require('…')` or `import('…')`. */
  readonly kind: 'import' | 're-export' | 'call';
  readonly specifier: string;
  /** It includes the names in braces, but not the variable in `const orders = require('./orders')`. */
  readonly span: Span;
  /** The tokens that say what is imported: `{ send as sendByMail }`, `* as orders`, `{ send: sendByMail }`. */
  readonly clause: readonly string[];
  /** The name that stands for the whole module. */
  readonly namespace: string | undefined;
}

/** Matches at least where an import's specifier starts, also after a comment. */
const POSSIBLE_SPECIFIER = /\b(?:from|import|require)[\s(]{0,80}(?:['"]|\/[*/])/g;
/** Room for a specifier, a comment before it and the closing parenthesis. */
const SPECIFIER_ROOM = 300;

/** Tokenises only up to the last possible import, which in most files is near the top. */
export const importsOf = perFile(({ path, text }): readonly Import[] => {
  const last = [...text.matchAll(POSSIBLE_SPECIFIER)].at(-1);
  if (last === undefined) return [];
  const tokens = new TokenList(tokenise({ path, text: prefix(text, last.index + SPECIFIER_ROOM) }));
  return readImports(tokens);
});

/** At least `length` characters, and the rest of a block comment that they may end in. */
function prefix(text: string, length: number): string {
  const opening = text.lastIndexOf('/*', length);
  const commentEnd = opening === -1 ? 0 : text.indexOf('*/', opening + 2) + 2;
  return text.slice(0, Math.max(length, commentEnd));
}

export function importAt(file: Source, offset: number): Import | undefined {
  return importsOf(file).find(({ span }) => span[0] <= offset && offset < span[1]);
}

export function readImports(tokens: TokenList): readonly Import[] {
  return [
    ...tokens.keywords('import').flatMap((at) => callAt(tokens, at) ?? declarationAt(tokens, at, 'import') ?? []),
    ...tokens.keywords('export').flatMap((at) => declarationAt(tokens, at, 're-export') ?? []),
    ...tokens.positionsOf('require').flatMap((at) => callAt(tokens, at) ?? []),
  ];
}

/** `import './orders'`, `import pay, { refund } from './pay'`, `export * as orders from './orders'`. */
function declarationAt(tokens: TokenList, keyword: number, kind: Import['kind']): Import | undefined {
  const last = tokens.kind(keyword + 1) === 'string' ? keyword + 1 : specifierAfterClause(tokens, keyword + 1);
  if (last === undefined) return undefined;
  const clause = last === keyword + 1 ? [] : tokens.values(keyword + 1, last - 2);
  const namespace = clause.at(-3) === '*' ? clause.at(-1) : undefined;
  return { kind, specifier: tokens.value(last).slice(1, -1), span: tokens.span(keyword, last), clause, namespace };
}

/** The longest clause, with a list in braces as one part: `type pay, * as all`. */
const MAX_CLAUSE_PARTS = 6;

function specifierAfterClause(tokens: TokenList, first: number): number | undefined {
  let at = first;
  for (let parts = 0; parts <= MAX_CLAUSE_PARTS; parts += 1) {
    const value = tokens.value(at);
    if (value === 'from' && tokens.kind(at + 1) === 'string') return at + 1;
    const isName = tokens.kind(at) === 'word' && value !== 'import' && value !== 'export';
    if (!isName && !['{', ',', '*'].includes(value)) return undefined;
    at = (tokens.closing(at) ?? at) + 1;
  }
  return undefined;
}

/** `const { send } = require('./mail')`, `const mail = await import('./mail')`, `import mail = require('./mail')`. */
function callAt(tokens: TokenList, callee: number): Import | undefined {
  const argument = callee + 2;
  const hasFixedSpecifier = tokens.kind(argument) === 'string' && [')', ','].includes(tokens.value(argument + 1));
  if (tokens.value(callee + 1) !== '(' || !hasFixedSpecifier) return undefined;
  const specifier = tokens.value(argument).slice(1, -1);
  const call: Import = { kind: 'call', specifier, span: tokens.span(callee, argument), clause: [], namespace: undefined };

  const isAwaited = tokens.value(callee - 1) === 'await';
  const target = callee - (isAwaited ? 3 : 2);
  if (tokens.value(target + 1) !== '=') return call;
  if (tokens.kind(target) === 'word') {
    const first = tokens.value(target - 1) === 'import' ? target - 1 : callee;
    return { ...call, span: tokens.span(first, argument), namespace: tokens.value(target) };
  }
  const opening = tokens.partner(target);
  if (opening === undefined) return call;
  const clause = tokens.values(opening, target);
  // A nested pattern reads members, a default value is code, and code that awaits a module is about to use it.
  const onlyBindsNames = !isAwaited && !clause.includes('{', 1) && !clause.includes('=');
  return { ...call, clause, span: tokens.span(onlyBindsNames ? opening : callee, argument) };
}

/** The new names for `name` in `{ send as sendByMail }` or `{ send: sendByMail }`. */
export function aliasesIn({ clause }: Import, name: string): readonly string[] {
  return clause.filter((alias, at) => clause[at - 2] === name && (clause[at - 1] === 'as' || clause[at - 1] === ':') && alias !== '{');
}

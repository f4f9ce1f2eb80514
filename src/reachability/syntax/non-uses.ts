/** Finds the code, besides imports, that mentions a name without using its value. */
import type { Span } from '../../extract/index.ts';
import type { TokenList } from './token-list.ts';

/** Matches raw text at least where one of these forms starts. A new form must be added here. */
export const POSSIBLE_NON_USE = /\b(?:exports\b|typeof\b|interface[\s/]|export\s*(?:type\s*)?[{/])/;

/** `export { orders }`, `export type { Order }`. */
export function exportLists(tokens: TokenList): readonly Span[] {
  return tokens.keywords('export').flatMap((at) => {
    const closing = tokens.closing(tokens.value(at + 1) === 'type' ? at + 2 : at + 1);
    return closing === undefined ? [] : [tokens.span(at, closing)];
  });
}

export function commonJsExports(tokens: TokenList): readonly Span[] {
  return tokens
    .positionsOf('exports')
    .flatMap((at) => (tokens.value(at + 1) === '=' ? exportedObject(tokens, at + 2) : exportedName(tokens, at)));
}

/** `exports.orders = orders`. */
function exportedName(tokens: TokenList, at: number): readonly Span[] {
  const name = at + 4;
  const assignsName = tokens.value(at + 1) === '.' && tokens.value(at + 3) === '=' && tokens.kind(name) === 'word';
  const startsExpression = ['async', 'await', 'class', 'function', 'new'].includes(tokens.value(name));
  const next = tokens.kind(name + 1);
  const endsStatement = next === undefined || next === 'word' || [';', '}'].includes(tokens.value(name + 1));
  return assignsName && !startsExpression && endsStatement ? [tokens.span(at, name)] : [];
}

/**
 * The keys and plain values of `module.exports = { orders, pay: charge }`. The value in `sync: createTask(orders)` is code.
 * So is all of an object with nested braces, which is more than a list of exports.
 */
function exportedObject(tokens: TokenList, opening: number): readonly Span[] {
  const spans: Span[] = [];
  if (tokens.closing(opening) === undefined) return spans;
  let first = opening + 1;
  let depth = 0;
  for (let at = first; tokens.value(at - 1) !== '}'; at += 1) {
    const value = tokens.value(at);
    if (value === '{') return [];
    if (value === '(' || value === '[') depth += 1;
    if (value === ')' || value === ']') depth -= 1;
    if (depth > 0 || (value !== ',' && value !== '}')) continue;
    const isCode = tokens.values(first, at).some((part) => part === '(' || part === '=>');
    spans.push(tokens.span(first, isCode ? first : at));
    first = at + 1;
  }
  return spans;
}

/** `typeof orders.create` as a type. A comparison, as in `typeof orders.create === 'function'`, reads the value. */
export function typeQueries(tokens: TokenList): readonly Span[] {
  return tokens.keywords('typeof').flatMap((at) => {
    let last = at + 1;
    if (tokens.kind(last) !== 'word') return [];
    while (tokens.value(last + 1) === '.') last += 2;
    const isCompared = [at - 1, last + 1].some((beside) => /^[=!]==?$/.test(tokens.value(beside)));
    return isCompared || tokens.value(last + 1) === '(' ? [] : [tokens.span(at, last)];
  });
}

/** `interface Orders extends Store<{ id: string }> { create(): void }`. */
export function interfaces(tokens: TokenList): readonly Span[] {
  return tokens.keywords('interface').flatMap((at) => {
    const isDeclaration = tokens.kind(at + 1) === 'word' && ['{', '<', 'extends'].includes(tokens.value(at + 2));
    const closing = isDeclaration ? endOfInterface(tokens, at + 2) : undefined;
    return closing === undefined ? [] : [tokens.span(at, closing)];
  });
}

/** The body is the first pair of braces outside angle brackets. */
function endOfInterface(tokens: TokenList, first: number): number | undefined {
  let depth = 0;
  for (let at = first; tokens.kind(at) !== undefined && tokens.value(at) !== 'interface'; at = (tokens.closing(at) ?? at) + 1) {
    const value = tokens.value(at);
    if (value === '{' && depth === 0) return tokens.closing(at);
    if (value === '<') depth += 1;
    if (['>', '>>', '>>>'].includes(value)) depth -= value.length;
  }
  return undefined;
}

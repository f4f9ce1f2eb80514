/** Hides the comments and literals of a script, except those on the allowlist. */
import type { KnownLiteral } from '../../../src/link/program-facts.ts';
import { groupBy } from '../../../src/base/group-by.ts';
import { redactQuery } from './sql.ts';
import { closerLength, withPlainBreaks, type SourceToken } from './tokens.ts';
import { HIDDEN, hideLines, INTERPOLATION, KEYWORD, looksSecret, QUERY_WORD, ROUTE, SECRET_NAME, STATUS } from './words.ts';

/** No address, query string or sentence. */
const NAME = /^(?!.*\/\/)[\w.:/*#{}$\0-]{1,100}\??$/;

/** What may be shown of each token. */
export function redactScript(source: string, tokens: readonly SourceToken[], known: readonly KnownLiteral[]): readonly string[] {
  const knownAt = groupBy(known, ({ span }) => span.join());
  const nearSecret = linesNearSecrets(source);
  const shown: string[] = [];
  // A template is judged as a whole, because a quote in its SQL may open in one part and close in another.
  const templates: Part[][] = [];
  let line = 0;
  for (const [index, token] of tokens.entries()) {
    const closer = closerLength(token);
    shown.push(closer === undefined ? redactToken(token, nearSecret[line] ?? true) : HIDDEN);
    if (closer !== undefined) {
      const parts = (token.value.startsWith('}') ? templates.pop() : undefined) ?? [];
      const content = token.value.slice(1, -closer).replaceAll(INTERPOLATION, '\uFFFD');
      parts.push({ token, index, closer, content, nearSecret: nearSecret[line] ?? true });
      if (closer === 2) templates.push(parts);
      else {
        const roles = (knownAt.get([parts[0]?.token.start, token.end].join()) ?? []).map(({ role }) => role);
        const contents = redactLiteral(parts, token.value.slice(-1), roles);
        for (const [at, part] of parts.entries()) {
          shown[part.index] = part.token.value.charAt(0) + (contents[at] ?? HIDDEN) + part.token.value.slice(-part.closer);
        }
      }
    }
    if (token.value.includes('\n')) line += token.value.split('\n').length - 1;
  }
  return shown;
}

/** A string, or the text of a template between two interpolations. */
interface Part {
  readonly token: SourceToken;
  readonly index: number;
  readonly closer: number;
  readonly content: string;
  readonly nearSecret: boolean;
}

/** A line that starts with a literal continues the one before it, as the bytes of a key do. */
function linesNearSecrets(source: string): readonly boolean[] {
  let isNear = false;
  return withPlainBreaks(source)
    .split('\n')
    .map((text) => (isNear = SECRET_NAME.test(text) || (isNear && /^\s*[\d'"`[]/.test(text))));
}

function redactLiteral(parts: readonly Part[], quote: string, roles: readonly KnownLiteral['role'][]): readonly string[] {
  const whole = parts.map(({ content }) => content).join(INTERPOLATION);
  const isName = roles.includes('name') && NAME.test(whole) && !looksSecret(whole);
  const understood = isName
    ? whole
    : redactQuery(
        whole,
        quote,
        roles.find((role) => role !== 'name'),
      );
  return understood?.split(INTERPOLATION) ?? parts.map((part) => (isHarmless(part) ? part.content : hideLines(part.content)));
}

function isHarmless({ content, nearSecret }: Part): boolean {
  return KEYWORD.test(content) || QUERY_WORD.test(content) || (!nearSecret && (ROUTE.test(content) || STATUS.test(content)));
}

function redactToken({ type, value }: SourceToken, nearSecret: boolean): string {
  switch (type) {
    case 'SingleLineComment':
    case 'HashbangComment':
      return `// ${HIDDEN}`;
    case 'MultiLineComment':
      return `/* ${hideLines(value)} */`;
    case 'RegularExpressionLiteral':
      return `/${HIDDEN}/`;
    case 'JSXText':
      return hideLines(value);
    case 'NumericLiteral':
      return nearSecret && value !== '0' && value !== '1' ? HIDDEN : value;
    default:
      return value;
  }
}

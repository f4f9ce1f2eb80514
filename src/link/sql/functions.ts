/** The bodies of the functions that SQL migrations define. */
import { ROLLBACK_SECTION } from './migrations.ts';
import { withoutComments } from './comments.ts';
import { sourceOf, splitTokens, tokensOf } from './tokens.ts';

const DEFINITION = /\bcreate\s+(?:or\s+replace\s+)?(?:function|procedure)\s+(?:"?\w+"?\.)?"?(\w+)/i;

/** The statements of the last definition of a function, each from its first keyword and without PL/pgSQL's control flow. */
export function statementsOfFunction(migrations: readonly string[], name: string): readonly string[] {
  const parts = migrations
    .filter((text) => text.toLowerCase().includes(name))
    .flatMap((text) => withoutComments(text.split(ROLLBACK_SECTION)[0] ?? '').split(DEFINITION));
  const definition = parts.findLast((_, index) => parts[index - 1]?.toLowerCase() === name);
  const body = definition?.split(/\$(?:[a-z_]\w*)?\$/i)[1] ?? '';
  return splitTokens(tokensOf(body), ';')
    .flatMap((tokens) => splitTokens(tokens, 'loop'))
    .flatMap((tokens) => {
      const start = tokens.findIndex(({ text }) => /^(?:with|select|update|insert|delete)$/.test(text));
      return start < 0 ? [] : sourceOf(body, tokens.slice(start));
    });
}

/** `take_jobs` in `SELECT * FROM take_jobs($1)`, `SELECT take_jobs()` and `CALL take_jobs()`. */
export function functionCalledBy(sql: string): string | undefined {
  const [, name, rest = ''] = /^(?:select (?:\* from )?|call )(?:\w+\.)?(\w+)\((.*)/i.exec(sql.trim().replaceAll(/\s+/g, ' ')) ?? [];
  return /\bfrom\b/i.test(rest) ? undefined : name;
}

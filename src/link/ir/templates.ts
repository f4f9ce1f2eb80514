import type { Value } from '../../extract/file-facts.ts';
import { COMMENT_MARK, withoutCommentsIfSql } from '../sql/comments.ts';

type Template = Extract<Value, { kind: 'template' }>;

/** A template of SQL without its comments and the interpolations in them. Any other template is returned unchanged. */
export function withoutSqlComments(template: Template): Template {
  if (!template.quasis.some((quasi) => COMMENT_MARK.test(quasi)) || template.quasis.some((quasi) => quasi.includes('\0'))) return template;
  const marked = template.quasis.reduce((text, quasi, index) => `${text}\0${String(template.parts[index - 1])}\0${quasi}`);
  const pieces = withoutCommentsIfSql(marked).split('\0');
  return { ...template, quasis: pieces.filter((_, at) => at % 2 === 0), parts: pieces.filter((_, at) => at % 2 === 1).map(Number) };
}

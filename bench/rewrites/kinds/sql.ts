import ts from 'typescript';
import { between, type Edit, type Rewrite } from '../rewrite.ts';

/** The opening quote and first keyword of a statement. */
const VERB = /^['"`]\s*(?:SELECT|UPDATE|INSERT(?= INTO)|DELETE(?= FROM))(?=\s)/;

/** The comments hold keywords, which mislead a reader that does not skip them. */
export const sql: readonly Rewrite[] = [
  { id: 'sql-line-comment', example: 'UPDATE t → -- note\\nUPDATE t', edits: (node) => insert(node, () => 1, '-- select for update\\n') },
  {
    id: 'sql-block-comment',
    example: 'UPDATE t → UPDATE /* note */ t',
    edits: (node) => insert(node, (verb) => verb.length, ' /* from cache where version = 1 limit 1 */'),
  },
];

function insert(node: ts.Node, offsetIn: (verb: string) => number, comment: string): readonly Edit[] | undefined {
  const verb = ts.isStringLiteralLike(node) || ts.isTemplateHead(node) ? VERB.exec(node.getText())?.[0] : undefined;
  if (verb === undefined) return undefined;
  const at = node.getStart() + offsetIn(verb);
  return [between(node, at, at, comment)];
}

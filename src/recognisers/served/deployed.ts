/** Whether code can run in production. */
import { contains, type FileUnit, type Span } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { deadCodeSpans, importedExpression, type Program } from '../../link/values/index.ts';

const deadSpansIn = defineQuery((program: Program, unit: FileUnit): readonly Span[] =>
  deadCodeSpans(unit, (ref) => importedExpression(program, ref)),
);

export function runsWhenDeployed(program: Program, unit: FileUnit, { span }: { readonly span: Span }): boolean {
  return !deadSpansIn(program, unit).some((dead) => contains(dead, span));
}

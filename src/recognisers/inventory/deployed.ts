/** Whether code can run in production. */
import type { Span } from '../../extract/file-facts.ts';
import { deadCodeSpans } from '../../link/ir/never-run.ts';
import { contains } from '../../link/ir/span.ts';
import type { FileUnit } from '../../link/ir/unit.ts';
import { defineQuery } from '../../link/query/query.ts';
import { importedExpression } from '../../link/values/modules.ts';
import type { Program } from '../../link/values/program.ts';

const deadSpansIn = defineQuery((program: Program, unit: FileUnit): readonly Span[] =>
  deadCodeSpans(unit, (ref) => importedExpression(program, ref)),
);

export function runsWhenDeployed(program: Program, unit: FileUnit, { span }: { readonly span: Span }): boolean {
  return !deadSpansIn(program, unit).some((dead) => contains(dead, span));
}

/** Where to look for code that is related to an expression: in its function, its class or the whole program. */
import { contains, SpanIndex, type FileUnit, type FunctionFacts, type Span } from '../../../link/ir/index.ts';
import { defineLocalQuery } from '../../../link/query/index.ts';
import type { Program } from '../../../link/values/index.ts';

/** In characters. A longer function usually registers many handlers that have nothing to do with each other. */
const MAX_SCOPE_LENGTH = 40_000;

const functionIndex = defineLocalQuery(({ facts }: FileUnit) => new SpanIndex(facts.functions));

/**
 * The function around a span, counting callbacks as part of the function that contains them.
 * In `function reap() { jobs.filter((job) => job.lockedAt < now); }`, the scope of the comparison is `reap`.
 */
export function owningFunctionAt(unit: FileUnit, span: Span): FunctionFacts | undefined {
  let scope: FunctionFacts | undefined;
  for (const fn of functionIndex(unit).near(span)) {
    if (contains(fn.span, span) && (scope === undefined || contains(scope.span, fn.span))) scope = fn;
  }
  while (scope !== undefined && belongsToParentScope(unit, scope)) {
    const parent = unit.function(scope.parent);
    if (parent === undefined || parent.kind === 'module' || parent.span[1] - parent.span[0] >= MAX_SCOPE_LENGTH) break;
    scope = parent;
  }
  return scope;
}

/** Matches a function that is an argument, is anonymous, or builds a query filter: `{ where: (job) => … }`. */
function belongsToParentScope(unit: FileUnit, { id, name }: FunctionFacts): boolean {
  return unit.index.passedTo.has(id) || name === undefined || name === 'where';
}

/** Whether any file of the program matches. Files after the first match are not loaded. */
export function someFile(program: Program, matches: (unit: FileUnit) => boolean): boolean {
  return (program.files ?? []).some((path) => {
    const unit = program.unit(path);
    return unit !== undefined && matches(unit);
  });
}

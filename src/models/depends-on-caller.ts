/** Finds expressions whose value may depend on the calling context. */
import type { Value, ValueId } from '../extract/file-facts.ts';
import { flowsFrom } from '../link/dataflow/index.ts';
import { CONTENTS, EXPRESSION, type Edges } from '../link/ir/operands.ts';
import type { FileUnit } from '../link/ir/unit.ts';

const edges: Edges = [...EXPRESSION, ...CONTENTS, 'element', 'rest'];

/** Arguments may decide the branch before a merge, be captured by a closure, or be written into an object later. */
const contextual: ReadonlySet<Value['kind']> = new Set(['parameter', 'this', 'super', 'merge', 'function', 'class', 'object']);

/** Decided by syntax alone. False for constants, imports, globals and values computed only from them. */
export function dependsOnCaller(unit: FileUnit, id: ValueId): boolean {
  return flowsFrom(unit, id, { edges, matches: ({ kind }) => contextual.has(kind) }).found;
}

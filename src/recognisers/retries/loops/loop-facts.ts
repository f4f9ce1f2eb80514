/** Simple questions about the condition and the variables of a loop, which the loop recognisers share. */
import { atomsOf, contains, type Atom, type BindingId, type FileFacts, type FileUnit, type Node } from '../../../link/ir/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { hasCountedHead } from '../policy/attempts.ts';
import type { Loop } from './loop.ts';

type LoopSyntax = Pick<Loop, 'unit' | 'region'>;

/** The parts of the loop condition. `while (!done && n < 3)` gives `done` as false and `n < 3` as true. */
export function loopConditions({ unit, region: { test } }: LoopSyntax): readonly Atom[] {
  return test === undefined ? [] : atomsOf(unit.facts, test, true);
}

/** Whether the loop condition limits the number of iterations: `while (attempt < max)`. */
export function isCountedLoop(program: Program, loop: Loop): boolean {
  return hasCountedHead(program, loop.iteration, loop, loop.region);
}

/** The variable that the node assigns, if it assigns one. */
export function variableWritten(node: Node): BindingId | undefined {
  return node.kind === 'write' && node.target.kind === 'binding' ? node.target.binding : undefined;
}

export function variableName(unit: FileUnit, variable: BindingId | undefined): string {
  return unit.binding(variable)?.name ?? '';
}

/** The assignments to the variable inside the loop. */
export function writesInLoop({ unit, region }: LoopSyntax, variable: BindingId | undefined): FileFacts['bindings'][number]['writes'] {
  return unit.binding(variable)?.writes.filter(({ span }) => contains(region.span, span)) ?? [];
}

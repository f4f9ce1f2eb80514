/** Finds code that never runs in production: it follows an unconditional exit, or is in a development-only branch. */
import type { Block, BranchRegion, Node, Span } from '../../extract/file-facts.ts';
import { alwaysLeaves } from '../ir/exits.ts';
import { innerBlocks, isRegion } from '../ir/regions.ts';
import { contains } from '../ir/span.ts';
import type { FileUnit } from '../ir/unit.ts';
import { defineQuery } from '../query/query.ts';
import { inProduction } from './development.ts';
import type { Program } from './program.ts';

/** The spans of dead code. Each node has its own span, because a function that is declared between two dead nodes may still be called. */
export const deadCodeSpans = defineQuery((program: Program, unit: FileUnit): readonly Span[] =>
  unit.facts.functions.flatMap(({ body }) => behindEnd(program, unit, body)),
);

export function runsWhenDeployed(program: Program, unit: FileUnit, { span }: { readonly span: Span }): boolean {
  return !deadCodeSpans(program, unit).some((dead) => contains(dead, span));
}

function behindEnd(program: Program, unit: FileUnit, block: Block): readonly Span[] {
  const end = block.findIndex((node) => alwaysLeaves(node) || leavesWhenDeployed(program, unit, node));
  const run = end === -1 ? block : block.slice(0, end + 1);
  const inside = run
    .filter(isRegion)
    .flatMap((node) => [...innerBlocks(node).flatMap((inner) => behindEnd(program, unit, inner)), ...forDevelopers(program, unit, node)]);
  return end === -1 ? inside : [...inside, ...block.slice(end + 1).map(({ span }) => span)];
}

function forDevelopers(program: Program, unit: FileUnit, node: Node): readonly Span[] {
  if (node.kind !== 'branch') return [];
  const taken = takenWhenDeployed(program, unit, node);
  return taken === undefined ? [] : (taken ? node.else : node.then).map(({ span }) => span);
}

/** `if (process.env.NODE_ENV !== 'development') return;`. */
function leavesWhenDeployed(program: Program, unit: FileUnit, node: Node): boolean {
  return node.kind === 'branch' && node.then.some(alwaysLeaves) && takenWhenDeployed(program, unit, node) === true;
}

/** Whether production takes the branch's `then`; undefined where that depends on something else. */
function takenWhenDeployed(program: Program, unit: FileUnit, { form, test }: BranchRegion): boolean | undefined {
  return form === 'if' || form === '?:' || form === '&&' ? inProduction(program, unit, test) : undefined;
}

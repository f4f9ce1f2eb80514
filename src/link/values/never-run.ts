/** Finds code that never runs in production: it follows an unconditional exit, or is in a development-only branch. */
import type { Block, Node, Span } from '../../extract/file-facts.ts';
import { takenWhenDeployed, type ImportResolver } from './development.ts';
import { alwaysLeaves } from '../ir/exits.ts';
import { innerBlocks, isRegion } from '../ir/regions.ts';
import type { FileUnit } from '../ir/unit.ts';

/** The spans of dead code. Each node has its own span, because a function that is declared between two dead nodes may still be called. */
export function deadCodeSpans(unit: FileUnit, resolve?: ImportResolver): readonly Span[] {
  return unit.facts.functions.flatMap(({ body }) => behindEnd(unit, body, resolve));
}

function behindEnd(unit: FileUnit, block: Block, resolve?: ImportResolver): readonly Span[] {
  const end = block.findIndex((node) => alwaysLeaves(node) || leavesWhenDeployed(unit, node, resolve));
  const run = end === -1 ? block : block.slice(0, end + 1);
  const inside = run
    .filter(isRegion)
    .flatMap((node) => [...innerBlocks(node).flatMap((inner) => behindEnd(unit, inner, resolve)), ...forDevelopers(unit, node, resolve)]);
  return end === -1 ? inside : [...inside, ...block.slice(end + 1).map(({ span }) => span)];
}

function forDevelopers(unit: FileUnit, node: Node, resolve?: ImportResolver): readonly Span[] {
  if (node.kind !== 'branch') return [];
  const taken = takenWhenDeployed(unit, node, resolve);
  return taken === undefined ? [] : (taken ? node.else : node.then).map(({ span }) => span);
}

/** `if (process.env.NODE_ENV !== 'development') return;`. */
function leavesWhenDeployed(unit: FileUnit, node: Node, resolve?: ImportResolver): boolean {
  return node.kind === 'branch' && node.then.some(alwaysLeaves) && takenWhenDeployed(unit, node, resolve) === true;
}

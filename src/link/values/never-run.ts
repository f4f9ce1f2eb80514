/** Finds code that never runs in production: it follows an unconditional exit, or is in a development-only branch. */
import { innerBlocks, isRegion, nodesIn } from '../../extract/index.ts';
import type { Block, Node, Span } from '../../extract/file-facts.ts';
import { alwaysLeaves } from '../ir/exits.ts';
import { truthThatEntersThen } from '../ir/guards.ts';
import { contains } from '../ir/span.ts';
import type { FileUnit } from '../ir/unit.ts';
import { defineQuery } from '../query/query.ts';
import { EVIDENCE, inProduction, type Evidence } from './development.ts';
import type { Program } from './program.ts';

/** The spans of dead code. Each node has its own span, because a function that is declared between two dead nodes may still be called. */
export function deadCodeSpans(program: Program, unit: FileUnit, evidence: Evidence = EVIDENCE.certain): readonly Span[] {
  return spansBy(program, unit, evidence);
}

export function runsWhenDeployed(program: Program, unit: FileUnit, { span }: { readonly span: Span }, evidence?: Evidence): boolean {
  return !deadCodeSpans(program, unit, evidence).some((dead) => contains(dead, span));
}

/** The arm of a branch that production takes, and the one that it skips. Undefined where that depends on something else. */
type ArmsOf = (node: Node) => { readonly taken: Block; readonly skipped: Block } | undefined;

const spansBy = defineQuery(
  (program: Program, unit: FileUnit, evidence: Evidence): readonly Span[] => {
    const armsOf: ArmsOf = (node) => {
      if (node.kind !== 'branch' || node.form === '??' || node.form === '?.') return undefined;
      const truth = inProduction(program, unit, node.test, evidence);
      if (truth === undefined) return undefined;
      return truth === truthThatEntersThen(node) ? { taken: node.then, skipped: node.else } : { taken: node.else, skipped: node.then };
    };
    const { functions } = unit.facts;
    const spans = functions.flatMap(({ body }) => behindEnd(body, armsOf));
    if (evidence === EVIDENCE.certain) return spans;
    // A function that is declared in a skipped `if` is no node of it.
    const isSkipped = (node: Node): boolean =>
      node.kind === 'branch' && node.form === 'if' && node.else.length === 0 && armsOf(node)?.skipped === node.then;
    const skipped = functions.flatMap(({ body }) => nodesIn(body).filter(isSkipped));
    return [...spans, ...functions.map(({ span }) => span).filter((span) => skipped.some((branch) => contains(branch.span, span)))];
  },
  { variant: (_program, _unit, evidence) => evidence },
);

function behindEnd(block: Block, armsOf: ArmsOf): readonly Span[] {
  const spans: Span[] = [];
  for (const [index, node] of block.entries()) {
    const arms = armsOf(node);
    if (isRegion(node)) spans.push(...innerBlocks(node).flatMap((inner) => behindEnd(inner, armsOf)));
    const leaves = alwaysLeaves(node) || arms?.taken.some(alwaysLeaves) === true;
    for (const { span } of [...(arms?.skipped ?? []), ...(leaves ? block.slice(index + 1) : [])]) spans.push(span);
    if (leaves) break;
  }
  return spans;
}

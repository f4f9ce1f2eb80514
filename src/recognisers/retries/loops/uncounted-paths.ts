/**
 * Finds the failure paths that do not advance the loop counter, so that the loop condition does not bound them:
 * `for (let attempt = 0; attempt < 3; attempt++) { …; if (throttled) { attempt--; continue; } }`.
 */
import { contains, guardsOf, nodesIn, type BindingId, type BranchRegion, type Node, type WriteEvent } from '../../../link/ir/index.ts';
import type { RetryConstruct } from '../../../link/program-facts.ts';
import { hasTestOutcome, type Path } from '../conditions/path.ts';
import { variablesIn } from '../policy/attempts.ts';
import { variableWritten, writesInLoop } from './loop-facts.ts';
import type { Loop } from './loop.ts';
import { withoutConditions } from './path-predicates.ts';

const STEP_DIRECTION: Readonly<Record<string, number>> = { '++': 1, '+=': 1, '--': -1, '-=': -1 };

/** Returns those paths without their conditions on the counter, which they would pass forever. */
export function uncountedPaths(loop: Loop, failurePaths: readonly Path[], purpose: RetryConstruct['purpose']): readonly Path[] {
  // Without a known remote call the counter is the only evidence of a retry, so an uncounted iteration may be anything.
  const counter = purpose === 'unknown' ? undefined : loopCounter(loop);
  if (counter === undefined) return [];
  const branches = nodesIn(loop.region.body)
    .filter((node) => node.kind === 'branch')
    .filter((branch) => skipsCounter(loop, counter, branch));
  return failurePaths
    .filter(
      (path) => branches.some(({ test }) => hasTestOutcome(loop.unit.facts, path, test, true)) || avoidsEveryStep(loop, counter, path),
    )
    .map((path) => withoutConditions(path, (condition) => variablesIn(loop.unit, condition).includes(counter)));
}

/** The only changing variable of a loop condition that is a single comparison. */
function loopCounter(loop: Loop): BindingId | undefined {
  const {
    unit,
    region: { test },
  } = loop;
  if (test === undefined || unit.value(test)?.kind !== 'binary') return undefined;
  const changing = variablesIn(unit, test).filter((variable) => writesInLoop(loop, variable).length > 0);
  return changing.length === 1 ? changing[0] : undefined;
}

/** The path on which `throttled` holds, in `if (!throttled) attempt++;`. */
function avoidsEveryStep({ unit, region }: Loop, counter: BindingId, path: Path): boolean {
  const isStep = (node: Node): boolean => variableWritten(node) === counter;
  if (nodesIn([...region.update, ...region.head]).some(isStep)) return false;
  const isAvoided = (step: Node): boolean =>
    guardsOf(region.body, step, { earlyExits: false }).some(({ test, wanted }) => hasTestOutcome(unit.facts, path, test, !wanted));
  const steps = nodesIn(region.body).filter(isStep);
  return steps.length > 0 && steps.every(isAvoided);
}

/** The branch ends in `continue`, and either undoes the step in the loop head or jumps over the step in the body. */
function skipsCounter({ region }: Loop, counter: BindingId, branch: BranchRegion): boolean {
  if (branch.then.at(-1)?.kind !== 'continue') return false;
  const isStep = (node: Node): node is WriteEvent => variableWritten(node) === counter;
  const nodes = nodesIn(region.body);
  const continuesInnerLoop = nodes.some((node) => node.kind === 'loop' && contains(node.span, branch.span));
  const stepsInFinally = nodes.some((node) => node.kind === 'try' && node.finally?.some(isStep) === true);
  if (continuesInnerLoop || stepsInFinally) return false;

  const headStep = [...region.update, ...region.head].find(isStep);
  if (headStep !== undefined) {
    const direction = STEP_DIRECTION[headStep.operator];
    return direction !== undefined && branch.then.filter(isStep).some(({ operator }) => STEP_DIRECTION[operator] === -direction);
  }
  const bodySteps = nodes.filter(isStep);
  return bodySteps.length > 0 && bodySteps.every(({ span }) => span[0] >= branch.span[1]);
}

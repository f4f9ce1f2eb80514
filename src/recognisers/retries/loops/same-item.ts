/** Recognises a loop over a list that retries an item, because a failure leaves the item on the list or puts it back. */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { argumentId, callsInBlock, contains, isDropped, sameValue } from '../../../link/ir/index.ts';
import type { Block, CallEvent, FileUnit, Node, TryRegion, ValueId } from '../../../link/ir/index.ts';
import { addsToList } from '../conditions/expressions.ts';
import { hasTestOutcome, type Path } from '../conditions/path.ts';
import { loopConditions, variableWritten } from './loop-facts.ts';
import type { Loop } from './loop.ts';
import { withoutConditions } from './path-predicates.ts';

/** The failure paths that keep the item. They lose the condition `list.length > 0`, which never ends such a retry. */
export function pathsWithSameItem(loop: Loop, failurePaths: readonly Path[]): readonly Path[] {
  const lengthTests = loopConditions(loop)
    .map(({ value }) => value)
    .filter((condition) => readsLength(loop.unit, condition));
  if (lengthTests.length === 0) return [];
  return failurePaths.filter((path) => keepsItem(loop, path)).map((path) => withoutConditions(path, (id) => lengthTests.includes(id)));
}

function readsLength(unit: FileUnit, id: ValueId): boolean {
  return flowsFrom(unit, id, { edges: ['binary'], matches: (value) => value.kind === 'member' && value.property === 'length' }).found;
}

function keepsItem(loop: Loop, path: Path): boolean {
  const { failure } = path;
  if (failure?.by !== 'catch' || !contains(loop.region.span, failure.region.span)) return false;
  const catchNodes = nodesOnPath(loop.unit, failure.region.catch?.body ?? [], path);
  return catchNodes.some((node) => putsItemBack(loop, node) || rewindsIndex(loop, node)) || removesOnlyOnSuccess(loop, failure.region);
}

/** The nodes of the block that the path is known to run. */
function nodesOnPath(unit: FileUnit, block: Block, path: Path): Block {
  return block.flatMap((node) => {
    if (node.kind !== 'branch') return [node];
    if (hasTestOutcome(unit.facts, path, node.test, true)) return nodesOnPath(unit, node.then, path);
    return hasTestOutcome(unit.facts, path, node.test, false) ? nodesOnPath(unit, node.else, path) : [];
  });
}

/** Matches `const item = list.shift(); … catch { list.unshift(item); }`. */
function putsItemBack({ unit, region }: Loop, node: Node): boolean {
  if (node.kind !== 'call' || !addsToList(unit, node)) return false;
  const removal = unit.callOf(argumentId(node, 0));
  if (removal === undefined || !removesItem(unit, removal) || !contains(region.span, removal.span)) return false;
  const [source, target] = [unit.receiverId(removal), unit.receiverId(node)];
  return source !== undefined && target !== undefined && sameValue(unit, source, target);
}

/** Matches `catch { index--; }` in `for (…; index++)`. */
function rewindsIndex({ region }: Loop, node: Node): boolean {
  const index = node.kind === 'write' && node.operator === '--' ? variableWritten(node) : undefined;
  return (
    index !== undefined && region.update.some((step) => step.kind === 'write' && step.operator === '++' && variableWritten(step) === index)
  );
}

/** Matches `try { await send(list[0]); list.shift(); }`. */
function removesOnlyOnSuccess({ unit, region }: Loop, { block }: TryRegion): boolean {
  const removals = callsInBlock(region.body).filter((call) => removesItem(unit, call));
  const firstAwait = block.findIndex(({ kind }) => kind === 'await');
  return firstAwait >= 0 && removals.length > 0 && removals.every((call) => isDropped(call) && block.indexOf(call) > firstAwait);
}

function removesItem(unit: FileUnit, call: CallEvent): boolean {
  return /^(shift|pop|splice)$/.test(unit.callName(call));
}

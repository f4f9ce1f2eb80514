/** How two calls of one function are ordered on its paths. */
import type { Block, CallEvent, Node, Region } from '../../extract/file-facts.ts';
import { enclosing, enclosuresOf, functionBody, type Enclosure } from './enclosing.ts';
import { isExit } from './exits.ts';
import { contains } from './span.ts';
import type { FileUnit } from './unit.ts';

/**
 * Whether every path to `later` passes `first`: it ends before `later` starts, in a block that contains `later`.
 * Conservative: a call in a `try` or a `do` loop does not dominate what follows that region.
 */
export function dominates(unit: FileUnit, first: CallEvent, later: CallEvent): boolean {
  if (first.function !== later.function || first.span[1] > later.span[0]) return false;
  const around = enclosing(unit, later);
  return enclosing(unit, first).every(({ block }, level) => around[level]?.block === block);
}

/** Whether `later` does not follow `first` in one iteration: they are in different arms, or an exit between them skips it. */
export function cannotFollow(unit: FileUnit, first: Exclude<Node, Region>, later: CallEvent): boolean {
  const aroundLater = new Map(enclosing(unit, later).map(({ region, block }) => [region, block]));
  const around = enclosuresOf(functionBody(unit, first.kind === 'call' ? first.function : later.function), first);
  return around.some(({ region, block }, level) => {
    const blockOfLater = aroundLater.get(region);
    if (blockOfLater === undefined) return skips(block, around.slice(0, level + 1), aroundLater) && !isInHandlerOf(aroundLater, region);
    return blockOfLater !== block && (region.kind === 'branch' || (region.kind === 'switch' && isExit(block.at(-1))));
  });
}

/** Whether `later` can follow `first`, but not if that throws: no `catch` between them takes the error and goes on. */
export function needsSuccessOf(unit: FileUnit, first: CallEvent, later: CallEvent): boolean {
  if (cannotFollow(unit, first, later)) return false;
  const aroundLater = new Map(enclosing(unit, later).map(({ region, block }) => [region, block]));
  const around = enclosing(unit, first);
  for (const [level, { region, block }] of [...around.entries()].reverse()) {
    if (region.kind !== 'try' || block !== region.block || region.catch === undefined) continue;
    if (aroundLater.has(region)) return aroundLater.get(region) === block;
    if (region.catch.body.at(-1)?.kind !== 'throw') return skips(region.catch.body, around.slice(0, level), aroundLater);
  }
  return true;
}

/** Whether the block ends by leaving the function, or the body of a loop around the later call. */
function skips(block: Block, around: readonly Enclosure[], aroundLater: ReadonlyMap<Region, Block>): boolean {
  const last = block.at(-1);
  if (last?.kind === 'branch') return last.form === 'if' && [last.then, last.else].every((arm) => skips(arm, around, aroundLater));
  if (last?.kind !== 'continue' && last?.kind !== 'break') return isExit(last);
  const target = around.findLast(({ region }) => {
    if (last.label !== undefined) return 'label' in region && region.label === last.label;
    return region.kind === 'loop' || (region.kind === 'switch' && last.kind === 'break');
  });
  return target !== undefined && aroundLater.get(target.region) === target.block;
}

/** In a `finally` or `catch` that an exit from the region passes. */
function isInHandlerOf(around: ReadonlyMap<Region, Block>, exited: Region): boolean {
  return [...around].some(([region, block]) => region.kind === 'try' && block !== region.block && contains(region.span, exited.span));
}

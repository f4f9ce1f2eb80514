/** Decides whether the loop around a `try` retries the failed call, or moves on to another item. */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { callsInBlock, exitsOf, EXPRESSION, nodesIn, OBJECT } from '../../../link/ir/index.ts';
import type { FileUnit, LoopRegion, ValueId } from '../../../link/ir/index.ts';
import type { Handler } from '../handler.ts';

/** The innermost loop around the handler's `try` statement. */
export function loopAround({ fn, success, tryBlock = success }: Handler): LoopRegion | undefined {
  const loops = nodesIn(fn.body).filter((node) => node.kind === 'loop');
  return loops.findLast(({ body }) => nodesIn(body).some((node) => node.kind === 'try' && node.block === tryBlock));
}

/** `for (const host of hosts) { try { return await load(host); } catch {} }`: success leaves the loop, and failure continues it. */
export function isInLoopUntilSuccess(handler: Handler): boolean {
  return loopAround(handler) !== undefined && exitsOf(handler.success, ['return', 'break']).length > 0;
}

/** `while (true) { try { await send(id); break; } catch {} }`, unlike a loop over items with `if (await send(ids[i])) break;`. */
export function retriesSameCall(handler: Handler): boolean {
  const { unit, success } = handler;
  const loop = loopAround(handler);
  const iteratesCollection = loop?.over !== undefined;
  if (loop === undefined || iteratesCollection) return false;
  const exits = exitsOf(success, ['return', 'break']);
  const alwaysExits = exits.some((exit) => success.includes(exit));
  if (alwaysExits) return true;
  return (
    exits.length > 0 &&
    !callsInBlock(success)
      .flatMap((call) => call.arguments)
      .some(({ value }) => readsByIndex(unit, value))
  );
}

/** `ids[i]`, `{ id: ids[i] }` */
function readsByIndex(unit: FileUnit, id: ValueId): boolean {
  return flowsFrom(unit, id, {
    edges: [...EXPRESSION, ...OBJECT],
    matches: (value) => value.kind === 'member' && typeof value.property !== 'string',
  }).found;
}

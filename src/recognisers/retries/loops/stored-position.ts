/** Recognises a loop that reads its position from a store, and leaves it unchanged after a failure. */
import { callsInBlock, nodesIn, type CallEvent, type Node } from '../../../link/ir/index.ts';
import { effectOf, type CallRef, type Program } from '../../../link/values/index.ts';
import { reachOfCall } from '../../../models/calls/index.ts';
import { hasWait } from '../../../models/sleep/index.ts';
import { callIgnoringAwait } from '../conditions/call-results.ts';
import type { Loop } from './loop.ts';

/** `load(page)` in `for (;;) { const page = await redis.get(key); try { await load(page); } catch { continue; } … }`. */
export function requestAtStoredPosition(program: Program, { unit, region }: Loop): CallEvent | undefined {
  const index = region.body.findIndex(({ kind }) => kind === 'try');
  const attempt = region.body[index];
  if (attempt?.kind !== 'try' || attempt.catch === undefined) return undefined;
  const isRemote = (call: CallEvent): boolean => reachOfCall(program, { unit, call }).locality === 'remote';
  const awaitedIn = (block: readonly Node[]): readonly (CallEvent | undefined)[] =>
    nodesIn(block).flatMap((node) => (node.kind === 'await' ? [callIgnoringAwait(unit, node.value)] : []));
  const [request] = awaitedIn(attempt.block);
  if (request === undefined || !isRemote(request) || hasWait(program, { unit, id: request.result })) return undefined;

  // Anything else that runs between two attempts may advance the position, or wait for work.
  const handler = attempt.catch.body;
  const rest = handler.at(-1)?.kind === 'continue' ? [] : region.body.slice(index + 1);
  const between = [...handler, ...(attempt.finally ?? []), ...rest, ...region.update, ...region.head, ...region.body.slice(0, index)];
  const onlyReadsOrSleeps = [...awaitedIn(between), ...callsInBlock(between).filter(isRemote)].every(
    (call) => call !== undefined && (isRemote(call) ? readsStore(program, { unit, call }) : hasWait(program, { unit, id: call.result })),
  );
  return onlyReadsOrSleeps && callsInBlock(between).some(isRemote) ? request : undefined;
}

/** The call only reads a database or cache, and does not block until there is data. */
function readsStore(program: Program, at: CallRef): boolean {
  const { calls, complete } = reachOfCall(program, at);
  return (
    complete &&
    calls.length > 0 &&
    calls.every(({ ref, callee }) => {
      const { library, operation } = callee;
      const answersAtOnce = operation.is === 'remote-call' && operation.blocking !== true && operation.stream !== true;
      return answersAtOnce && ['database', 'cache'].includes(library.category) && effectOf(program, ref, callee) === 'read';
    })
  );
}

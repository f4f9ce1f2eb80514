/** Names the work of a handler whose own name says nothing. */
import type { CallEvent } from '../../link/ir/index.ts';
import { calleeText, type Program } from '../../link/values/index.ts';
import { callsRunNow } from '../../models/calls/index.ts';
import { handlerName } from '../../models/entries/index.ts';
import { calleesByCallers } from '../../models/summaries/index.ts';
import { callsReached, functionsRun } from './call-graph.ts';
import type { PeerCall } from './facts.ts';
import type { WorkerEntry } from './worker-entry.ts';

/** The names that platforms and libraries prescribe. */
const PRESCRIBED: ReadonlySet<string> = new Set(['default', 'handler', 'onTick', 'eachMessage', 'eachBatch']);

/** The handler's call with the most remote calls behind it. A write counts twice. */
export function mainCallOf(
  program: Program,
  entry: WorkerEntry,
  anchored: ReadonlyMap<CallEvent, readonly PeerCall[]>,
): string | undefined {
  const handler = entry.handlers.at(-1);
  if (entry.by === 'request' || entry.loop || handler === undefined || !PRESCRIBED.has(handlerName(entry) ?? 'default')) return undefined;
  const { unit, frame } = handler;
  const weighed = callsRunNow(unit, handler.function).flatMap((call) => {
    const ref = { unit, call, frame };
    const targets = calleesByCallers(program, ref).flatMap((callee) => functionsRun(program, ref, callee));
    const remote = [call, ...callsReached(program, targets, () => true)].flatMap((one) => anchored.get(one) ?? []);
    const weight = remote.reduce((sum, { role, effect }) => sum + (role === 'client' ? 0 : effect === 'read' ? 1 : 2), 0);
    return weight + targets.length > 0 ? { call, weight } : [];
  });
  const [main] = weighed.sort((a, b) => b.weight - a.weight);
  return main && (main.weight > 0 || weighed.length === 1) ? calleeText(unit, main.call) : undefined;
}

/** Recognises a reconnect from a status handler, and a reconnect that never gets a second attempt. */
import { DISCONNECTED_STATUS } from '../../../link/heuristics/index.ts';
import { enclosing, isAwaited, nodesIn, type Atom, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { endsProcess } from '../../../models/calls/index.ts';
import { isConnectCall } from '../conditions/names.ts';
import { testsOf } from '../conditions/path.ts';
import { hasFailureEvent, type Cycle } from './cycles.ts';
import type { RecursiveRetry } from './recognise.ts';

/** Matches `link.on('update', changed)` in `connect`, where `changed` runs `if (status === 'close') connect()`. */
export function reconnectsOnStatus(
  program: Program,
  { unit, cycle, failurePaths }: Pick<RecursiveRetry, 'unit' | 'cycle' | 'failurePaths'>,
): boolean {
  if (!cycle.chain.some(({ trigger }) => trigger === 'event')) return false;
  const isDisconnected = (id: ValueId): boolean => {
    const status = program.evaluate({ unit, id });
    const name = status.is === 'constant' && typeof status.value === 'string' ? status.value : unit.identifier(id);
    return DISCONNECTED_STATUS.test(name ?? '');
  };
  const findsDisconnected = ({ value, truth }: Atom): boolean => {
    const test = unit.value(value);
    const operators = truth ? ['==', '==='] : ['!=', '!=='];
    return test?.kind === 'binary' && operators.includes(test.operator) && [test.left, test.right].some(isDisconnected);
  };
  return failurePaths.every((path) => {
    const caseLabel = path.failure?.by === 'test' ? path.failure.case : undefined;
    return (caseLabel !== undefined && isDisconnected(caseLabel)) || testsOf(path).some(findsDisconnected);
  });
}

/** Matches a listener that runs `try { await db.connect(); } catch { process.exit(1); }`. Its first failed attempt is its last. */
export function exitsIfReconnectFails(program: Program, unit: FileUnit, cycle: Cycle): boolean {
  if (!hasFailureEvent(cycle)) return false;
  const cycleCalls = new Set([...cycle.chain, cycle.closing].map(({ call }) => call));
  const connectCalls = [cycle.start, ...cycle.chain.map(({ to }) => to)]
    .flatMap((id) => unit.callsIn(id))
    .filter((call) => !cycleCalls.has(call) && isConnectCall(unit, call));
  return connectCalls.length > 0 && connectCalls.every((call) => alwaysExitsOnRejection(program, unit, call));
}

function alwaysExitsOnRejection(program: Program, unit: FileUnit, call: CallEvent): boolean {
  const statement = enclosing(unit, call).findLast(({ region, block }) => region.kind === 'try' && region.block === block)?.region;
  if (!isAwaited(call) || statement?.kind !== 'try') return false;
  const handler = statement.catch?.body ?? [];
  const exitIndex = handler.findIndex((node) => node.kind === 'call' && endsProcess(program, { unit, call: node }));
  return (
    exitIndex >= 0 && !nodesIn(handler.slice(0, exitIndex)).some(({ kind }) => ['return', 'throw', 'continue', 'break'].includes(kind))
  );
}

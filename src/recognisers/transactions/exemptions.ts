/** Calls that do not count against a transaction: it exists to hold a lock for them, or they are awaited after the commit. */
import { Mentions, readingsOf } from '../../link/dataflow/index.ts';
import { callsNamed, functionBody, functionsWithin, nodesIn, type CallEvent, type FileUnit, type Span } from '../../link/ir/index.ts';
import { NON_WRITING_STATEMENT, SKIPS_LOCKED_ROWS, TRANSACTION_ADVISORY_LOCK } from '../../link/sql/index.ts';
import { callees, effectOf, sqlOf, type Program } from '../../link/values/index.ts';
import { outgoingOfCall, type Outgoing } from '../../models/summaries/index.ts';

/** The offset up to which the transaction holds only an advisory lock or a job claim; undefined if it starts with neither. */
export function holdsOnlyLockUntil(program: Program, unit: FileUnit, calls: readonly CallEvent[]): number | undefined {
  const first = calls.find((call) => isDatabaseCall(program, unit, call));
  const text = first && sqlOf(program, { unit, call: first });
  if (text !== undefined && SKIPS_LOCKED_ROWS.test(text)) return Infinity;
  if (text === undefined || !TRANSACTION_ADVISORY_LOCK.test(text)) return undefined;
  const writing = calls.filter(
    (call) => call !== first && outgoingOfCall(program, { unit, call }, 'any').some((one) => writesToDatabase(program, one)),
  );
  return Math.min(...writing.map(({ span }) => span[0]));
}

function isDatabaseCall(program: Program, unit: FileUnit, call: CallEvent): boolean {
  return callees(program, { unit, call }).some(
    (callee) => callee.is === 'operation' && callee.operation.is === 'remote-call' && callee.library.category === 'database',
  );
}

function writesToDatabase(program: Program, { ref, callee }: Outgoing): boolean {
  return (
    callee.library.category === 'database' &&
    effectOf(program, ref, callee) !== 'read' &&
    !NON_WRITING_STATEMENT.test(sqlOf(program, ref) ?? '')
  );
}

/** Whether the promise, or a list that holds it, is awaited or returned before the commit. */
export function isAwaitedInside(unit: FileUnit, call: CallEvent, { function: root, span }: Extent): boolean {
  if (call.used === 'awaited' || call.used === 'returned' || call.used === 'dropped') return true;
  const promise = new Mentions(unit, [call.result]);
  const lists = callsNamed(unit, ['push', 'unshift', 'add', 'set'])
    .filter((one) => one.arguments.some(({ value }) => promise.in(value)))
    .flatMap((one) => unit.receiverId(one) ?? []);
  const holders = new Mentions(unit, [call.result, ...lists.flatMap((list) => readingsOf(unit, list))]);
  return functionsWithin(unit, root)
    .flatMap((id) => nodesIn(functionBody(unit, id)))
    .some(
      (node) =>
        (node.kind === 'await' || node.kind === 'return' || node.kind === 'yield') &&
        node.value !== undefined &&
        node.span[0] >= span[0] &&
        node.span[0] < span[1] &&
        holders.in(node.value),
    );
}

/** The function and source range of a transaction's body. */
export interface Extent {
  readonly function: number;
  readonly span: Span;
}

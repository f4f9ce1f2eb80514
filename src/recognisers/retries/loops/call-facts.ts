/** Simple questions about a call, which the recognisers of all hand-written retries share. */
import type { Block, CallEvent, FunctionId } from '../../../extract/file-facts.ts';
import { enclosing } from '../../../link/ir/enclosing.ts';
import type { FileUnit } from '../../../link/ir/unit.ts';
import type { CallRef } from '../../../link/values/abstract.ts';
import { callees, type Callee } from '../../../link/values/callee.ts';
import type { Program } from '../../../link/values/program.ts';

type Operation = Extract<Callee, { is: 'operation' }>['operation'];

/** The catalog's entries for the library operations that the call may invoke. */
export function operationsOf(program: Program, ref: CallRef): readonly Operation[] {
  return callees(program, ref).flatMap((callee) => (callee.is === 'operation' ? [callee.operation] : []));
}

export function isOperation(program: Program, ref: CallRef, kind: Operation['is']): boolean {
  return operationsOf(program, ref).some(({ is }) => is === kind);
}

/** The calls that the function itself awaits or returns. */
export function awaitedOrReturnedCalls(unit: FileUnit, id: FunctionId): readonly CallEvent[] {
  return unit.callsIn(id).filter(({ used }) => used === 'awaited' || used === 'returned');
}

/** The bodies of the `catch` clauses whose `try` block contains the call, outermost first. */
export function catchBodiesFor({ unit, call }: CallRef): readonly Block[] {
  return enclosing(unit, call).flatMap(({ region, block }) =>
    region.kind === 'try' && block === region.block && region.catch !== undefined ? [region.catch.body] : [],
  );
}

/** Tells a worker, which loops until it is stopped, from a script, whose loops end with their work. */
import { factsOf, functionOf, someCall, type FunctionRef } from '../../link/callgraph/index.ts';
import { atomsOf, callsInBlock, contains, enclosing, exitsOf, isAwaited, literalAt, nodesIn } from '../../link/ir/index.ts';
import type { LoopRegion } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import type { CallRef, Program } from '../../link/values/index.ts';
import { endsProcess } from '../../models/calls/index.ts';
import { readsOutsideState } from './outside-state.ts';

export const reachesWorkerLoop = defineQuery(
  (program: Program, start: FunctionRef): boolean => {
    const matches = (ref: CallRef): boolean =>
      isAwaited(ref.call) &&
      enclosing(ref.unit, ref.call).some(({ region }) => region.kind === 'loop' && runsUntilStopped(program, functionOf(ref), region));
    return someCall(program, start, { matches }) === 'yes';
  },
  { key: (_program, start) => factsOf(start) ?? start },
);

function runsUntilStopped(program: Program, fn: FunctionRef, loop: LoopRegion): boolean {
  const { unit } = fn;
  if (loop.over !== undefined || mayLeave(program, fn, loop)) return false;
  return atomsOf(unit.facts, loop.test, true).every(
    ({ value }) => literalAt(unit, value) === true || unit.identifier(value) === 'aborted' || readsOutsideState(fn, loop.span, [value]),
  );
}

function mayLeave(program: Program, { unit }: FunctionRef, { body }: LoopRegion): boolean {
  const inner = nodesIn(body).filter(({ kind }) => kind === 'loop' || kind === 'switch');
  const jumpsOut = exitsOf(body, ['break', 'return']).some(
    (exit) => exit.kind === 'return' || exit.label !== undefined || !inner.some(({ span }) => contains(span, exit.span)),
  );
  return jumpsOut || callsInBlock(body).some((call) => endsProcess(program, { unit, call }));
}

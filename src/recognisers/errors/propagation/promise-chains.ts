/** Decides which links of a promise chain, `load().then(use).catch(recover)`, can still reject it. */
import { callsBehind } from '../../../link/dataflow/index.ts';
import { argumentId, callsInBlock, isAwaited, isReturned, methodCalls } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, ValueId } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import type { CallRef, Program } from '../../../link/values/index.ts';
import { handlerRethrows } from '../flow/follow.ts';
import { functionArgument } from './calls.ts';
import { reportsError } from './reporting.ts';
import { isRxjsImport } from './rxjs.ts';
import { isLog, isNoop } from '../flow/logging.ts';

export const PROMISE_METHODS: readonly string[] = ['then', 'catch', 'finally'];

/** The calls that build a promise, last link first: `then` and `load` of `load().then(use)`. */
export function promiseChain(unit: FileUnit, promise: ValueId): readonly CallEvent[] {
  return callsBehind(unit, promise, { edges: ['receiver'] });
}

/** The links after the last `.catch` that recovers: `then` of `load().catch(() => []).then(save)`. */
export function uncaughtLinks(program: Program, unit: FileUnit, promise: ValueId): readonly CallEvent[] {
  const chain = promiseChain(unit, promise);
  const end = chain.findIndex(
    (call) => unit.callName(call) === 'catch' && neverThrows(program, { unit, call }) && !mayRejectAgain(program, { unit, call }),
  );
  return end === -1 ? chain : chain.slice(0, end);
}

/** All calls of a file that are followed by a `.catch` that does not throw. */
export const caughtCalls = defineQuery(
  (program: Program, unit: FileUnit): ReadonlySet<CallEvent> => {
    const catches = methodCalls(unit, 'catch').filter(({ call }) => neverThrows(program, { unit, call }));
    return new Set(catches.flatMap(({ object }) => promiseChain(unit, object)));
  },
  { initial: new Set() },
);

/** `.catch((error) => { log(error); throw error; })` */
export function logsAndRethrows(program: Program, ref: CallRef): boolean {
  const catches = ref.unit.callName(ref.call) === 'catch' || isRxjsImport(ref.unit, ref.call.callee, 'catching');
  const callback = catches ? functionArgument(program, ref, 0) : undefined;
  if (callback === undefined) return false;
  const { body, parameters } = callback.facts;
  const rethrows =
    handlerRethrows(program, body, callback.unit, parameters[0]?.value) ||
    callsInBlock(body).some(({ callee }) => isRxjsImport(callback.unit, callee, 'failing'));
  return rethrows && reportsError(program, callback.unit, body, parameters[0]?.value);
}

function neverThrows(program: Program, catchCall: CallRef): boolean {
  const callback = functionArgument(program, catchCall, 0);
  return callback
    ? !handlerRethrows(program, callback.facts.body, callback.unit, callback.facts.parameters[0]?.value)
    : isNoop(catchCall.unit, argumentId(catchCall.call, 0));
}

/** Another call may fail in turn: `.catch(() => loadFromReplica())`. */
function mayRejectAgain(program: Program, catchCall: CallRef): boolean {
  const callback = functionArgument(program, catchCall, 0);
  if (callback === undefined) return false;
  const calls = callback.unit.callsIn(callback.facts.id);
  return calls.some((call) => (isReturned(call) || isAwaited(call)) && !isLog(program, callback.unit, call));
}

/** Functions that only start a worker. Its handler publishes later, and no promise of that reaches their callers. */
import { enclosingCallbackCalls, isUsedAsPromise, type CallEvent } from '../../link/ir/index.ts';
import { defineQuery, limits } from '../../link/query/index.ts';
import { libraryCallees, projectCallees, type CallRef, type FunctionValue, type Program } from '../../link/values/index.ts';
import { callsRunNow, parametersRunAt } from '../../models/calls/index.ts';
import { publishesTo } from '../../models/libraries/index.ts';
import { outgoingOfCall } from '../../models/summaries/index.ts';

/** Whether the call leads to publishes, and every one is in a handler that is given to a worker. */
export const publishesOnlyInHandlers: (program: Program, ref: CallRef) => boolean = defineQuery(
  (program: Program, ref: CallRef): boolean => {
    const publishing = projectCallees(program, ref).flatMap((fn) =>
      callsRunNow(fn.unit, fn.function)
        .filter((call) => leadsToPublish(program, { unit: fn.unit, call }))
        .map((call) => ({ fn, call })),
    );
    return (
      publishing.length > 0 &&
      publishing.every(({ fn, call }) => isInHandler(program, fn, call) || publishesOnlyInHandlers(program, { unit: fn.unit, call }))
    );
  },
  { initial: false, key: (_program, { call }) => call },
);

function leadsToPublish(program: Program, ref: CallRef): boolean {
  return outgoingOfCall(program, ref, 'peers', limits.messaging.publishWrappers).some((one) => publishesTo(program, one) !== undefined);
}

function isInHandler(program: Program, { unit, function: root }: FunctionValue, call: CallEvent): boolean {
  return enclosingCallbackCalls(unit, call, root).some((host) => createsWorker(program, { unit, call: host }));
}

/** The call registers a handler with a library, itself or in a wrapper. A wrapper may have other implementations, such as one in memory. */
function createsWorker(program: Program, ref: CallRef): boolean {
  const wrappers = projectCallees(program, ref);
  const registers = ({ unit, function: id }: FunctionValue): boolean =>
    unit.callsIn(id).some((call) => registersHandler(program, { unit, call }));
  return registersHandler(program, ref) || (wrappers.some(registers) && !wrappers.some((fn) => runsArgumentNow(program, fn)));
}

function registersHandler(program: Program, ref: CallRef): boolean {
  return libraryCallees(program, ref).some(({ operation, library }) => operation.is === 'handler' && library.brokers !== undefined);
}

function runsArgumentNow(program: Program, { unit, function: id }: FunctionValue): boolean {
  const isRegistration = (call: CallEvent): boolean => registersHandler(program, { unit, call });
  return callsRunNow(unit, id)
    .filter((call) => ![call, ...enclosingCallbackCalls(unit, call, id)].some(isRegistration))
    .some((call) => parametersRunAt(program, { unit, call }).some(({ path }) => path.length === 0 || isUsedAsPromise(call)));
}

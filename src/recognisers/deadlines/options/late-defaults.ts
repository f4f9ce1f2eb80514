/** Decides whether a default is assigned after a call has copied the defaults: `const api = axios.create(); axios.defaults.timeout = ms`. */
import { callbackEdgeOf, callersOf, runsBefore, type LoadPoint } from '../../../link/callgraph/index.ts';
import { functionBody, isAfter, type CallEvent, type FileUnit, type FunctionId, type MemberWrite } from '../../../link/ir/index.ts';
import { constructionsOf, type CallRef, type Program } from '../../../link/values/index.ts';

/** Whether `write` runs after the call `ref`. Returns `sometimes` if the order depends on the entry module or on the caller. */
export function isAssignedAfter(program: Program, unit: FileUnit, write: MemberWrite, ref: CallRef): 'yes' | 'no' | 'sometimes' {
  const { event } = write;
  if (unit === ref.unit && functionBody(unit, ref.call.function).includes(event)) return !isAfter(event, ref.call) ? 'no' : 'yes';
  const late = startUpPointsOf(program, ref).flatMap((read) => {
    const orders = earliestPointsOf(program, unit, write).map((written) => runsBefore(program, read, written));
    // One assignment that always comes first is enough.
    return orders.some((order) => !order.includes(true)) ? [false] : orders.flat();
  });
  if (!late.includes(true)) return 'no';
  return late.includes(false) ? 'sometimes' : 'yes';
}

/** The call itself at the top level, or the top-level calls of the synchronous factory or constructor around it. */
function startUpPointsOf(program: Program, { unit, call }: CallRef): readonly LoadPoint[] {
  if (isTopLevel(unit, call.function)) return [pointOf(unit, call)];
  const fn = unit.function(call.function);
  if (fn === undefined || fn.async) return [];
  const constructs = fn.kind === 'constructor' || (fn.kind === 'field' && fn.static !== true);
  return (constructs ? constructionsOf(program, unit, fn.class) : callersOf(program, { unit, function: fn.id }))
    .filter((caller) => isTopLevel(caller.unit, caller.call.function))
    .map((caller) => pointOf(caller.unit, caller.call));
}

/** The earliest points at which the write can run. Inside a function, these are its top-level calls or the start of a calling module. */
function earliestPointsOf(program: Program, unit: FileUnit, { event, function: id }: MemberWrite): readonly LoadPoint[] {
  if (isTopLevel(unit, id)) return [{ unit, offset: event.span[0] }];
  const fn = { unit, function: id };
  const callers = callbackEdgeOf(fn) === undefined ? callersOf(program, fn) : [];
  if (callers.length === 0) return [{ unit, offset: 0 }];
  return callers.map((caller) =>
    isTopLevel(caller.unit, caller.call.function) ? pointOf(caller.unit, caller.call) : { unit: caller.unit, offset: 0 },
  );
}

/** A call runs after its callee and arguments, which may load modules. */
function pointOf(unit: FileUnit, { span }: CallEvent): LoadPoint {
  return { unit, offset: span[1] };
}

function isTopLevel(unit: FileUnit, id: FunctionId): boolean {
  return unit.function(id)?.kind === 'module';
}

/** Whether a request waits for a retry that only the end of the process stops. Such a flag is no limit for that request. */
import { callbackEdgeOf, functionOf, someCaller, type CallEdge, type FunctionRef } from '../../../link/callgraph/index.ts';
import { contains, functionAndParents, variableReadBy, type FileUnit, type FunctionId, type Span } from '../../../link/ir/index.ts';
import { limits } from '../../../link/query/index.ts';
import type { Program, Ref } from '../../../link/values/index.ts';
import { isWaitedFor, runsCallbackInline } from '../../../models/calls/index.ts';
import { responseBefore } from '../../../models/completion/index.ts';
import { entriesIn } from '../../../models/entries/index.ts';
import { boundAround } from '../../deadlines/index.ts';
import type { FlagTest } from './attempts.ts';
import { isWithin, outsideCallersOf, receivingCalls } from './nested-functions.ts';

/** Returns a test for the flags that never end the wait of a request, or undefined if no request is seen to wait for `retrying`. */
export function flagsOutlastingRequest(program: Program, retrying: FunctionRef, loop?: Span): FlagTest | undefined {
  const firstCall = loop && retrying.unit.callsIn(retrying.function).find(({ span }) => contains(loop, span));
  if (firstCall !== undefined && responseBefore(retrying.unit, firstCall) !== undefined) return undefined;
  if (!runsForRequest(program, retrying, (edge) => freesRequest(program, edge))) return undefined;
  return (flag) => {
    const setters = settersOf(flag);
    // The retry may set its own flag after some attempts, and a request may set one when its client leaves.
    const mayEndOneWait = (setter: FunctionId): boolean =>
      (flag.unit === retrying.unit && functionAndParents(flag.unit, setter).some(({ id }) => id === retrying.function)) ||
      runsForRequest(program, { unit: flag.unit, function: setter }, () => false);
    return setters.length > 0 && !setters.some(mayEndOneWait);
  };
}

/** Whether the response does not depend on the end of the call: it is left running, follows the response, or is raced with a timer. */
function freesRequest(program: Program, edge: CallEdge): boolean {
  const { unit, call } = edge;
  const isLeftRunning = !isWaitedFor(edge) || (edge.label === 'callback' && !runsCallbackInline(program, edge));
  return isLeftRunning || responseBefore(unit, call) !== undefined || boundAround(program, unit, call) !== undefined;
}

/** The function that waits for `new Promise(…)`, if `fn` is inside its executor. */
export function awaiterOfExecutor(unit: FileUnit, fn: FunctionId): FunctionId | undefined {
  const promise = receivingCalls(unit, fn).find((call) => call.construct && unit.callName(call) === 'Promise');
  return promise !== undefined && isWaitedFor({ unit, call: promise }) ? promise.function : undefined;
}

/** The functions that assign a variable of the module or a field of `this`, other than its first value. */
function settersOf({ unit, id }: Ref): readonly FunctionId[] {
  const read = unit.value(id);
  const owner = read?.kind === 'member' ? unit.value(read.object) : undefined;
  const fields = owner?.kind === 'this' && owner.class !== undefined ? unit.class(owner.class)?.fields : undefined;
  const field = read?.kind === 'member' ? fields?.find(({ name }) => name === read.property) : undefined;
  const variable = unit.binding(variableReadBy(unit, id));
  const isOfModule = variable !== undefined && unit.function(variable.function)?.kind === 'module';
  const writes = isOfModule ? variable.writes.slice(1) : (field?.writes ?? []);
  return writes.map((write) => write.function).filter((setter) => unit.function(setter)?.kind !== 'constructor');
}

function runsForRequest(program: Program, start: FunctionRef, barrier: (edge: CallEdge) => boolean): boolean {
  if (handlesRequest(program, start)) return true;
  const answer = someCaller(program, start, {
    edges: (fn) => {
      const callback = callbackEdgeOf(fn);
      return callback !== undefined && !isWithin(callback, fn.unit, fn.function) ? [callback] : outsideCallersOf(program, fn);
    },
    matches: (edge) => !barrier(edge) && handlesRequest(program, functionOf(edge)),
    barrier,
    maxFunctions: limits.retryPaths.transitiveCallers,
  });
  return answer === 'yes';
}

function handlesRequest(program: Program, { unit, function: id }: FunctionRef): boolean {
  return entriesIn(program, unit).some(
    ({ by, handlers }) => by === 'request' && handlers.some((fn) => fn.unit === unit && fn.function === id),
  );
}

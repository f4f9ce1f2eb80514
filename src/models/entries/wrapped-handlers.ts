/** Finds the handlers inside the project's own wrappers: `export const show = guarded(async (request) => …)`. */
import { factsOf } from '../../link/callgraph/index.ts';
import { Mentions, search } from '../../link/dataflow/index.ts';
import { callsWithin, enclosing, isCatchClause, parameterIds, rootOf, type CallEvent, type FileUnit } from '../../link/ir/index.ts';
import type { FunctionValue, Program } from '../../link/values/index.ts';
import type { Entry } from './entries.ts';
import { onlyFunctions } from './handlers.ts';

/** Adds, after each wrapper of a route, the functions that it passes the request to. */
export function withWrappedHandlers(program: Program, entry: Entry): Entry {
  if (entry.by !== 'request' || entry.handlers.every(({ frame }) => frame === undefined)) return entry;
  const isListed = (fn: FunctionValue): boolean =>
    entry.handlers.some((other) => factsOf(other) === factsOf(fn) && (other.frame ?? fn.frame) === fn.frame);
  const { visited: handlers } = search(entry.handlers, {
    next: (fn) => wrappedBy(program, fn).filter((inner) => !isListed(inner)),
    maxDepth: 'summaries.handlerWrappers',
  });
  const wrapped = handlers.filter((fn) => !isListed(fn));
  return wrapped.length === 0 ? entry : { ...entry, handlers, wrapped };
}

/** `work`, for the closure that `(work) => (request, response) => work(request, response)` returns. */
function wrappedBy(program: Program, { unit, function: id, frame }: FunctionValue): readonly FunctionValue[] {
  if (frame === undefined) return [];
  const request = new Mentions(unit, parameterIds(unit, id));
  return callsWithin(unit, id).flatMap((call) => {
    if (unit.value(rootOf(unit.facts, call.callee))?.kind !== 'parameter' || !isOnMainPath(unit, call)) return [];
    const borrowed = ['call', 'apply'].includes(unit.callName(call)) ? unit.receiverId(call) : undefined;
    const first = call.arguments[borrowed === undefined ? 0 : 1];
    if (first === undefined || !request.in(first.value)) return [];
    const called = onlyFunctions(program.evaluate({ unit, id: borrowed ?? call.callee, frame }));
    // In `(orders) => (request) => orders.find(request.id)` the closure is the handler, and `orders` is its dependency.
    const isMethodCall = borrowed === undefined && unit.receiverId(call) !== undefined;
    return isMethodCall && unit.callName(call) !== 'handler' ? [] : called;
  });
}

/** A callback in a branch or a catch clause, such as `onRejected(request)`, does not serve the ordinary request. */
function isOnMainPath(unit: FileUnit, call: CallEvent): boolean {
  return enclosing(unit, call).every((around) => around.region.kind === 'try' && !isCatchClause(around));
}

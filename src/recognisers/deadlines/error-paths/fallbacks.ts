/** Whether a handler passes a failure on, or lets the code go on with a value that no server sent. */
import { factsOf } from '../../../link/callgraph/index.ts';
import { forwardSlice, search } from '../../../link/dataflow/index.ts';
import { STATUS_PROPERTY, SUCCESS_STATUS, TAKES_STATUS_FIRST, TAKES_STATUS_SECOND } from '../../../link/heuristics/index.ts';
import {
  argumentId,
  enclosuresOf,
  innerBlocks,
  isAwaitedOrReturned,
  isExit,
  isRegion,
  literalAt,
  literalProperty,
} from '../../../link/ir/index.ts';
import type { Block, CallEvent, FileUnit, FunctionFacts, Node, TryRegion, ValueId } from '../../../link/ir/index.ts';
import { defineFunctionQuery } from '../../../link/query/index.ts';
import {
  calleeText,
  possibleValuesOf,
  projectCallees,
  type Abstract,
  type CallRef,
  type FunctionValue,
  type Program,
} from '../../../link/values/index.ts';
import { isLog, isRxjsImport } from '../../errors/index.ts';
import { usesOfFunction } from './function-uses.ts';
import { settlerOf } from './model.ts';

/** What one path through a handler has done with the failure. It is `passed` to `next` or a promise, and `answered` with an error status. */
type Outcome = 'thrown' | 'passed' | 'answered' | 'hidden';
type Scope = Pick<CallRef, 'unit' | 'frame'>;

/** The outcomes of the paths that leave the block early, and of those that reach its end. */
interface Endings {
  readonly left: readonly Outcome[];
  readonly reached: readonly Outcome[];
}

/**
 * Whether some path through the handler neither throws nor ends the request with an error status: `catch { return []; }`.
 * `statement` is the `try` of a catch clause. Without it, the handler is the whole function.
 */
export function mayFallBack(program: Program, unit: FileUnit, fn: FunctionFacts, statement?: TryRegion): boolean {
  const { left, reached } = endingsOf(program, { unit }, statement?.catch?.body ?? fn.body, ['hidden']);
  const outcomes = [...left, ...reached];
  if (outcomes.includes('hidden')) return true;
  // `catch { res.sendStatus(502); } await save(rows);` answers, and still stores what it has not read.
  if (reached.length > 0 && statement !== undefined && goesOnAfter(program, unit, fn, statement)) return true;
  return outcomes.includes('answered') && someCallerGoesOn(program, unit, fn);
}

/** The same for a function that is given the error, as by RxJS's `catchError`. One that is not resolved may do anything. */
export function handlerMayFallBack(program: Program, handler: Abstract | undefined): boolean {
  const fn = handler?.is === 'function' ? factsOf(handler) : undefined;
  return handler?.is !== 'function' || fn === undefined || mayFallBack(program, handler.unit, fn);
}

/** `catch (error) { fail(error); }`, where no path through the project's `fail` hides the failure, and one throws. */
export function callsThrowingHelper(program: Program, ref: CallRef): boolean {
  return outcomesOfHelper(program, ref).includes('thrown');
}

function endingsOf(program: Program, scope: Scope, block: Block, before: readonly Outcome[]): Endings {
  const left = new Set<Outcome>();
  let reached = before;
  for (const node of block) {
    if (reached.length === 0) break;
    if (isRegion(node)) {
      const inner = innerBlocks(node).map((one) => endingsOf(program, scope, one, reached));
      for (const outcome of inner.flatMap((one) => one.left)) left.add(outcome);
      const mayBeSkipped = node.kind === 'loop' || node.kind === 'switch';
      reached = [...new Set([...inner.flatMap((one) => one.reached), ...(mayBeSkipped ? reached : [])])];
      continue;
    }
    const own = outcomesOfEvent(program, scope, node);
    const after = new Set(reached.flatMap((outcome) => (outcome === 'hidden' || node.kind === 'throw' ? own : outcome)));
    if (after.delete('thrown')) left.add('thrown');
    reached = isExit(node) ? [] : [...after];
    // After a `break` or `continue`, the function goes on.
    if (isExit(node)) for (const outcome of after) left.add(node.kind === 'return' ? outcome : 'hidden');
  }
  return { left: [...left], reached };
}

function outcomesOfEvent(program: Program, scope: Scope, node: Node): readonly Outcome[] {
  if (node.kind === 'throw') return ['thrown'];
  if (node.kind === 'call' && passesErrorOn(scope.unit, node)) return ['passed'];
  if (setsErrorStatus(program, scope, node)) return ['answered'];
  return node.kind === 'call' ? outcomesOfHelper(program, { ...scope, call: node }) : ['hidden'];
}

/** `Promise.reject(error)`, `reject(error)`, `next(error)` or RxJS's `throwError(…)`. */
function passesErrorOn(unit: FileUnit, call: CallEvent): boolean {
  const settler = settlerOf(unit, call.callee);
  if (settler !== undefined) return settler.rejects;
  const name = calleeText(unit, call);
  // `next()` and `next('route')` go on to another handler.
  const [error] = call.arguments;
  if (name === 'next') return error !== undefined && literalAt(unit, error.value) === undefined;
  return name === 'Promise.reject' || isRxjsImport(unit, call.callee, 'failing');
}

/** A helper counts only if each of its paths throws or answers, and the handler waits for it. */
function outcomesOfHelper(program: Program, ref: CallRef): readonly Outcome[] {
  const outcomes = (isLog(program, ref.unit, ref.call) ? [] : projectCallees(program, ref)).flatMap((fn) => {
    const isLeftRunning = factsOf(fn)?.async === true && !isAwaitedOrReturned(ref.call);
    // Most functions return normally, whatever they are given. Asking that first spares a walk for each chain of callers.
    if (isLeftRunning || outcomesOfFunction(program, { ...fn, frame: undefined }).includes('hidden')) return 'hidden';
    return outcomesOfFunction(program, { ...fn, frame: program.frame(fn, ref) });
  });
  return outcomes.length > 0 && outcomes.every((outcome) => outcome === 'thrown' || outcome === 'answered') ? outcomes : ['hidden'];
}

const outcomesOfFunction = defineFunctionQuery(
  (program: Program, fn: FunctionValue): readonly Outcome[] => {
    const { left, reached } = endingsOf(program, { unit: fn.unit, frame: fn.frame }, factsOf(fn)?.body ?? [], ['hidden']);
    return [...new Set([...left, ...reached])];
  },
  { initial: ['hidden'] },
);

/** `res.status(502)`, `Response.json(body, { status: 502 })`, `ctx.status = 502` or `return { statusCode: 502 }`. */
function setsErrorStatus(program: Program, scope: Scope, node: Node): boolean {
  const { unit } = scope;
  // A status that a handler computes, such as `error.status ?? 502`, is taken for an error.
  const isError = (id: ValueId | undefined): boolean =>
    id !== undefined &&
    !SUCCESS_STATUS.test(unit.identifier(id) ?? '') &&
    possibleValuesOf(program.evaluate({ ...scope, id })).every((status) => status.is !== 'constant' || Number(status.value) >= 400);
  if (node.kind === 'return') return isError(literalProperty(unit, node.value, 'statusCode'));
  if (node.kind === 'write') {
    const { target, value } = node;
    const isOnParameter = target.kind === 'member' && unit.value(target.object)?.kind === 'parameter';
    if (!isOnParameter || !STATUS_PROPERTY.test(String(target.property)) || value === undefined) return false;
    // Records have a status too, so only a number shows a response: `order.status = OrderStatus.Failed` is a fallback.
    return isError(value) && possibleValuesOf(program.evaluate({ ...scope, id: value })).some((status) => status.is === 'constant');
  }
  if (node.kind !== 'call') return false;
  if (TAKES_STATUS_FIRST.test(unit.methodName(node))) return isError(argumentId(node, 0));
  const second = TAKES_STATUS_SECOND.test(unit.callName(node)) ? argumentId(node, 1) : undefined;
  return isError(literalAt(unit, second) === undefined ? literalProperty(unit, second, 'status') : second);
}

/** Whether code between the function and the framework uses its result, or does more work after it. */
function someCallerGoesOn(program: Program, unit: FileUnit, fn: FunctionFacts): boolean {
  const callsOf = (file: FileUnit, callee: FunctionFacts | undefined): readonly CallRef[] => {
    if (callee === undefined || callee.kind === 'module') return [];
    const { calls, hosts, registrations } = usesOfFunction(program, file, callee.value);
    const all = registrations.length > 0 ? calls : [...calls, ...hosts];
    return all.filter((ref) => ref.unit.function(ref.call.function)?.kind !== 'module');
  };
  return search(callsOf(unit, fn), {
    key: ({ call }) => call,
    next: (ref) => callsOf(ref.unit, ref.unit.function(ref.call.function)),
    matches: ({ unit: file, call }) => {
      const caller = file.function(call.function);
      const isResultRead = forwardSlice(program, file, call.result, { edges: ['same'] }).ends.some(({ as }) => as !== 'return');
      return isResultRead || (caller !== undefined && goesOnAfter(program, file, caller, call));
    },
  }).found;
}

/** Whether anything but logging runs between the node and the function's end. */
function goesOnAfter(program: Program, unit: FileUnit, fn: FunctionFacts, node: Node): boolean {
  const around = enclosuresOf(fn.body, node);
  const path = [...around.map(({ region }) => region), node];
  const later = [fn.body, ...around.map(({ block }) => block)]
    .map((block, level) => block.slice(block.findIndex((one) => one === path[level]) + 1))
    .reverse()
    .flat();
  const next = later.find((one) => one.kind !== 'await' && !(one.kind === 'call' && isLog(program, unit, one)));
  if (next === undefined) return around.some(({ region }) => region.kind === 'loop');
  return next.kind !== 'return' || (node.kind !== 'call' && next.value !== undefined);
}

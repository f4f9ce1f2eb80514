/** Finds fallbacks that a handler does not return: it stores one, sends one as the response, or leaves an initial value in place. */
import { foldOperands } from '../../../link/dataflow/index.ts';
import { RESOLVE_PARAMETER } from '../../../link/heuristics/index.ts';
import {
  argumentId,
  callsInBlock,
  contains,
  EXPRESSION,
  methodCalls,
  nodesIn,
  OBJECT,
  operands,
  returnsOf,
} from '../../../link/ir/index.ts';
import type { CallEvent, Node, ValueId, WriteEvent } from '../../../link/ir/index.ts';
import type { Handler } from '../handler.ts';
import { loopAround } from './loops.ts';
import { nodesAfter } from './position.ts';

const ADDING_METHODS = ['push', 'unshift', 'add', 'set'];

/** A handler's only action, if it puts a value where the result would have gone: `rows = []`, `counts.push(0)`, `resolve([])`. */
export function storedFallback(handler: Handler): ValueId | undefined {
  const nodes = nodesIn(handler.block);
  const [action, ...others] = nodes.filter((node) => node.kind === 'call' || node.kind === 'write');
  if (action === undefined || others.length > 0 || nodes.some(({ kind }) => kind === 'branch' || kind === 'loop')) return undefined;
  // `() => resolve([])` returns the call's result. Any other returned value is the real fallback.
  const actionResult = action.kind === 'call' ? action.result : undefined;
  if (returnsOf(handler.block).some(({ value }) => value !== undefined && value !== actionResult)) return undefined;
  if (action.kind === 'call') return replacesResultInCall(handler, action) ? argumentId(action, -1) : undefined;
  const storesResult = (node: Node): boolean => node.kind === 'write' && hasSameTarget(node, action) && isRemoteResult(handler, node.value);
  return nodesIn(handler.success).some(storesResult) ? action.value : undefined;
}

/** `resolve(…)`, or `counts.push(…)` where the success path pushes its result to the same list. */
function replacesResultInCall(handler: Handler, call: CallEvent): boolean {
  const { unit } = handler;
  const callee = unit.callee(call);
  if (callee?.kind === 'parameter') return RESOLVE_PARAMETER.test(unit.function(callee.function)?.parameters[callee.index]?.name ?? '');
  const method = unit.methodName(call);
  return (
    ADDING_METHODS.includes(method) &&
    callsInBlock(handler.success).some(
      (other) =>
        unit.methodName(other) === method &&
        unit.receiverId(other) === unit.receiverId(call) &&
        isRemoteResult(handler, argumentId(other, -1)),
    )
  );
}

/** Whether the value is built from an awaited one, unlike `busy = false` or `Date.now() + (await ttl())`. In a `.then`, any value is. */
function isRemoteResult({ unit, isCallback }: Handler, id: ValueId | undefined): boolean {
  if (isCallback) return true;
  if (id === undefined) return false;
  const edges = [...EXPRESSION, ...OBJECT];
  return (
    foldOperands<boolean>(unit, id, edges, (value, _, isFromAwait) => {
      if (value.kind === 'awaited') return true;
      const parts = operands(unit.facts, value, edges)
        .filter((part) => unit.value(part)?.kind !== 'constant')
        .map(isFromAwait);
      return parts.includes(true) && (value.kind !== 'binary' || !parts.includes(false));
    }) ?? false
  );
}

function hasSameTarget({ target: a }: WriteEvent, { target: b }: WriteEvent): boolean {
  if (a.kind === 'binding') return b.kind === 'binding' && b.binding === a.binding;
  return b.kind === 'member' && b.object === a.object && b.property === a.property;
}

/** `try { res.json(await load()); } catch { res.json([]); }` */
export function sentFallback({ unit, block, success }: Handler): ValueId | undefined {
  const sendsResponse = (call: CallEvent): boolean =>
    call.arguments.length === 1 && ['json', 'send'].includes(unit.methodName(call)) && unit.receiver(call)?.kind === 'parameter';
  const [action, ...others] = nodesIn(block).filter(({ kind }) => kind !== 'return');
  if (action?.kind !== 'call' || others.length > 0) return undefined;
  return sendsResponse(action) && callsInBlock(success).some(sendsResponse) ? argumentId(action, 0) : undefined;
}

/** `[]` of `let rows = []; try { rows = await load(); } catch {} return rows;`, and of the same with `rows.push(…)`. */
export function defaultReplacedOnlyInTry(handler: Handler): ValueId | undefined {
  const returned = valueReturnedAfter(handler);
  if (returned === undefined) return undefined;
  const variable = handler.unit.value(returned);
  // A reassigned variable is a `merge` of its values. Any other value counts only as a collection that the `try` block fills.
  if (variable?.kind !== 'merge') return insertionsInto(handler, returned).some((call) => isInTry(handler, call)) ? returned : undefined;
  const assignedElsewhere = variable.values.filter((value) => !handler.results.has(value));
  return assignedElsewhere.length === 1 && variable.values.length > 1 ? assignedElsewhere[0] : undefined;
}

/** The initialiser of a variable that the `try` block assigns and the function returns. Other code may assign it too. */
export function initialiserOfReturnedVariable(handler: Handler): ValueId | undefined {
  const { unit, results } = handler;
  const variable = unit.value(valueReturnedAfter(handler));
  const [initial, ...later] = variable?.kind === 'merge' ? (unit.binding(variable.binding)?.writes ?? []) : [];
  return initial && !results.has(initial.value) && later.some(({ value }) => results.has(value)) ? initial.value : undefined;
}

/** The value of the only `return` after a `try` statement that is not in a loop. */
function valueReturnedAfter(handler: Handler): ValueId | undefined {
  if (handler.isCallback || loopAround(handler) !== undefined) return undefined;
  const returns = nodesAfter(handler).filter((node) => node.kind === 'return');
  return returns.length === 1 ? returns[0]?.value : undefined;
}

/** A collection that also gets elements outside the `try` block is not empty after a failure. */
export function isFilledOutsideTry(handler: Handler, collection: ValueId): boolean {
  return insertionsInto(handler, collection).some((call) => !isInTry(handler, call));
}

function isInTry({ success }: Handler, call: CallEvent): boolean {
  return success.some(({ span }) => contains(span, call.span));
}

function insertionsInto({ unit, fn }: Handler, collection: ValueId): readonly CallEvent[] {
  const insertions = [...ADDING_METHODS, 'splice'].flatMap((method) => methodCalls(unit, method));
  return insertions.filter(({ call, object }) => object === collection && contains(fn.span, call.span)).map(({ call }) => call);
}

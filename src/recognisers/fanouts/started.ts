/** Traces a list of promises back to the collection that it was built from and the work started for each element. */
import { foldOperands, sourcesOf } from '../../link/dataflow/index.ts';
import { contains, enclosing, functionLiteral } from '../../link/ir/index.ts';
import type { CallEvent, FileUnit, LoopRegion, Span, Value, ValueId } from '../../link/ir/index.ts';
import { possibleValuesOf, type Program } from '../../link/values/index.ts';
import { callsRunNow } from '../../models/calls/index.ts';
import { firstPresumedCall, outgoingOfCall, outgoingOfFunction, type Outgoing, type OutgoingFilter } from '../../models/summaries/index.ts';
import { promiseChain } from '../errors/index.ts';
import { isForEachOrMap } from './list-building.ts';

export interface PerElementCalls {
  /** The source of the elements: a collection, or the loop that pushes the promises. */
  readonly over: { readonly collection: ValueId } | { readonly loop: LoopRegion };
  /** The calls to other services that are made for one element. */
  readonly calls: readonly Outgoing[];
  /** The same, including calls to the program's data stores. It is lazy because only long lists need it. */
  readonly all: () => readonly Outgoing[];
}

const mappingMethods = new Set(['map', 'flatMap']);
/** Methods that return the same promises, or some of them. */
const promisePreservingMethods = new Set(['filter', 'flat', 'reverse', 'concat', 'flatten', 'compact', 'sort']);

/** The work that was started for the promises of a list. */
export function startedIn(program: Program, unit: FileUnit, list: ValueId): readonly PerElementCalls[] {
  return (
    foldOperands<readonly PerElementCalls[]>(unit, list, ['receiver', 'array', 'merge', 'choice', 'variable'], (value, id, resultOf) => {
      return [...new Set(startedAt(program, unit, value, id, (operand) => resultOf(operand) ?? []))];
    }) ?? []
  );
}

function startedAt(
  program: Program,
  unit: FileUnit,
  value: Value,
  list: ValueId,
  follow: (id: ValueId) => readonly PerElementCalls[],
): readonly PerElementCalls[] {
  switch (value.kind) {
    case 'result': {
      const call = unit.call(value.call);
      return call === undefined ? [] : startedByCall(program, unit, call, follow);
    }
    case 'array':
      return [
        ...value.elements.filter(({ spread }) => spread).flatMap((element) => follow(element.value)),
        ...startedByPushes(program, unit, list, value.span),
      ];
    case 'merge':
      return [
        // The values that a local variable may have after a branch or at the head of a loop.
        // Ids grow as code is read, so `one < list` drops the values from the loop's body, which may lead back to this merge.
        ...value.values.filter((one) => one < list).flatMap(follow),
        ...startedByPushes(program, unit, list, unit.binding(value.binding)?.writes[0]?.span ?? value.span),
      ];
    case 'choice':
      // `ready ? a : b`, `a ?? b`.
      return value.options.flatMap(follow);
    case 'variable':
      // A variable with no single known value, as when a closure reassigns it, so every assignment counts.
      return (unit.binding(value.binding)?.writes ?? []).flatMap((write) => [
        ...follow(write.value),
        ...startedByPushes(program, unit, list, write.span),
      ]);
    default:
      return [];
  }
}

function startedByCall(
  program: Program,
  unit: FileUnit,
  call: CallEvent,
  follow: (id: ValueId) => readonly PerElementCalls[],
): readonly PerElementCalls[] {
  const callee = unit.callee(call);
  const name =
    callee?.kind === 'member' || callee?.kind === 'import' ? (callee.kind === 'member' ? callee.property : callee.name) : undefined;
  if (typeof name !== 'string') return [];
  const [first, second] = call.arguments;
  // A utility function that takes the collection first: `map(items, run)`, `Array.from(items, run)`.
  if (
    (name === 'from' || name === 'times' || mappingMethods.has(name)) &&
    first !== undefined &&
    second !== undefined &&
    isFunction(program, unit, second.value)
  )
    return startedByCallback(program, unit, first.value, second.value);
  if (callee?.kind !== 'member') return [];
  // A package's utility that takes the collection last. The second argument of an array's own method is `this`.
  if (
    mappingMethods.has(name) &&
    first !== undefined &&
    second !== undefined &&
    ['external', 'library'].includes(program.evaluate({ unit, id: callee.object }).is)
  )
    return startedByCallback(program, unit, second.value, first.value);
  // In `requests.map((one) => one.catch(log))` the work started earlier, so the receiver is followed too.
  if (mappingMethods.has(name) && first !== undefined)
    return [...startedByCallback(program, unit, callee.object, first.value), ...follow(callee.object)];
  return promisePreservingMethods.has(name) ? follow(callee.object) : [];
}

function isFunction(program: Program, unit: FileUnit, id: ValueId): boolean {
  return possibleValuesOf(program.evaluate({ unit, id })).some(({ is }) => is === 'function');
}

/** The work that a callback starts for each element of a collection. */
export function startedByCallback(program: Program, unit: FileUnit, collection: ValueId, callback: ValueId): readonly PerElementCalls[] {
  return possibleValuesOf(program.evaluate({ unit, id: callback })).flatMap((one) => {
    if (one.is !== 'function') return [];
    const seen = outgoingOfFunction(program, one, 'peers');
    const calls = seen.length > 0 ? seen : firstPresumedCall(program, one.unit, one.function);
    return [{ over: { collection }, calls, all: () => outgoingOfFunction(program, one, 'any') }];
  });
}

function startedByPushes(program: Program, unit: FileUnit, list: ValueId, listCreation: Span): readonly PerElementCalls[] {
  return pushesOf(unit, list).flatMap((push) => {
    const over = repeatedBy(unit, push, listCreation);
    if (over === undefined) return [];
    const pushed = push.arguments.flatMap(({ value, spread }) => (spread ? [] : callsOfPromise(unit, value)));
    const reached = (wanted: OutgoingFilter) => pushed.flatMap((call) => outgoingOfCall(program, { unit, call }, wanted));
    return pushed.length === 0 ? [] : [{ over, calls: reached('peers'), all: () => reached('any') }];
  });
}

/**
 * The calls that produce a promise: those of its chain, and those in the chain's inline callbacks other than `catch` handlers, as in
 * `new Promise((resolve) => …)` or `retry(() => send(row))`.
 */
function callsOfPromise(unit: FileUnit, promise: ValueId): readonly CallEvent[] {
  return sourcesOf(unit, promise, { edges: ['choice'] }).ids.flatMap((id) => {
    const chain = promiseChain(unit, id);
    const passed = chain.flatMap((call) => (unit.callName(call) === 'catch' ? [] : call.arguments));
    const callbacks = passed.flatMap(({ value }) => functionLiteral(unit, value) ?? []);
    return [...chain, ...callbacks.flatMap((fn) => callsRunNow(unit, fn.id))];
  });
}

function pushesOf(unit: FileUnit, list: ValueId): readonly CallEvent[] {
  const wanted = unit.value(list);
  return unit.facts.calls.filter((call) => {
    const callee = unit.callee(call);
    if (callee?.kind !== 'member' || (callee.property !== 'push' && callee.property !== 'add')) return false;
    const object = unit.value(callee.object);
    return callee.object === list || (isVariable(wanted) && isVariable(object) && object.binding === wanted.binding);
  });
}

function isVariable(value: Value | undefined): value is Extract<Value, { kind: 'variable' | 'merge' }> {
  return value?.kind === 'variable' || value?.kind === 'merge';
}

/** The loop, or the receiver of `forEach`, that repeats a push. A loop does not count if each iteration creates a new list. */
function repeatedBy(unit: FileUnit, push: CallEvent, listCreation: Span): PerElementCalls['over'] | undefined {
  const loops = enclosing(unit, push)
    .map(({ region }) => region)
    .filter((region): region is LoopRegion => region.kind === 'loop' && !contains(region.span, listCreation));
  // The outermost loop over a collection is preferred: an inner loop often iterates over part of an element, whose size is unknown.
  const loop = loops.find(({ over }) => over !== undefined) ?? loops.at(-1);
  if (loop !== undefined) return { loop };
  const passed = unit.passedTo(push.function);
  const callee = unit.callee(passed?.call);
  return callee?.kind === 'member' && isForEachOrMap(callee.property) ? { collection: callee.object } : undefined;
}

/** The calls of a file or function, found by syntax alone. */
import { nodesIn } from '../../extract/index.ts';
import type { Block, CallEvent, FunctionFacts, FunctionId, ValueId } from '../../extract/file-facts.ts';
import { defineLocalQuery } from '../query/query.ts';
import type { CallRef } from '../values/abstract.ts';
import { callsInPlace } from './called-in-place.ts';
import type { FileUnit } from './unit.ts';

/** Calls `object.name(…)` in this file, by syntax alone. */
export function methodCalls(unit: FileUnit, name: string): readonly { readonly call: CallEvent; readonly object: ValueId }[] {
  const found: { call: CallEvent; object: ValueId }[] = [];
  for (const call of unit.index.callsNamed.get(name) ?? []) {
    const callee = unit.callee(call);
    if (callee?.kind === 'member' && callee.property === name) found.push({ call, object: callee.object });
  }
  return found;
}

/** Calls in this file whose callee ends in one of these words, in source order. */
export function callsNamed(unit: FileUnit, names: readonly string[]): readonly CallEvent[] {
  const { callsNamed: named } = unit.index;
  return names.flatMap((name) => named.get(name) ?? []).sort((a, b) => a.id - b.id);
}

/** The function with all functions nested in it. */
export function functionsWithin(unit: FileUnit, id: FunctionId): readonly FunctionId[] {
  const found: FunctionId[] = [id];
  for (const at of found) found.push(...(unit.index.childrenOf.get(at) ?? []));
  return found;
}

/**
 * The calls of a function, and of the nested functions that it passes as arguments or calls itself. Unlike `callsRunNow`, it includes
 * callbacks that run later, such as listeners.
 */
export function callsIncludingCallbacks(unit: FileUnit, id: FunctionId): readonly CallEvent[] {
  const fn = unit.function(id);
  return fn !== undefined && unit.index.childrenOf.has(id) ? ownAndCallbackCalls(fn, unit) : unit.callsIn(id);
}

const ownAndCallbackCalls = defineLocalQuery(({ id }: FunctionFacts, unit: FileUnit): readonly CallEvent[] => {
  const passed = callbacksPassedBy(unit, id);
  const found: FunctionId[] = [id];
  for (const at of found)
    found.push(...(unit.index.childrenOf.get(at) ?? []).filter((child) => passed.has(child) || callsInPlace(unit, child).length > 0));
  return found.flatMap((at) => unit.callsIn(at));
});

/** The callbacks of the calls that a function leads to. A helper that it only declares or returns passes none. */
function callbacksPassedBy(unit: FileUnit, id: FunctionId): ReadonlySet<FunctionId> {
  const nested = new Set(functionsWithin(unit, id));
  const running = new Set([id]);
  const passed = new Set<FunctionId>();
  for (const at of running) {
    for (const call of unit.callsIn(at)) {
      const callee = unit.callee(call);
      if (callee?.kind === 'function' && nested.has(callee.function)) running.add(callee.function);
      for (const callback of functionArguments(unit, call)) {
        passed.add(callback);
        if (nested.has(callback)) running.add(callback);
      }
    }
  }
  return passed;
}

/** Every call made in the function or in functions nested in it. */
export function callsWithin(unit: FileUnit, id: FunctionId | undefined): readonly CallEvent[] {
  const fn = unit.function(id);
  return fn !== undefined && unit.index.childrenOf.has(fn.id) ? ownAndNestedCalls(fn, unit) : unit.callsIn(id);
}

const ownAndNestedCalls = defineLocalQuery(({ id }: FunctionFacts, unit: FileUnit): readonly CallEvent[] =>
  functionsWithin(unit, id).flatMap((at) => unit.callsIn(at)),
);

/**
 * The calls whose callbacks contain `call`, innermost first, up to the function `root`: `ids.map(…)` for `send` in
 * `ids.map((id) => send(id))`. It stops at a function that passes itself: `function walk(node) { node.children.forEach(walk); }`.
 */
export function enclosingCallbackCalls(unit: FileUnit, call: CallEvent, root: FunctionId): readonly CallEvent[] {
  const found: CallEvent[] = [];
  const seen = new Set<FunctionId>([root]);
  for (let at: CallEvent | undefined = call; at !== undefined && !seen.has(at.function);) {
    seen.add(at.function);
    at = unit.passedTo(at.function)?.call;
    if (at !== undefined) found.push(at);
  }
  return found;
}

/** The calls of a block and its nested blocks, without those of nested functions. */
export function callsInBlock(block: Block): readonly CallEvent[] {
  return nodesIn(block).filter((node) => node.kind === 'call');
}

/** The id of `unit.argument(call, position)`. */
export function argumentId(call: CallEvent | undefined, position: number): ValueId | undefined {
  return call?.arguments.at(position)?.value;
}

/** The argument expressions of a call, in order. A spread counts as one argument. */
export function argumentIds(call: CallEvent): readonly ValueId[] {
  return call.arguments.map(({ value }) => value);
}

/** The functions of this file that the call receives directly as arguments: `run(() => …)`. */
export function functionArguments({ facts }: FileUnit, call: CallEvent): readonly FunctionId[] {
  return call.arguments.map(({ value }) => facts.values[value]).flatMap((value) => (value?.kind === 'function' ? [value.function] : []));
}

/** Whether a function of this file is passed directly as an argument: `get(key, () => …)`. */
export function hasCallback({ unit, call }: CallRef): boolean {
  return call.arguments.some(({ value }) => unit.value(value)?.kind === 'function');
}

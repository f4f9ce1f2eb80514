/**
 * Everything that may be computed from a value or may contain it, in any file: through calls, callbacks, promises, collections,
 * fields and exports. The members of an object literal are not told apart.
 */
import type { CallEvent, FunctionFacts, ValueId } from '../../extract/file-facts.ts';
import { allUnits, callersOf, factsOf, type FunctionRef } from '../callgraph/callers.ts';
import { parameterIds } from '../ir/functions.ts';
import { sameValue, variableReadBy } from '../ir/same-value.ts';
import type { FileUnit } from '../ir/unit.ts';
import { usesIn, type Use } from '../ir/uses.ts';
import { defineQuery } from '../query/query.ts';
import type { CallRef, Ref } from '../values/abstract.ts';
import { argument } from '../values/arguments.ts';
import { callees } from '../values/callee.ts';
import type { Program } from '../values/program.ts';
import { search } from './search.ts';

export interface Spread {
  readonly values: readonly Ref[];
  readonly has: (unit: FileUnit, id: ValueId | undefined) => boolean;
  readonly truncated: boolean;
}

/** The flow does not continue through such a use. */
export type UseBarrier = (use: Use, at: Ref) => boolean;

interface Step extends Ref {
  /** The call that passed the value in. Its function returns to that call alone. */
  readonly entered?: (CallRef & { readonly fn: FunctionFacts | undefined; readonly outer: Step['entered'] }) | undefined;
}

const PASSES_CONTENT = new Set(['then', 'map', 'flatMap', 'forEach', 'filter', 'find', 'some', 'every', 'reduce']);
const KEEPS_CALLBACK_RESULT = new Set(['then', 'map', 'flatMap', 'reduce']);
const STORES_ARGUMENT = new Set(['push', 'unshift', 'add', 'set']);
const COUNTS = new Set<string | ValueId>(['length', 'size']);

/** The starts, and every value that they flow into. */
export function spreadFrom(program: Program, starts: readonly Ref[], barrier?: UseBarrier): Spread {
  const { visited, truncated } = search<Step>(starts, {
    order: 'breadth-first',
    maxNodes: 'discovery.values',
    key: ({ unit, id, entered }) => [unit.path, id, entered?.unit.path, entered?.call.id].join(),
    next: (at) => [
      ...usesAt(at).flatMap((use) => (barrier?.(use, at) === true ? [] : throughUse(program, at, use))),
      ...throughFields(at),
      ...throughExports(program, at),
    ],
  });
  const keys = new Set(visited.map(({ unit, id }) => [unit.path, id].join()));
  return { values: visited, has: (unit, id) => keys.has([unit.path, id].join()), truncated };
}

/** The direct uses of a value. */
export function usesAt({ unit, id }: Ref): readonly Use[] {
  return usesIn(unit).get(id) ?? [];
}

/** The parameters of the function at an argument position. */
export function listenerParameters(program: Program, ref: CallRef, position: number): readonly Ref[] {
  const listener = argument(program, ref, position);
  return listener?.is === 'function' ? parametersOf(listener) : [];
}

function parametersOf({ unit, function: fn }: FunctionRef): readonly Ref[] {
  return parameterIds(unit, fn).map((id) => ({ unit, id }));
}

function resultOf({ unit, call }: CallRef): Ref {
  return { unit, id: call.result };
}

function throughUse(program: Program, at: Step, use: Use): readonly Step[] {
  const { unit, entered } = at;
  if (use.as === 'test' || use.as === 'operand' || (use.as === 'object' && COUNTS.has(use.property))) return [];
  if ('by' in use) return [{ ...at, id: use.by }];
  if (use.as === 'return') return throughReturn(program, at, { unit, function: use.function });
  if (use.as === 'argument') return throughArgument(program, at, use.call, use.index);
  const ref = { unit, call: use.call };
  const received = PASSES_CONTENT.has(unit.callName(use.call)) ? listenerParameters(program, ref, 0) : [];
  return [resultOf(ref), ...received].map((next) => ({ ...next, entered }));
}

function throughReturn(program: Program, at: Step, fn: FunctionRef): readonly Step[] {
  const { unit, entered } = at;
  if (entered !== undefined && entered.fn === factsOf(fn)) return [{ ...resultOf(entered), entered: entered.outer }];
  const taker = unit.passedTo(fn.function)?.call;
  if (taker !== undefined && KEEPS_CALLBACK_RESULT.has(unit.callName(taker))) return [{ ...at, id: taker.result }];
  return callersOf(program, fn).map(resultOf);
}

function throughArgument(program: Program, at: Step, call: CallEvent, index: number): readonly Step[] {
  const { unit } = at;
  const enter = (fn: FunctionRef): readonly Step[] =>
    parametersOf(fn)
      .slice(index, index + 1)
      .map((parameter) => ({ ...parameter, entered: { unit, call, fn: factsOf(fn), outer: at.entered } }));
  const called = unit.callee(call);
  if (called?.kind === 'parameter') return throughCallback(program, { unit, function: called.function }, called.index, index);
  return callees(program, { unit, call }).flatMap((callee): readonly Step[] => {
    if (callee.is === 'function') return enter(callee.fn);
    if (callee.is === 'class') {
      const { unit: home, class: id } = callee.value;
      return enter({ unit: home, function: home.facts.classes[id]?.constructor_ ?? -1 });
    }
    const collection = STORES_ARGUMENT.has(unit.callName(call)) ? unit.receiverId(call) : undefined;
    if (collection !== undefined) return readsOfCollection(unit, collection);
    const isRemote = callee.is === 'operation' && callee.operation.is !== 'value';
    return isRemote ? [] : [{ ...at, id: call.result }];
  });
}

/** `resolve(value)` and `done(null, value)`, where the callee is parameter number `position` of `owner`. */
function throughCallback(program: Program, owner: FunctionRef, position: number, index: number): readonly Ref[] {
  const { unit } = owner;
  const taker = unit.passedTo(owner.function)?.call;
  if (taker !== undefined && unit.callName(taker) === 'Promise') return position === 0 ? [{ unit, id: taker.result }] : [];
  return callersOf(program, owner).flatMap((caller) => listenerParameters(program, caller, position)[index] ?? []);
}

/** `this.peer = value` reaches the reads of that field, and `peers[name] = value` those of the whole collection. */
function throughFields({ unit, id }: Ref): readonly Ref[] {
  return [...unit.index.memberWrites].flatMap(([object, writes]) =>
    writes
      .filter(({ event }) => event.value === id)
      .flatMap(({ property }) => (typeof property === 'string' ? readsOfField(unit, object, property) : readsOfCollection(unit, object))),
  );
}

export function readsOfField(unit: FileUnit, object: ValueId, property: string): readonly Ref[] {
  return unit.facts.values.flatMap((value, id) =>
    value.kind === 'member' && value.property === property && isSameObject(unit, value.object, object) ? { unit, id } : [],
  );
}

export function readsOfCollection(unit: FileUnit, collection: ValueId): readonly Ref[] {
  const value = unit.value(collection);
  if (value?.kind === 'member' && typeof value.property !== 'string') return readsOfCollection(unit, value.object);
  return unit.facts.values.flatMap((_, id) => (isSameObject(unit, id, collection) ? { unit, id } : []));
}

function isSameObject(unit: FileUnit, a: ValueId, b: ValueId): boolean {
  const [one, other] = [unit.value(a), unit.value(b)];
  if (one?.kind === 'this' && other?.kind === 'this') return one.class === other.class;
  const variable = variableReadBy(unit, a);
  return sameValue(unit, a, b) || (variable !== undefined && variable === variableReadBy(unit, b));
}

function throughExports(program: Program, { unit, id }: Ref): readonly Ref[] {
  const names = unit.facts.exports.flatMap((one) => (one.kind === 'value' && one.value === id ? one.name : []));
  return names.flatMap((name) => importsOf(program, unit).filter((one) => one.name === name));
}

/** The values by which other files read a named export of this one. */
const importsOf = defineQuery((program: Program, exporter: FileUnit): readonly (Ref & { readonly name: string })[] =>
  allUnits(program).flatMap((unit) => {
    const leadsHere = ({ specifier }: { readonly specifier: string }): boolean => {
      const target = program.binder.resolve(unit.path, specifier);
      return target.kind === 'file' && target.path === exporter.path;
    };
    if (!unit.facts.imports.some(leadsHere)) return [];
    return unit.facts.values.flatMap((value, id) => {
      if (!('specifier' in value) || !leadsHere(value)) return [];
      if (value.kind === 'import' && value.name !== '*') return { unit, id, name: value.name };
      return usesAt({ unit, id }).flatMap((use) => (use.as === 'object' ? { unit, id: use.by, name: String(use.property) } : []));
    });
  }),
);

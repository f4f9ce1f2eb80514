/** Whether awaiting a value pauses, and for how long. The search follows promises and project functions down to a timer. */
import { flowsFromRef } from '../../link/dataflow/index.ts';
import { contains, functionBody, nodesIn, type Value, type ValueId } from '../../link/ir/index.ts';
import { defineFunctionQuery, defineQuery, exceeds, limits } from '../../link/query/index.ts';
import { argumentAt, callees, type Callee, type CallRef, type FunctionValue, type Program, type Ref } from '../../link/values/index.ts';
import { arrayCallbackOf, reachOfFunction } from '../calls/index.ts';
import { awaitedIn, chainedPromise, isWithResolvers, promiseSource } from './promises.ts';
import { executorWaits, libraryWaits, presumedWaits, type Wait } from './timers.ts';

interface Search {
  /** The number of steps from the awaited value. */
  readonly depth: number;
  readonly stopsAtFirst: boolean;
  /** The callbacks that the search is inside. They get no frame of their own, so nothing else ends their recursion. */
  readonly callbacks: readonly Value[];
}

const FIND_ALL: Search = { depth: 0, stopsAtFirst: false, callbacks: [] };
const FIND_FIRST: Search = { depth: 0, stopsAtFirst: true, callbacks: [] };
const deeper = (search: Search): Search => ({ ...search, depth: search.depth + 1 });

/** The waits behind an awaited value, one for each call path. Use {@link hasWait} unless their durations matter. */
export function waitsOf(program: Program, ref: Ref): readonly Wait[] {
  return waitsOfValue(program, ref, FIND_ALL);
}

/** Whether awaiting the value may pause on a timer. The search has a depth limit. */
export const hasWait = defineQuery((program: Program, ref: Ref): boolean => waitsOfValue(program, ref, FIND_FIRST).length > 0, {
  key: (_program, { unit, frame }) => frame ?? unit,
  variant: (_program, { id }) => id,
  initial: false,
});

/** Like {@link hasWait}, but follows project functions to any depth. */
export const reachesWait = defineQuery(
  (program: Program, start: Ref): boolean => {
    return flowsFromRef(start, {
      edges: ['awaited', 'choice'],
      follow: (value, { unit }) => {
        const call = value.kind === 'result' ? unit.call(value.call) : undefined;
        const targets = call && callees(program, { unit, call }).filter((callee) => callee.is === 'function');
        return targets?.flatMap(({ fn }) => awaitedIn(program, fn).map((id) => ({ unit: fn.unit, id })));
      },
      matches: (_value, ref) => hasWait(program, ref),
    }).found;
  },
  { key: (_program, { unit }) => unit, variant: (_program, { id }) => id },
);

/** Whether the call passes `wrapper` a callback that only pauses: `timed('pause', () => sleep(ms))`. */
export function wrapsWait(program: Program, wrapper: FunctionValue, call: CallRef): boolean {
  return wrappedWaits(program, wrapper, call, FIND_FIRST).length > 0;
}

/** A `flatMap` that ends early if the search needs only one wait. */
function collect<T>(search: Search, items: readonly T[], waitsAt: (item: T, index: number) => readonly Wait[]): readonly Wait[] {
  if (!search.stopsAtFirst) return items.flatMap(waitsAt);
  for (const [index, item] of items.entries()) {
    const waits = waitsAt(item, index);
    if (waits.length > 0) return waits;
  }
  return [];
}

function waitsOfValue(program: Program, ref: Ref, search: Search): readonly Wait[] {
  const value = ref.unit.value(ref.id);
  if (value === undefined || exceeds(search.depth, 'retryPaths.waitDepth')) return [];
  if (value.kind === 'awaited') return waitsOfValue(program, { ...ref, id: value.value }, deeper(search));
  if (value.kind === 'choice') return collect(search, value.options, (id) => waitsOfValue(program, { ...ref, id }, deeper(search)));
  const call = promiseSource(ref.unit, ref.id);
  return call === undefined ? [] : waitsOfCall(program, { ...ref, call }, deeper(search));
}

/** Like {@link waitsOf}, for the result of a call. */
export function waitsOfCall(program: Program, ref: CallRef, search = FIND_ALL): readonly Wait[] {
  if (isWithResolvers(ref)) return executorWaits(program, ref);
  const promise = chainedPromise(ref);
  if (promise !== undefined) return [...waitsOfValue(program, { ...ref, id: promise }, search), ...callbackWaits(program, ref, search)];
  const resolved = collect(search, callees(program, ref), (callee) => waitsOfCallee(program, ref, callee, search));
  if (resolved.length > 0) return resolved;
  const presumed = presumedWaits(program, ref);
  return presumed.length > 0 ? presumed : argumentWaits(program, ref, search);
}

/** `promise.then(() => sleep(ms))` */
function callbackWaits(program: Program, ref: CallRef, search: Search): readonly Wait[] {
  return collect(search, ref.call.arguments, ({ value }) => {
    const callback = program.evaluate({ ...ref, id: value });
    return callback.is === 'function' && callback.unit === ref.unit ? waitsOfFunction(program, callback, ref, search) : [];
  });
}

/** `abortable(signal, sleep(ms))`: a function that receives a promise is assumed to await it. */
function argumentWaits(program: Program, ref: CallRef, search: Search): readonly Wait[] {
  if (ref.call.construct) return [];
  const callResults = ref.call.arguments.filter(({ value }) => ref.unit.value(value)?.kind === 'result');
  return collect(search, callResults, ({ value }) => waitsOfValue(program, { ...ref, id: value }, deeper(search)));
}

function waitsOfCallee(program: Program, ref: CallRef, callee: Callee, search: Search): readonly Wait[] {
  // `new Bluebird((resolve) => …)` takes the same executor as `new Promise`.
  if (ref.call.construct && (callee.is === 'external' || callee.is === 'unknown')) return executorWaits(program, ref);
  switch (callee.is) {
    case 'operation':
      return callee.operation.is === 'delay' ? libraryWaits(program, ref, callee.operation) : [];
    case 'function':
      return [...waitsOfFunction(program, callee.fn, ref, search), ...wrappedWaits(program, callee.fn, ref, search)];
    case 'builtin':
      if (callee.name === 'Promise') return executorWaits(program, ref);
      return /^Promise\.(race|all|any|allSettled)$/.test(callee.name) ? combinatorWaits(program, ref, search) : [];
    default:
      return [];
  }
}

/** `Promise.race([sleep(ms), aborted])`, `Promise.all(failed.map(() => sleep(ms)))` */
function combinatorWaits(program: Program, ref: CallRef, search: Search): readonly Wait[] {
  const id = argumentAt(ref, 0)?.id;
  const call = ref.unit.callOf(id);
  const mapped = call && arrayCallbackOf(ref.unit, call);
  if (mapped?.results === 'listed' && call) return onlyWaitsOf(program, { ...ref, call }, mapped.index, search);
  const promises = ref.unit.value(id);
  if (promises?.kind !== 'array') return [];
  return collect(search, promises.elements, ({ value }) => waitsOfValue(program, { ...ref, id: value }, deeper(search)));
}

/** The waits inside a project function, with its parameters bound to the arguments of `call`. */
function waitsOfFunction(program: Program, fn: FunctionValue, call: CallRef, search: Search): readonly Wait[] {
  if (search.depth > limits.retryPaths.waitHelperDepth) {
    // A sleep helper still waits, for an unknown time. A remote call that pauses somewhere is not a delay.
    return reachOfFunction(program, fn).locality === 'local' && mayWait(program, fn)
      ? [{ duration: undefined, unit: 'ms', truncated: true }]
      : [];
  }
  const frame = mayWait(program, fn) ? program.frame(fn, call) : undefined;
  if (frame === undefined) return [];
  return collect(search, awaitedIn(program, fn), (id) => {
    const waits = waitsOfValue(program, { unit: fn.unit, id, frame }, deeper(search));
    // A pause in the callee's catch clause runs only if the callee fails, and one in its loop runs many times.
    // Either way, the caller's delay is unknown.
    return waits.length > 0 && isInCatchOrLoop(fn, id) ? waits.map((wait) => ({ ...wait, duration: undefined })) : waits;
  });
}

/** Whether the function may pause on a timer. The arguments are ignored, so that the result can be memoised per function. */
const mayWait = defineFunctionQuery(
  (program: Program, fn: FunctionValue): boolean => {
    return awaitedIn(program, fn).some((id) => waitsOfValue(program, { unit: fn.unit, id, frame: fn.frame }, FIND_FIRST).length > 0);
  },
  { initial: false },
);

function isInCatchOrLoop(fn: FunctionValue, id: ValueId): boolean {
  const span = fn.unit.value(id)?.span;
  return (
    span !== undefined &&
    nodesIn(functionBody(fn.unit, fn.function)).some((node) =>
      node.kind === 'loop' ? contains(node.span, span) : node.kind === 'try' && node.catch !== undefined && contains(node.catch.span, span),
    )
  );
}

/** The waits of the inline callbacks that `wrapper` awaits. */
function wrappedWaits(program: Program, wrapper: FunctionValue, ref: CallRef, search: Search): readonly Wait[] {
  return collect(search, ref.call.arguments, ({ value }, position) =>
    ref.unit.value(value)?.kind === 'function' && awaitedCallbackPositions(program, wrapper).includes(position)
      ? onlyWaitsOf(program, ref, position, search)
      : [],
  );
}

/** The waits of the inline callback at this position. A callback that also awaits something else is not a pause. */
function onlyWaitsOf(program: Program, ref: CallRef, position: number, search: Search): readonly Wait[] {
  const given = ref.unit.value(ref.call.arguments[position]?.value);
  if (given?.kind !== 'function' || search.callbacks.includes(given)) return [];
  const inside = deeper({ ...search, callbacks: [...search.callbacks, given] });
  const awaited = awaitedIn(program, { is: 'function', unit: ref.unit, function: given.function, frame: ref.frame });
  const waitsPerAwait = awaited.map((id) => waitsOfValue(program, { ...ref, id }, inside));
  return waitsPerAwait.every((waits) => waits.length > 0) ? waitsPerAwait.flat() : [];
}

/** The positions of the parameters that the function calls and waits for: 1 for `(label, run) => run()`. */
const awaitedCallbackPositions = defineFunctionQuery(
  (program: Program, fn: FunctionValue): readonly number[] => {
    return awaitedIn(program, fn).flatMap((id) => {
      const callee = fn.unit.callee(fn.unit.callOf(id));
      return callee?.kind === 'parameter' && callee.function === fn.function ? [callee.index] : [];
    });
  },
  { initial: [] },
);

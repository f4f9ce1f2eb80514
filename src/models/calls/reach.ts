/** Lists the remote calls that a function reaches through resolved calls, including deferred callbacks. Call paths are not recorded. */
import { defineSummary, factsOf, type FunctionRef } from '../../link/callgraph/index.ts';
import { argumentId, callsIncludingCallbacks, callsWithin, chainOf, type CallEvent } from '../../link/ir/index.ts';
import { limits } from '../../link/query/index.ts';
import { argument, previousCallInChain } from '../../link/values/index.ts';
import type { Abstract, Callee, CallRef, FunctionValue, Program } from '../../link/values/index.ts';
import { arrayCallbackOf } from './array-callbacks.ts';
import { listensOnPort, opensLocalSocket } from './local-socket.ts';
import { accessesLocalFile, continuesChain, localityOfCallee, type Locality } from './locality.ts';
import { argumentsRun, runsCallbacks } from './passed-functions.ts';
import { waitsForElements } from './unresolved-waits.ts';

/** A remote call and the library operation that it resolves to. */
export interface ReachedCall {
  readonly ref: CallRef;
  readonly callee: Extract<Callee, { is: 'operation' }>;
}

/** The remote calls behind a function or call, and whether that list is complete. */
export interface Reach {
  /** In source order, up to `limits.summaries.reachedCalls`. */
  readonly calls: readonly ReachedCall[];
  /** False when a callee is unresolved, or the limit dropped calls. */
  readonly complete: boolean;
  /** Whether it may cross the network. This also covers locks, transactions, nested functions and the promises that a call waits for. */
  readonly locality: Locality;
}

const NOTHING: Reach = { calls: [], complete: true, locality: 'local' };
const UNRESOLVED: Reach = { calls: [], complete: false, locality: 'unknown' };

const summary = defineSummary<Reach>({
  edges: { calls: callsWithin, closures: true, constructors: true, barrier: accessesLocalFile },
  empty: NOTHING,
  join,
  ofCallee: (program, ref, callee, body) => {
    const locality = localityOfCallee(program, ref, callee, body.locality);
    if (callee.is === 'operation' && callee.operation.is === 'remote-call') return { calls: [{ ref, callee }], complete: true, locality };
    const isUnresolved = callee.is === 'parameter' || callee.is === 'external' || callee.is === 'unknown';
    return { ...(isUnresolved ? UNRESOLVED : body), locality };
  },
  ofCall: (program, ref, parts, called) => {
    const previous = called.some((callee) => continuesChain(ref.call, callee)) ? previousCallInChain(ref.unit, ref.call) : undefined;
    // The previous call is resolved once for all callees. Otherwise the cost would multiply with every link of the chain.
    const own =
      previous === undefined
        ? parts
        : [reachOfCall(program, { ...ref, call: previous }), ...parts.filter(({ locality }) => locality === 'remote')];
    return { ...join(parts), locality: furthest([...own, ...reachOfArguments(program, ref, called)]) };
  },
  ofFunction: (program, fn, parts, calls) => {
    const facts = factsOf(fn);
    // An empty async function is a placeholder for an implementation elsewhere.
    if (facts?.body.length === 0) return facts.async ? { ...NOTHING, locality: 'unknown' } : NOTHING;
    const byCall = new Map(calls.map((call, index) => [call, parts[index]]));
    const reach = join(callsIncludingCallbacks(fn.unit, fn.function).flatMap((call) => byCall.get(call) ?? []));
    const locality = furthest(parts);
    return { ...reach, locality: locality === 'unknown' && (opensLocalSocket(program, fn) || listensOnPort(fn)) ? 'local' : locality };
  },
});

/** The reach of a callback given to a library, an array method or `new Promise`, or of the request in `firstValueFrom(request)`. */
function reachOfArguments(program: Program, ref: CallRef, called: readonly Callee[]): readonly Reach[] {
  const { unit, call } = ref;
  const [callee] = called;
  if (callee === undefined || callee.is === 'function' || call.arguments.length === 0) return [];
  const ofCallback = (callback: Abstract | undefined): Reach =>
    callback?.is === 'function' ? reachOfFunction(program, callback) : UNRESOLVED;
  if (callee.is === 'operation' && runsCallbacks(callee))
    return argumentsRun(program, ref, callee)
      .filter((one, index) => one.is === 'function' || (index === 0 && one.is !== 'object'))
      .map(ofCallback);
  const builtin = callee.is === 'builtin' ? callee.name : undefined;
  if (builtin === 'Promise' && call.construct) return [ofCallback(argument(program, ref, 0))];
  const iteration = arrayCallbackOf(unit, call);
  if (iteration !== undefined) {
    const reach = ofCallback(argument(program, ref, iteration.index));
    return reach.locality === 'remote' || (call.used === 'kept' && waitsForElements(program, ref)) ? [reach] : [];
  }
  const request = unit.callOf(argumentId(call, 0));
  if (request === undefined) return [];
  if (builtin === 'Promise.resolve') return [reachOfCall(program, { ...ref, call: request })];
  if (callee.is !== 'operation' || !continuesChain(call, callee)) return [];
  return chainOf(program, unit, request).map((link) => reachOfCall(program, { ...ref, call: link }));
}

function join(parts: readonly Reach[]): Reach {
  if (parts.length <= 1) return parts[0] ?? NOTHING;
  const all = distinct(parts.flatMap(({ calls }) => calls));
  const calls = all.slice(0, limits.summaries.reachedCalls);
  return { calls, complete: calls.length === all.length && parts.every(({ complete }) => complete), locality: furthest(parts) };
}

function furthest(parts: readonly Reach[]): Locality {
  return (['remote', 'unknown'] as const).find((wanted) => parts.some(({ locality }) => locality === wanted)) ?? 'local';
}

/** The remote calls that a function leads to. */
export function reachOfFunction(program: Program, fn: FunctionRef & Partial<FunctionValue>): Reach {
  return factsOf(fn) === undefined ? UNRESOLVED : summary.ofFunction(program, { ...fn, is: 'function' });
}

/** The remote calls that a call leads to, itself included. */
export function reachOfCall(program: Program, ref: CallRef): Reach {
  return summary.ofCall(program, ref);
}

/** The calls without the duplicates that recursion produces, up to the limit. */
export function firstDistinctCalls(calls: readonly ReachedCall[]): readonly ReachedCall[] {
  return distinct(calls).slice(0, limits.summaries.reachedCalls);
}

function distinct(calls: readonly ReachedCall[]): readonly ReachedCall[] {
  const found = new Map<CallEvent, ReachedCall[]>();
  return calls.filter((one) => isNew(found, one));
}

function isNew(found: Map<CallEvent, ReachedCall[]>, one: ReachedCall): boolean {
  const known = found.get(one.ref.call);
  if (known === undefined) found.set(one.ref.call, [one]);
  else if (known.some(({ callee }) => callee.operation === one.callee.operation)) return false;
  else known.push(one);
  return true;
}

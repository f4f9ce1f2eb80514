/** The remote calls made while a function runs, with their paths, over direct and indirect edges. */
import type { Category } from '../../catalog/schema.ts';
import { defineSummary, withoutContext, type Summary } from '../../link/callgraph/index.ts';
import type { CallEvent, FileUnit, FunctionId } from '../../link/ir/index.ts';
import { limits, noteLimit } from '../../link/query/index.ts';
import { sqlLocks } from '../../link/sql/index.ts';
import { sqlOf, type Callee, type CallRef, type FunctionValue, type Program } from '../../link/values/index.ts';
import { calleesOfCallOrApply, callsRunNow, functionsRunBy, isLeftRunning, isWaitedFor, passedOperations } from '../calls/index.ts';
import { areMostLocal, isPathOfReceiver } from './implementations.ts';
import { hooksRunBy } from './model-hooks.ts';
import { calleesByCallers } from './parameter-callees.ts';
import { sentByMailAdapter, sentByUnresolvedClient } from './unresolved-clients.ts';

/** A remote call and the call path that leads to it. */
export interface Outgoing {
  /** The remote call itself. */
  readonly ref: CallRef;
  readonly callee: Extract<Callee, { is: 'operation' }>;
  /** The calls that lead to it, the outermost first; empty where the call itself is remote. */
  readonly hops: readonly CallRef[];
  /** False where a call on the path is not awaited. */
  readonly waited: boolean;
}

/**
 * Which remote calls to collect. 'peers': calls to other services, brokers and queues, but not to the program's own stores.
 * 'coordination': calls that may take a lock, and calls to coordination services.
 */
export type OutgoingFilter = 'any' | 'peers' | 'coordination';

interface Reached {
  readonly calls: readonly Outgoing[];
  /** The path length of the nearest call that a limit dropped; `Infinity` if none was dropped. */
  readonly droppedAt: number;
}

const none: Reached = { calls: [], droppedAt: Infinity };

const summaries = { any: summaryOf('any'), peers: summaryOf('peers'), coordination: summaryOf('coordination') };

function summaryOf(wanted: OutgoingFilter): Summary<Reached> {
  // This summary stores no paths, so a long path or an unfinished cycle is not mistaken for the absence of remote calls.
  const reachesAny = defineSummary<boolean>({
    edges: { calls: callsRunNow },
    empty: false,
    join: (parts) => parts.includes(true),
    isFinal: (found) => found,
    ofCallee: (program, ref, callee, body) => (callee.is === 'operation' ? isWanted(program, ref, callee, wanted) : body),
  });

  return defineSummary<Reached>({
    edges: { calls: callsRunNow, callees: calleesByCallers, closures: true, constructors: true },
    empty: none,
    join: nearest,
    ofCallee: (program, ref, callee, body) => outgoingOfCallee(program, ref, callee, body, wanted),
    ofCall: (program, ref, parts, called) => {
      const local = parts.filter(isLocal).length;
      if (local === parts.length) return wanted === 'peers' ? outgoingOfUnresolved(program, ref, called) : none;
      return local > 0 && areMostLocal(called, (fn) => reachesAny.ofFunction(program, fn)) ? none : nearest(parts);
    },
    ofFunction: (_program, { unit, function: id }, parts, calls) => {
      return nearest(calls.map((call, index) => asSeenFrom(id, { unit, call }, parts[index] ?? none)));
    },
  });
}

/** The remote calls that a function leads to, ordered by the length of their path and then by source position. */
export function outgoingOf(program: Program, unit: FileUnit, id: FunctionId, wanted: OutgoingFilter): readonly Outgoing[] {
  return outgoingOfFunction(program, { is: 'function', unit, function: id }, wanted);
}

/** Like `outgoingOf`, but also resolves captured variables, such as `http` in the closures of `createRates({ http })`. */
export function outgoingOfFunction(program: Program, fn: FunctionValue, wanted: OutgoingFilter): readonly Outgoing[] {
  return callsOf(summaries[wanted].ofFunction(program, fn));
}

/** The remote calls behind a call in `root` or in one of its callbacks. `waited` says whether `root` waits for them. */
export function outgoingWithin(program: Program, ref: CallRef, root: FunctionId, wanted: OutgoingFilter): readonly Outgoing[] {
  return callsOf(asSeenFrom(root, ref, summaries[wanted].ofCall(program, ref)));
}

/** The remote calls that a call leads to, itself included. Calls that were dropped beyond `maxHops` do not count as truncation. */
export function outgoingOfCall(program: Program, ref: CallRef, wanted: OutgoingFilter, maxHops?: number): readonly Outgoing[] {
  return callsOf(summaries[wanted].ofCall(program, ref), maxHops);
}

/** Whether the function leads to a matching remote call. Truncation counts only if none is found. */
export function hasOutgoing(program: Program, unit: FileUnit, id: FunctionId, matches: (one: Outgoing) => boolean = () => true): boolean {
  const reached = summaries.any.ofFunction(program, { is: 'function', unit, function: id });
  if (reached.calls.some(matches)) return true;
  noteDropped(reached);
  return false;
}

function noteDropped({ droppedAt }: Reached, maxHops = Infinity): void {
  if (droppedAt < Infinity && droppedAt <= maxHops) {
    noteLimit(droppedAt > limits.summaries.pathLength ? 'summaries.pathLength' : 'summaries.outgoingCalls');
  }
}

function callsOf(reached: Reached, maxHops?: number): readonly Outgoing[] {
  noteDropped(reached, maxHops);
  return maxHops === undefined ? reached.calls : reached.calls.filter(({ hops }) => hops.length <= maxHops);
}

/** Whether a limit may have kept remote calls out of `outgoingOfCall`, so that their absence proves nothing. */
export function isOutgoingTruncated(program: Program, ref: CallRef, wanted: OutgoingFilter): boolean {
  return summaries[wanted].ofCall(program, ref).droppedAt < Infinity;
}

/** A callback may await a call while the function around it does not await the callback. */
function asSeenFrom(root: FunctionId, ref: CallRef, reached: Reached): Reached {
  if (reached.calls.length === 0 || !isLeftRunning(ref, root)) return reached;
  return { ...reached, calls: reached.calls.map((one) => ({ ...one, waited: false })) };
}

/** Unresolved code is judged by the arguments that it was created with. */
function outgoingOfUnresolved(program: Program, ref: CallRef, called: readonly Callee[]): Reached {
  if (calleesOfCallOrApply(program, ref) !== undefined) return none;
  const sent =
    sentByMailAdapter(ref, called) ?? sentByUnresolvedClient(program, ref, (fn) => outgoingOfFunction(program, fn, 'peers')[0]?.callee);
  return sent === undefined ? none : direct(ref, sent);
}

function outgoingOfCallee(program: Program, ref: CallRef, callee: Callee, body: Reached, wanted: OutgoingFilter): Reached {
  switch (callee.is) {
    case 'operation':
      if (isWanted(program, ref, callee, wanted)) return direct(ref, callee);
      return behind(ref, [
        ...outgoingOfArguments(program, ref, callee, wanted),
        ...ofFunctions(program, hooksRunBy(program, ref, callee).map(withoutContext), wanted),
      ]);
    case 'function':
      return behind(ref, [
        { ...body, calls: body.calls.filter((one) => isPathOfReceiver(program, callee.fn, [...one.hops, one.ref])) },
        ...outgoingOfArguments(program, ref, callee, wanted),
      ]);
    case 'class':
      return behind(ref, [body]);
    default:
      return behind(ref, ofFunctions(program, functionsRunBy(program, ref, callee), wanted));
  }
}

function outgoingOfArguments(program: Program, ref: CallRef, callee: Callee, wanted: OutgoingFilter): readonly Reached[] {
  const operations = passedOperations(program, ref, callee).filter((one) => isWanted(program, one.ref, one.callee, wanted));
  return [...operations.map((one) => direct(one.ref, one.callee)), ...ofFunctions(program, functionsRunBy(program, ref, callee), wanted)];
}

function ofFunctions(program: Program, functions: readonly FunctionValue[], wanted: OutgoingFilter): readonly Reached[] {
  return functions.map((fn) => summaries[wanted].ofFunction(program, fn));
}

function direct(ref: CallRef, callee: Outgoing['callee']): Reached {
  return { calls: [{ ref, callee, hops: [], waited: isWaitedFor(ref) }], droppedAt: Infinity };
}

function isLocal({ calls, droppedAt }: Reached): boolean {
  return calls.length === 0 && droppedAt === Infinity;
}

/** Puts the call at the start of every path. */
function behind(ref: CallRef, parts: readonly Reached[]): Reached {
  if (parts.every(isLocal)) return none;
  const hop: CallRef = { unit: ref.unit, call: ref.call };
  const waits = isWaitedFor(ref);
  const all = parts.flatMap(({ calls }) => calls);
  const dropped = nearestDropped(parts);
  const kept = all.filter(({ hops }) => hops.length < limits.summaries.pathLength);
  return {
    calls: kept.map((one) => ({ ...one, hops: [hop, ...one.hops], waited: one.waited && waits })),
    // The cap lets a cycle converge.
    droppedAt: kept.length < all.length || dropped < Infinity ? Math.min(dropped, limits.summaries.pathLength) + 1 : Infinity,
  };
}

const own = new Set<Category>(['database', 'cache', 'lock', 'logging', 'runtime', 'clock', 'delay']);

export const isOwnStore = (category: Category): boolean => own.has(category);

function isWanted(
  program: Program,
  ref: CallRef,
  { operation, library }: Extract<Callee, { is: 'operation' }>,
  wanted: OutgoingFilter,
): boolean {
  if (wanted === 'coordination')
    return (
      operation.is === 'lock' ||
      operation.is === 'lock-section' ||
      (operation.is === 'remote-call' &&
        (operation.lock !== undefined || library.category === 'coordination' || locksInSql(program, ref, library.category)))
    );
  return operation.is === 'remote-call' && (wanted === 'any' || !own.has(library.category));
}

/** `SELECT pg_advisory_lock($1)`. */
function locksInSql(program: Program, ref: CallRef, category: Category): boolean {
  const text = category === 'database' ? sqlOf(program, ref) : undefined;
  return text !== undefined && sqlLocks.some(({ pattern, facts }) => facts.scope === 'session' && pattern.test(text));
}

/** Each remote call once, by its shortest path. */
function nearest(parts: readonly Reached[]): Reached {
  if (parts.every(isLocal)) return none;
  const seen = new Set<CallEvent>();
  const distinct = parts
    .flatMap(({ calls }) => calls)
    .sort((a, b) => Number(b.waited) - Number(a.waited) || a.hops.length - b.hops.length)
    .filter(({ ref: { call } }) => !seen.has(call) && seen.add(call));
  const calls = distinct.slice(0, limits.summaries.outgoingCalls);
  const droppedAt = distinct.slice(calls.length).reduce((least, { hops }) => Math.min(least, hops.length), nearestDropped(parts));
  return { calls, droppedAt };
}

function nearestDropped(parts: readonly Reached[]): number {
  return parts.reduce((least, { droppedAt }) => Math.min(least, droppedAt), Infinity);
}

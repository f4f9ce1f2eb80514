/** The state that is carried through a critical section while `visit.ts` collects its side effects. */
import type { CallEvent, FileUnit } from '../../../link/ir/index.ts';
import type { NamedCall, SectionEffect } from '../../../link/program-facts.ts';
import type { CallRef, OperationCallee, Program } from '../../../link/values/index.ts';
import { sideEffectsOfCalls, sideEffectsOfFunction } from '../../../models/side-effects/index.ts';
import type { Claim, SideEffect, Stops, Store } from '../../../models/side-effects/index.ts';
import type { Acquisition, Primitive } from '../model/acquisition.ts';

/** The calls that lead from the lock holder to the current function, outermost first. */
export type CallPath = readonly CallRef[];

export interface Visit {
  readonly program: Program;
  readonly acquisition: Acquisition;
  readonly primitive: Primitive;
  /** Is given each library call of the section. */
  readonly onOperation: ((visit: Visit, ref: CallRef, callee: OperationCallee) => void) | undefined;

  /** The writes so far, by location. */
  readonly effects: Map<string, SectionEffect>;
  readonly reads: SideEffect[];
  /** Every write, also those that only issue a token. */
  readonly writes: SideEffect[];
  /** The inserts in MongoDB transactions, each with the earlier reads of its collection. */
  readonly insertsNeedingConflict: { readonly insert: SideEffect; readonly checks: readonly SideEffect[] }[];
  /** The first read, if it locks a row that the key of the lease determines. */
  rowLock?: SideEffect;
  /** The writes that acquire the lock, and the writes since. They may set a value that later writes test. */
  readonly holderWrites: SideEffect[];
  /** The patterns of the keys under which a script has stored the fencing token before any plain read. */
  readonly tokenKeys: string[];
  readonly unfencedWrites: SideEffect[];
  /** For the call that opened a connection, the length of `unfencedWrites` at its last `BEGIN`. */
  readonly writesBeforeBegin: Map<CallEvent, number>;
  /** False once a call could not be followed. */
  complete: boolean;
  /** The first call that was not followed and may do remote work. */
  unresolved?: NamedCall;
  /** The same for local work, such as a log. */
  unresolvedLocal?: NamedCall;
  /** Some call extends the lease. */
  renews: boolean;

  /** The fenced calls so far, which miss for a holder who has lost the lock. */
  readonly checkpoints: Claim[];
  /** The statements of those calls. */
  readonly checkpointEffects: SideEffect[];
  /** Inserts that a unique key may reject. */
  readonly possibleCheckpoints: Claim[];
  /** The calls of those statements that only store or test the holder's token. */
  readonly holderChecks: Set<CallEvent>;
  /** Whether such a miss keeps the current call from running. */
  stopsLateHolder: Stops;
  /** What has happened since the code last checked that it holds the lock, as `signal.throwIfAborted()` does. */
  sinceLockCheck?: { readonly storesRead: Store[]; awaitedUnresolved: boolean };
  /** The section may have received an abort signal. Otherwise only a signal in `holderFile` can be the lock's. */
  mayHaveSignal: boolean;
  holderFile?: FileUnit;

  readonly callPath: CallRef[];
  /** The functions that were entered, each with its checkpoints, whose paths start in that function. */
  readonly visited: Map<string, readonly Claim[]>;
  /** The section acquires another lock. The rest is judged under that lock, so this visit gets a smaller budget. */
  hasNestedLock: boolean;
  /** The calls that are named like taking a lock. */
  readonly lockCalls: CallRef[];
  callCount: number;
  /** The number of functions between the holder and the current call. */
  depth: number;
  /** The number of functions that were too deep to enter. */
  skippedFunctions: number;
  /** The number of HTTP requests whose effect is unknown. */
  unknownRequests: number;
  /** The number of calls in arms that a caller's arguments ruled out. */
  unselectedCalls: number;
}

export function newVisit(program: Program, acquisition: Acquisition, onOperation?: Visit['onOperation']): Visit {
  const { primitive } = acquisition;
  return {
    program,
    acquisition,
    primitive,
    onOperation,
    effects: new Map(),
    reads: [],
    writes: [],
    insertsNeedingConflict: [],
    tokenKeys: [],
    unfencedWrites: [],
    writesBeforeBegin: new Map(),
    holderWrites: writesOfAcquisition(program, acquisition),
    complete: true,
    renews: false,
    checkpoints: [],
    checkpointEffects: [],
    possibleCheckpoints: [],
    holderChecks: new Set(),
    stopsLateHolder: 'no',
    mayHaveSignal: primitive.facts.signal !== undefined,
    callPath: [],
    visited: new Map(),
    hasNestedLock: false,
    lockCalls: [],
    callCount: 0,
    depth: 0,
    skippedFunctions: 0,
    unknownRequests: 0,
    unselectedCalls: 0,
  };
}

function writesOfAcquisition(program: Program, { primitive, via }: Acquisition): SideEffect[] {
  const ofWrapper = via === undefined ? [] : sideEffectsOfFunction(program, via.fn, 1).effects;
  return [...sideEffectsOfCalls(program, [primitive.ref], 0).effects, ...ofWrapper].map(({ effect }) => effect);
}

export function recordLockCheck(visit: Visit): void {
  visit.sinceLockCheck = { storesRead: [], awaitedUnresolved: false };
}

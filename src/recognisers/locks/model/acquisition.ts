/**
 * The types that describe how a lock is acquired.
 *
 *     async function withLock(key, work) {                   // a wrapper
 *       if (!(await redis.set(key, id, 'NX'))) return;       // the primitive
 *       try { await work(); } finally { await redis.del(key); }
 *     }
 *     await withLock('billing', charge);                     // an acquisition via that wrapper
 */
import type { LibraryFacts, LockFacts, Operation } from '../../../catalog/schema.ts';
import type { CallEvent, FileUnit } from '../../../link/ir/index.ts';
import type { CallRef, FunctionValue, LibraryValue, ParameterValue, Ref } from '../../../link/values/index.ts';
import type { RowLease } from '../rows/leases.ts';
import type { Ttl } from './site-fields.ts';

/** The call that asks the store or the lock library for the lock. */
export interface Primitive {
  readonly ref: CallRef;
  readonly library: LibraryFacts;
  readonly operation: Operation;
  readonly facts: LockFacts;
  /** The client, connection or lock object that the call runs on. */
  readonly receiver: LibraryValue | undefined;
  /** The function that the call runs under the lock. Without one, the code after the call is the critical section. */
  readonly callback?: Ref | undefined;
  readonly key?: Ref | undefined;
  /** The value that identifies the holder, if it is not the second argument. */
  readonly owner?: Ref | undefined;
  /** The TTL, if the catalog does not say where to read it. */
  readonly ttl?: Ttl;
  /** Set if the lock is kept in a database row or document. */
  readonly row?: RowLease;
  /** Set for a store write that only the name of its function marks as a lock, such as `cache.set(…)` in `acquireLock`. */
  readonly namedWrite?: { readonly releases: readonly CallEvent[] };
  /** The lock is a node that ends with its client's session. */
  readonly isEphemeralNode?: true;
  /** A Lua script acquires the lock. */
  readonly isAcquiredByScript?: boolean;
  /** The lock is a counter, a hash field or a set member: `incr(key) === 1`. */
  readonly counter?: boolean;
  /** The call was recognised by its name and arguments, so `library` is only a stand-in. */
  readonly isLibraryPresumed?: boolean;
  /** Set for a lock helper whose code is unresolved, such as `locks.acquire(key, ttl)`. */
  readonly unresolvedHelper?: { readonly mayRenew: boolean };
}

/** The parameter, or the property of one, that receives the critical section. */
export type SectionParameter = Pick<ParameterValue, 'function' | 'index' | 'path'>;

/** A project function that acquires a lock for its callers. */
export interface Wrapper {
  /** 'runs-section' is `withLock(key, work)`. 'acquires' is `acquire(key)`, which returns with the lock held. */
  readonly kind: 'runs-section' | 'acquires';
  readonly section?: SectionParameter;
  /** The call in its body that acquires the lock. */
  readonly call: CallEvent;
  readonly unit: FileUnit;
  /** The acquisition at `call`, if that goes via another wrapper. */
  readonly inner?: Acquisition | undefined;
}

/** A call that acquires a lock, directly or via wrappers. */
export interface Acquisition {
  readonly primitive: Primitive;
  /** The critical section, if the call receives it as a function. */
  readonly callback?: Ref | undefined;
  /** The outermost wrapper that the call goes through. Undefined if the call is the primitive itself. */
  readonly via?: WrapperUse | undefined;
}

interface WrapperUse {
  /** The function that `wrapper` describes. */
  readonly fn: FunctionValue;
  readonly wrapper: Wrapper;
  /** The wrapper is an argument of the call, not its callee: `keys.map((key) => acquire(key))`. */
  readonly isInlineCallback: boolean;
}

/** The site types for transactions and the remote calls that are awaited inside them. */
import type { LibraryRef } from './deadlines.ts';
import type { Location, Related, NamedCall } from './place.ts';

/** Code that runs while a database transaction is open. */
export interface TransactionSite {
  /** The call in this file that opens the transaction, or that passes a callback to a function that opens it. */
  readonly location: Location;
  /** What opens it: `sequelize.transaction`. */
  readonly what: string;
  readonly opened: Location;
  /** Statements inside that lead to a call of another service and wait for it. */
  readonly calls: readonly LeavingCall[];
  /** False when something that it waits for could not be followed. */
  readonly complete: boolean;
  /** The first call that could not be followed. */
  readonly unresolved?: NamedCall | undefined;
  /** Part of the transaction's code comes from callers that were not analysed. */
  readonly callersUnseen?: boolean;
  /** The code inside does not take the transaction handle, so its writes run outside the transaction. */
  readonly unused?: boolean;
  /** It asks for a lock, as with `FOR UPDATE`, which may keep two runs from making one of `calls`. */
  readonly takesLock?: boolean;
  /**
   * Why the calls inside are not reported. 'for-lock': the transaction exists to hold a lock around them.
   * 'told-inside': a called function has its own transaction around the call. 'remembered': the call runs only on an in-process cache miss.
   */
  readonly excused?: 'for-lock' | 'told-inside' | 'remembered';
}

/** A statement that leads to a call of another service and waits for it. */
export interface LeavingCall {
  readonly location: Location;
  readonly callee: string;
  readonly reaches: { readonly callee: string; readonly library: LibraryRef };
  /** It sends something that a rollback cannot take back. */
  readonly delivers?: 'message' | 'mail' | 'job';
  /** The remote call is known to change nothing. Set only in a transaction. */
  readonly onlyReads?: boolean;
  /** The call path from the statement to the remote call. */
  readonly path: readonly Related[];
  /** The statement's other awaited calls to services. */
  readonly beside?: readonly Related[];
}

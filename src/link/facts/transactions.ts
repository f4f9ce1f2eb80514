/** Transactions, and what is waited for inside. */
import type { LibraryRef } from './deadlines.ts';
import type { Location, Related } from './place.ts';

/** Code that runs while a database transaction is open. */
export interface TransactionSite {
  /** The call of this file that opens it, or that hands the code to what does. */
  readonly location: Location;
  /** What opens it: `sequelize.transaction`. */
  readonly what: string;
  readonly opened: Location;
  /** Statements inside that lead to a call of another service and wait for it. */
  readonly calls: readonly LeavingCall[];
  /** False when something that it waits for could not be followed. */
  readonly complete: boolean;
  /** Callers that are not in sight bring a part of the code. */
  readonly callersUnseen?: boolean;
  /** The code inside does not take the handle: its writes are no part of the transaction. */
  readonly unused?: boolean;
  /**
   * Why none of the calls inside is told of. 'for-lock': it was opened to hold an advisory lock, and has written nothing
   * yet; 'told-inside': a function that is called has a transaction of its own around the call; 'remembered': the call
   * is made only when the process does not have its answer yet.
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
  /** The calls on the way, from the statement on, the remote call last. */
  readonly path: readonly Related[];
  /** Other such calls of the same statement. */
  readonly beside?: readonly Related[];
}

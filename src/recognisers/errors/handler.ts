/** An error handler of any syntactic form, as the later steps see it. */
import type { Block, CallEvent, FileUnit, FunctionFacts, ValueId } from '../../link/ir/index.ts';
import type { RemoteErrorHandler } from '../../link/program-facts.ts';
import type { ReachedCall } from '../../models/calls/index.ts';

export interface Handler {
  readonly unit: FileUnit;
  /** The code that runs on failure. */
  readonly block: Block;
  /** The caught error, if the handler names it. */
  readonly error: ValueId | undefined;
  /** The comments in the handler. */
  readonly comment: string | undefined;
  /** The function that contains the handler. */
  readonly fn: FunctionFacts;
  /** The code that produces the result on success: the `try` block, or the callbacks of `.then`. */
  readonly success: Block;
  /** The `try` block as written, if `success` has the statements of local functions in place of their calls. */
  readonly tryBlock?: Block;
  /** True for a callback such as `.catch(() => …)`, false for a `catch` clause. */
  readonly isCallback: boolean;
  /** The values that a failure affects: those that the `try` block assigns, or the promise that `.catch` returns. */
  readonly results: ReadonlySet<ValueId>;
  /** The calls written in the `try` block, or in the promise chain before the handler, last link first. */
  readonly guardedCalls: readonly CallEvent[];
  /** The remote calls whose failure reaches the handler. They may be in other functions. */
  readonly remoteCalls: readonly ReachedCall[];
}

/** What a handler does with the error. `gives` is its fallback as a message prints it, such as `[]` or `null`. */
export type Outcome = Pick<RemoteErrorHandler, 'outcome' | 'gives'>;

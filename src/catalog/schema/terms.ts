/** Names to which a library gives a meaning. They are known by the name alone, so that a wrapper or a re-export hides nothing. */
import type { Evidence } from './evidence.ts';

export type Meaning =
  /** An option of an insert: a row that is there already is not added again. */
  | 'skips-duplicates'
  /** A member of a request: the message itself, as text or bytes. */
  | 'message-body'
  /** The type of a handler, or of its event: where it throws, the messages come again. */
  | 'delivered-again'
  /** A call in a job, `step.run(name, work)`: the work is run again where it throws, unless the job has `retries: 0`. */
  | 'retried-step'
  /** A decorator of a column that the database fills from its own clock when the row is made. */
  | 'stamped-by-store'
  /** An option of a limiter: the time after which it gives up on each task. */
  | 'task-timeout'
  /** A class or a test by which code tells the errors of this library from all others. */
  | 'own-error';

export interface TermFacts {
  readonly names: readonly string[];
  readonly evidence: readonly Evidence[];
}

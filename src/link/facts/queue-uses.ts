/** The places where a file uses a queue, broker or workflow engine. */
import type { Location } from './place.ts';

export interface QueueUse {
  /** For a `dispatch`, the call that picks the handler. For a `loop`, the call in that loop. */
  readonly location: Location;
  /** Its name as a broker: `pg-boss`, `SQS`, `Temporal`. */
  readonly library: string;
  /**
   * 'worker': a registration with resolved handlers. 'unresolved': one without. 'loop': one that runs for each element of a list.
   * 'dispatch': one whose handler picks the function for each job at run time. 'workflow-host': it also loads workflows by path.
   */
  readonly kind: 'import' | 'worker' | 'unresolved' | 'loop' | 'dispatch' | 'workflow-host';
  /** For an import: its specifier. */
  readonly module?: string;
  /** The whole registering call. Absent for an import. */
  readonly registration?: Location;
}

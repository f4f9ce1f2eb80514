/** What a fault at some place can affect. */
import type { Location } from './place.ts';

export interface ExposureRequest {
  readonly location: Location;
  /** Related locations. Remote calls at these or at `location` are affected. If there are none, those reached from `location` are. */
  readonly evidence: readonly Location[];
  /**
   * Overrides which calls are affected. `function`: all the work of the enclosing function, as for a lock. `write-back`: the write that
   * `location` leads to and the evidence shows, or else the write to the resource that the evidence reads.
   */
  readonly scope: 'function' | 'write-back' | undefined;
}

export interface Exposure {
  /** Nearest first. It may be incomplete. */
  readonly calls: readonly ExposedCall[];
}

export interface ExposedCall {
  /** As written: `stripe.charges.create`. For a client with no known use: `the AWS SES client`. */
  readonly callee: string;
  /** `cache` is data that is named as one or is refreshed. `key-value` is any other use of a store such as Redis. */
  readonly target: 'payments' | 'mail' | 'service' | 'database' | 'key-value' | 'cache' | 'telemetry';
  /** `value` moves money, a balance or stock. `cumulative` is any other write that has a second effect if it runs twice. */
  readonly change: 'value' | 'cumulative' | 'other' | 'none';
}

/** A write that a retry, a redelivery or a second replica repeats. */
export interface RepeatedWrite {
  /**
   * The most harmful first. `credit` changes a balance or stock. `bulk` sends a message for each element of a list, and `message`
   * sends one. `incidental` is a log, an alert, a cache or a write after a failure.
   */
  readonly kind: 'payment' | 'credit' | 'bulk' | 'creation' | 'message' | 'other' | 'incidental';
  /** As written. */
  readonly call: string;
  readonly location: Location;
  /** A message that is sent once, with nothing after it that can fail. Only a lost reply repeats it. */
  readonly isLastNotice?: true;
}

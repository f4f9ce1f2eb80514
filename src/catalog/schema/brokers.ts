/** How a library publishes to and consumes from a broker or job queue. */
import type { Caution } from './caution.ts';

/**
 * Where a value is passed: an argument position, and optionally an `option` path inside that argument.
 * With `onClient`, the argument belongs to the call that created the client.
 */
export interface Slot {
  readonly argument: number;
  readonly option?: string;
  readonly onClient?: true;
  /** If the argument is a list of messages: the field that names the topic in each message. */
  readonly each?: string;
}

export interface PublishFacts {
  /** The places where the topic may be passed. The first place with a non-empty value applies. */
  readonly topic: readonly Slot[];
  /** The methods or commands that publish, in any letter case. Defaults to the operations that have `delivers`. */
  readonly calls?: readonly string[];
  /** An option that the first argument must have. It distinguishes the call from another service's method of the same name. */
  readonly requires?: string;
  /** The position of an optional callback that receives the result. */
  readonly callback?: number;
  /** Methods that return no promise. */
  readonly synchronous?: readonly string[];
  /** The method, called on the result of a `synchronous` one, that sends the message and returns the promise. */
  readonly sentBy?: string;
  /** Messages are not stored, so a subscriber that is offline misses them by design. */
  readonly ephemeral?: true;
  /** The option that makes the publish part of a database transaction, for a queue that is stored in a table. */
  readonly transactionOption?: string;
  /** The publish option and value that turn off retries. Without them, the consumer retries a failed message. */
  readonly once?: Slot & { readonly equals: number };
}

/** How a handler fails a message, with default settings. */
export interface FailureFacts {
  /**
   * What a throw in an async handler does. `unhandled`: nothing awaits the handler, so the process ends. `failed`: the job is never
   * retried. `blocks`: the message is retried without limit, ahead of all later ones.
   */
  readonly onThrow: 'unhandled' | 'failed' | 'blocks' | 'redelivered';
  /**
   * Notes for the finding, the most serious first. For `unhandled`, they say what to do instead of throwing.
   * For `failed`, they say how to get the job retried. Otherwise they say what else a rethrow needs.
   */
  readonly how?: readonly Caution[];
  /** The source of this fact, if `lab acks` does not test it. */
  readonly source?: string;
}

export interface ConsumeFacts {
  readonly topic: readonly Slot[];
  /** The methods or commands that receive messages, in any letter case. Defaults to the `handler` operations. */
  readonly calls?: readonly string[];
  /** The client method that subscribes, if that is a separate call. `topic` then refers to the arguments of that method. */
  readonly subscribedBy?: string;
  readonly ack: 'manual' | 'on-return' | 'on-delivery' | 'unknown';
  /** Absent if failure handling was not checked. Advice then suggests no code. */
  readonly failure?: FailureFacts;
  /** Options that change `ack`. `needs` names another option without which the switch has no effect. */
  readonly switches?: readonly (Slot & { readonly equals: boolean | string; readonly ack: ConsumeFacts['ack']; readonly needs?: string })[];
  /** In these versions a handler that returns nothing leaves its message on the queue, unless the option `unless` is set. */
  readonly voidKeepsMessage?: { readonly package: string; readonly versions: string; readonly unless: Slot };
  /** The handler receives several messages. */
  readonly batch?: true;
  /** A handler that is passed in this option receives several messages. */
  readonly batchHandler?: Slot;
  /** Acknowledging a message acknowledges all earlier ones. */
  readonly cumulativeAck?: true;
  /** Methods of a message or batch that acknowledge before the handler returns. */
  readonly ackMethods?: readonly string[];
  /** Methods of the options builder that is the subscription's last argument. */
  readonly builder?: { readonly manual: string; readonly wait: string; readonly defaultWaitMs: number };
  /** The setting that replaces 'on-delivery' with manual acknowledgement, as quoted in messages. */
  readonly manualSetting?: string;
  /** The handler can report its outcome through a callback in its second parameter, or through its return value. */
  readonly outcomeBy?: 'callback' | 'value';
  readonly redelivery: 'none' | 'unlimited' | 'configured';
  /** Nothing is retried unless the registration has this option. */
  readonly retriedWith?: Slot;
  readonly deadLetter: 'built-in' | 'unsupported' | 'not-in-code';
  /** Options in the second argument of the call that declares the queue. */
  readonly deadLetterOptions?: readonly string[];
  /**
   * How to recognise a temporary queue. `queue` is the name of a pseudo-queue whose messages cannot be acknowledged.
   * `option` is the option that makes a queue disappear with its consumer.
   */
  readonly transient?: { readonly queue: string; readonly option: string };
}

export interface BrokerFacts {
  readonly name: string;
  /** Restricts these facts to calls whose receiver has this kind (a key of the library's `kinds`). */
  readonly kind?: string;
  readonly publish?: PublishFacts;
  readonly consume?: ConsumeFacts;
}

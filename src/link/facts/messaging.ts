/** Publishers and consumers of messages and jobs. */
import type { LibraryRef } from './deadlines.ts';
import type { Location, Note, Related, Unknown } from './place.ts';

/** A topic, subject, exchange or queue. */
export type Topic =
  | { readonly kind: 'literal'; readonly name: string }
  /** `name` is the environment variable that holds it. */
  | { readonly kind: 'environment'; readonly name: string };

/** What publishes and consumers have in common. */
export interface BrokerSite {
  readonly location: Location;
  /** As written: `producer.send`. */
  readonly callee: string;
  /** The same for every client of one product: `Kafka`, `RabbitMQ`, `SQS`, `NATS Streaming`. */
  readonly broker: string;
  /** Absent where the platform calls the handler, as Lambda does. */
  readonly library?: LibraryRef;
  /** Empty if no topic could be resolved. */
  readonly topics: readonly Topic[];
  /** The call path from this site to the library call. Empty if the site is the library call. */
  readonly path: readonly Related[];
}

/** A library call that publishes, or a call of a project function that leads to one. */
export interface PublishSite extends BrokerSite {
  /** True at the innermost call where the topic resolves, and at the library call. List these to list each publisher. */
  readonly origin: boolean;
  /** What happens to the promise. 'unconfirmed': the client returns none. */
  readonly result: 'used' | 'caught' | 'dropped' | 'unconfirmed';
  /** The promise is stored or returned, but no code was found that uses it afterwards. */
  readonly unobserved?: true;
  readonly noWait?: NoWait | undefined;
  /** The call in a wrapper whose failure the wrapper's promise does not pass on. */
  readonly stuckAt?: Location | undefined;
}

/** Why an `await` at the call would not help: `forEach` and timers drop their callback's promise, and a constructor cannot be async. */
export type NoWait = 'forEach' | 'timer' | 'synchronous';

/** A send or write that may still be running when a serverless function answers. */
export interface UnfinishedWork extends Pick<BrokerSite, 'location' | 'callee' | 'path'> {
  readonly platform: string;
  /** A handler that leads to it. */
  readonly entry: Location;
  /** The call that would keep that handler alive, if it has one. */
  readonly keepAlive: string | undefined;
  /** It starts after the response is sent, so awaiting it does not help. */
  readonly afterResponse: boolean;
  readonly noWait?: NoWait | undefined;
  /** It calls a logging function, and `path` also lists the other calls that leave it running. */
  readonly logger?: true;
  /** What is not proved: that it writes, that it returns a promise, or that the response ends first. */
  readonly doubt?: 'effect' | 'promise' | 'streaming' | undefined;
}

/** The registration of a message or job handler, or a Lambda handler of a queue. */
export interface ConsumerSite extends BrokerSite {
  /** The whole handler function, where it resolves. */
  readonly handler?: Location;
  /** The whole library call that registers it. */
  readonly registeredAt?: Location;
  /** The export name of a Lambda handler. */
  readonly exported?: string;
  /** When a message counts as done: at an explicit call, when the handler resolves, or as soon as it is delivered. */
  readonly ackMode: 'manual' | 'on-return' | 'on-delivery' | 'unknown';
  /** Whether a failed message is retried by the broker. 'configured': job options or the broker's settings decide how often. */
  readonly redelivery: { readonly kind: 'none' } | { readonly kind: 'unlimited' | 'configured'; readonly afterMs?: number } | Unknown;
  /** 'built-in': failed messages are kept by default. 'not-in-code': it may be set on the broker. */
  readonly deadLetter:
    | { readonly kind: 'configured'; readonly location: Location }
    | { readonly kind: 'built-in' | 'unsupported' | 'not-in-code' };
  readonly failure?: ConsumerFailure | undefined;
}

/** What follows when the work of a handler fails. */
export type ConsumerFailure =
  /** On a queue with a dead-letter exchange. Only 'rejects' sends the message there. */
  | { readonly kind: 'rejects' | 'requeues' | 'throws' | 'unknown' }
  /** A thrown error of these classes stops the consumer. For any other, the callback in `restartOption` decides, if one is set. */
  | { readonly kind: 'may-stop'; readonly errors: readonly string[]; readonly restartOption?: string };

/** When one consumer, or one explicit acknowledgement, marks a message as done. */
export interface Acknowledgement {
  readonly location: Location;
  readonly broker: string;
  /** What a throw in the handler does and how to fail a message, if the catalog knows. */
  readonly failure?: { readonly onThrow: 'unhandled' | 'failed' | 'blocks' | 'redelivered'; readonly how?: readonly Note[] } | undefined;
  /** A thrown error of these classes stops the consumer. */
  readonly stopsOn?: readonly string[] | undefined;
  /** A call acknowledges, not the handler's return. */
  readonly isExplicit?: boolean;
  readonly timing:
    | { readonly kind: 'after-work' }
    | { readonly kind: 'exempt'; readonly reason: string }
    /** `setting` turns manual acknowledgement on. */
    | { readonly kind: 'on-delivery'; readonly setting: string }
    /** `work` is the callee whose failure loses the message. */
    | { readonly kind: 'before-work' | 'not-awaited' | 'swallowed'; readonly work: string }
    | Unknown;
  /** It rejects the message without requeueing it. */
  readonly discards?: true;
  readonly related: readonly Related[];
}

/** A publish in a function that also writes to a database. */
export interface DualWrite {
  /** The publish. */
  readonly location: Location;
  readonly publish: string;
  readonly broker: string;
  readonly write: string;
  /** What keeps the two consistent; absent: nothing does. `unproven`: no shared transaction was found. */
  readonly protection?: 'outbox' | 'same-database' | 'redelivery' | 'unproven';
  readonly related: readonly Related[];
  /** The database is Cloudflare D1, whose only transaction is a batch. */
  readonly inD1?: true;
}

/** What the catalog knows of a sender of webhooks. An unset fact is not verified. */
import type { DeliveryFacts } from '../schema.ts';

export interface Sender extends DeliveryFacts, Partial<StateFacts> {
  /** The headers that carry the signature, in lower case. */
  readonly headers?: readonly string[];
  readonly verifiers?: readonly Verifier[];
  /** A method of any object that verifies, provided that the route reads one of the headers. */
  readonly verifiesHeader?: string;
  /** The header holds a shared secret and no signature, so reading it is the verification. */
  readonly sendsToken?: true;
  /** Functions that verify as a route's middleware, or around its handler. */
  readonly wrappers?: readonly Verifier[];
  /** Another sender uses the same headers. The route or handler of this one mentions one of these words. */
  readonly recognisedBy?: readonly string[];
  /** Only some of its requests are redelivered. Their handlers mention one of these words. */
  readonly redeliveredIf?: readonly string[];
  /** What a handler must know before it relies on a retry. */
  readonly retryCaution?: string;
  /** A header that is present on redeliveries only. */
  readonly retryHeader?: string;
  /** It delivers what the application publishes to the broker of the same title, and each publish decides on retries. */
  readonly isBroker?: true;
  /** Set for a payment provider: the events that announce a purchase, with the SDK's enum members. */
  readonly paidEvents?: readonly string[];
  /** No other sender has events whose names start like this. */
  readonly ownPrefixes?: readonly string[];
  readonly confirms?: Confirmation;
}

/** How a server learns that a payment was made. The answer is the same each time. */
interface Confirmation {
  /** The ends of callees. */
  readonly calls: readonly string[];
  /** Matches the path of a request, with `?` for each computed part. */
  readonly path?: RegExp;
  /** Matches the text whose HMAC the browser brings back, written in the same way. */
  readonly signedText?: RegExp;
}

/** The end of a callee. With `from`, the file must import a package whose name starts with it, and with `direct` call that import. */
export interface Verifier {
  readonly call: string;
  readonly from?: string;
  readonly direct?: true;
  /** Its result can make requests through the client. */
  readonly keepsClient?: true;
}

/** A subscription's change other than its end, a payment's failure, or a message's status. */
export type StateKind = 'subscription' | 'payment' | 'delivery';

/** The events that carry an object's state, and how a receiver can tell which state is the newest. */
interface StateFacts {
  /** How the names of its packages start. */
  readonly packages: readonly string[];
  /** Events that a later one supersedes: their names, and the SDK's enum members and handlers. Senders share some names. */
  readonly events: Readonly<Partial<Record<StateKind, readonly string[]>>>;
  /** No later event supersedes `event` for the `object` that it names, although one may for that object's payment. */
  readonly final?: { readonly event: string; readonly object: string };
  /** Its reports of a message's status have no name. Their handler reads `field`, which lies somewhere below `within`. */
  readonly statusFields?: readonly { readonly field: string; readonly within?: string }[];
  /** A handler that tests no event's name is taken for one of `event` if it reads `field`, and its file one of `beside`. */
  readonly payload?: { readonly event: string; readonly field: string; readonly beside: readonly string[] };
  /** When the change happened, as the payload and the SDK spell it. 'fine' is a millisecond or less. */
  readonly time?: { readonly fields: readonly [string, ...string[]]; readonly resolution?: 'fine' | 'seconds' };
  /** Calls that return the current state: the end of a callee, or without a dot an export of its package. */
  readonly fetches: readonly string[];
  /** A call that returns the current state only if its arguments ask for `field`. */
  readonly expands?: { readonly call: string; readonly field: string };
  /** 'attempted': it holds an event back while earlier ones are pending, for a limited time. */
  readonly order?: 'any' | 'attempted';
}

export type StateSender = Sender & StateFacts;

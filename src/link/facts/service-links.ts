/** What a file says about the other services of its system. */
import type { Location } from './place.ts';

export interface ServiceLinks {
  /** Where its requests, clients and proxies get their address. */
  readonly targets: readonly AddressSource[];
  /** Where its servers get their port. */
  readonly ports: readonly AddressSource[];
  readonly contracts: readonly Contract[];
}

/** A call, seen from one chain of callers. */
export interface LinkSite {
  readonly location: Location;
  /** The calls that pass the address or name down to it, innermost first. */
  readonly callers: readonly Location[];
}

/** What was found on one path from an address back to its definition. All lists are empty if nothing was. */
export interface AddressSource extends LinkSite {
  /** Environment variables, configuration keys, injection tokens and fields, those nearest to the definition first. */
  readonly names: readonly string[];
  /** Literal URLs, hosts and ports. They may hold credentials: never print them. */
  readonly texts: readonly string[];
  /** It comes from a request, a message, a response or a store. */
  readonly isData?: boolean | undefined;
}

/** A subscription that code creates. Both names are as written, or `$NAME` for a setting. */
export interface CodeSubscription {
  readonly broker: 'SNS' | 'Google Pub/Sub';
  readonly topic: string;
  /** The SQS queue, or the name of the Pub/Sub subscription. */
  readonly target: string;
  /** The file that supplies the names. */
  readonly path: string;
}

/** The sending or receiving end of a named channel between services, such as a topic, a queue or an RPC service. */
export interface Contract extends LinkSite {
  /** 'pattern' and 'event' are NestJS messages with and without a reply; a handler is a 'pattern' and receives both. */
  readonly kind: 'pattern' | 'event' | 'topic' | 'queue' | 'exchange' | 'grpc' | 'trpc';
  readonly side: 'sends' | 'receives';
  /** `$NAME` for a setting. Undefined if it is unresolved. */
  readonly name: string | undefined;
  /** Of an exchange: the routing or binding key, and the bound queue. */
  readonly key?: string | undefined;
  readonly queue?: string | undefined;
  /** The injection token and field of the client that sends it. */
  readonly clientNames?: readonly string[];
  /** The file that a tRPC router type is imported from. */
  readonly definedIn?: string | undefined;
}

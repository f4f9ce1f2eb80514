/** Sites that are described by one state each: reads, responses, breakers and service discovery. */
import type { Location, Related, Unknown } from './place.ts';

/** A call or an option, and how the program uses it. */
export interface Usage<State extends string> {
  readonly location: Location;
  /** The callee or option, as written. */
  readonly what: string;
  readonly state: State | Unknown;
  /** The library-specific part of a message. */
  readonly advice?: string;
  readonly related?: readonly Related[];
}

export type BulkRead = Usage<'limited' | 'unlimited' | 'bodyLimitOff'> & {
  /** The server cuts the result at a maximum of its own. */
  readonly capped?: true;
};
export type ResponseUse = Usage<'checked' | 'unchecked' | 'errorIgnored'>;
export type BreakerUse = Usage<
  'counting' | 'ignoresAll' | 'swallowed' | 'neverOpens' | 'neverCloses' | 'noTimeout' | 'insideRetry' | 'statusIgnored'
>;
export type DnsLookup = Usage<'repeated' | 'pinned' | 'pinnedInstance'>;
export type InstanceLookup = Usage<'healthy' | 'unfiltered'>;
export type Registration = Usage<'removed' | 'noExpiry' | 'notRemoved' | 'hooksDisabled'>;
export type WatchUse = Usage<'resumed' | 'firesOnce' | 'endsOnClose' | 'endsOnError' | 'skipsChanges' | 'dropsIndex'>;
export type CoordinationRead = Usage<'consistent' | 'stale'>;

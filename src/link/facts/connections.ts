import type { Span } from '../../extract/file-facts.ts';
import type { DropFacts } from '../../catalog/index.ts';
import type { Location, Unknown } from './place.ts';

/** The creation of a client that gets a listener after its statement. */
export interface ListenerChange {
  readonly statement: number;
  readonly creation: Span;
}

/** @internal A client that stays connected, and what a dropped connection does to it. */
export interface ConnectionSite {
  readonly location: Location;
  readonly what: string;
  readonly facts: DropFacts;
  readonly state: 'heard' | 'restarts' | 'unheard' | 'once' | 'throws' | 'exits' | 'deaf' | 'givesUp' | 'borrowed' | Unknown;
  /** The process survives an uncaught exception. */
  readonly isCaught: boolean;
  /** A transaction or `LISTEN` on a borrowed client that has no listener. */
  readonly borrower: Location | undefined;
  readonly listener: Location | undefined;
  readonly listenerChange: ListenerChange | undefined;
}

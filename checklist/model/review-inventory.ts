/** The part of a review that lists the places where the design must answer a question. */
import type { Place } from './place.ts';

export type InventoryKind =
  | 'separate-writes'
  | 'check-then-write'
  | 'failure-continues'
  | 'write-on-failure'
  | 'process-state'
  | 'every-request';

/** A fact about one function or one piece of state. It is no finding, and changes no verdict. */
export interface InventoryRow {
  readonly kind: InventoryKind;
  /** One sentence. Names from the code are in backticks. */
  readonly text: string;
  readonly at: Place;
  /** The other places that the fact rests on. */
  readonly also: readonly Place[];
}

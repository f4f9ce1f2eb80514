/** Requests that say in one object what they do with an item of a table, as DynamoDB's do. */
import type { Evidence } from './evidence.ts';

/** Names of the members of such a request. */
export interface ItemFacts {
  readonly table: string;
  /** The fields by which the item is found. */
  readonly key: string;
  /** All its fields, where it is put as a whole. */
  readonly item: string;
  /** A text that must hold of what is there. */
  readonly condition: string;
  /** A text that says what is set, added to and removed. */
  readonly update: string;
  /** What the `#names` of both texts stand for. */
  readonly names: string;
  /** What their `:values` stand for. */
  readonly values: string;
  /** The function of a condition that holds where there is no such item yet. */
  readonly absent: string;
  /** The function of a condition that holds whatever the field's value is. */
  readonly present: string;
  /** The list of requests in a transaction, each under the name of its action. */
  readonly transaction: string;
  /** The function that converts a plain object to typed values, such as `{ N: '1' }`. */
  readonly encoder: string;
  /** The tags of those typed values. */
  readonly types: readonly string[];
  readonly evidence: readonly Evidence[];
}

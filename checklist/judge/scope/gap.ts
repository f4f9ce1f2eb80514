import type { CheckName, Item } from '../../guidelines/item.ts';
import type { BlindSpot } from '../../model/review.ts';

/** A blind spot with the kinds of evidence that it can hide. */
export interface Gap extends Omit<BlindSpot, 'blocks' | 'guidelines'> {
  readonly hides: readonly (NonNullable<Item['needs']>[number] | 'source' | 'locks' | 'everything')[];
  /** Checks whose pass or n/a it blocks, besides those that need what it hides. */
  readonly checks?: readonly CheckName[];
  /** The ids of further items that it blocks. */
  readonly items?: readonly string[];
  /** What removes it, as a sentence. Commands and settings are in backticks. */
  readonly remedy?: string;
  /** The package, when it is one. */
  readonly name?: string;
}

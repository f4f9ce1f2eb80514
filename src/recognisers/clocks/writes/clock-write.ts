/** A write of a clock reading that suggests an order, whether or not a reader is found. */
import type { Span } from '../../../link/ir/index.ts';
import type { ClockReading } from '../../../models/clock/index.ts';

export interface ClockWrite {
  readonly role: 'score' | 'version' | 'watermark';
  /** The command, field or key, as written. */
  readonly subject: string;
  readonly span: Span;
  readonly reading: ClockReading;
  /** A field such as `lastSyncedAt` that no file reads, so it only records when something ran. */
  readonly isUnread?: boolean;
}

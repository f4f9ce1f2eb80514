/** Cautions on waits that the usual advice would cut or multiply. `lab/timeouts` runs each. */
import type { Note } from './schema.ts';

/** What a blocking read is given beyond its own wait, for the round trip and a busy server. */
const BLOCKING_MARGIN_MS = 5000;

/** The limit for a blocking read that waits `waitMs`, as a phrase. */
export function blockingLimit(waitMs: number | undefined): string {
  const margin = `${BLOCKING_MARGIN_MS} ms`;
  return waitMs === undefined ? `its wait plus ${margin}` : `${waitMs + BLOCKING_MARGIN_MS} ms (its wait plus ${margin})`;
}

/** `call` is the name of the read, in backticks. */
export function blockingReadNote(call: string, waitMs: number | undefined): Note {
  return {
    tag: 'blocking read',
    inFix: true,
    text: `Run ${call} on a connection of its own, and replace that connection if no reply comes within ${blockingLimit(waitMs)}.`,
  };
}

export const oneTimerNote: Note = {
  tag: 'two listeners',
  inFix: true,
  text: 'One failure can emit both `error` and `close`, which doubles the attempts, so keep one pending timer and clear it before setting the next.',
};

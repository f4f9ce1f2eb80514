import type { Safeguard } from '../safeguard.ts';
import { calls } from './calls.ts';
import { claims } from './claims.ts';
import { clocks } from './clocks.ts';
import { deadlines } from './deadlines.ts';
import { failures } from './failures.ts';
import { fencing } from './fencing.ts';
import { idempotency } from './idempotency.ts';
import { lateEvents } from './late-events.ts';
import { listeners } from './listeners.ts';
import { leaders } from './leaders.ts';
import { locks } from './locks.ts';
import { races } from './races.ts';
import { retries } from './retries.ts';
import { updates } from './updates.ts';
import { usage } from './usage.ts';

/** Every reason for `holds`, with its broken twins. */
export const safeguards: readonly Safeguard[] = [
  calls,
  claims,
  clocks,
  deadlines,
  failures,
  fencing,
  idempotency,
  lateEvents,
  leaders,
  listeners,
  locks,
  retries,
  updates,
  races,
  usage,
].flat();

export function describesReason({ reason }: Safeguard, given = ''): boolean {
  return typeof reason === 'string' ? reason === given : reason.test(given);
}

export function hasRow(rule: string, reason: string | undefined): boolean {
  return safeguards.some((row) => row.rule === rule && describesReason(row, reason));
}

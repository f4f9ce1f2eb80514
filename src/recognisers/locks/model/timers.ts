/** How often does a timer run? A renewal must come before the lease ends. */
import { argument, type CallRef, type Program } from '../../../link/values/index.ts';

/** Whether the call is `setInterval(work, period)` with a period that is known to be at least the TTL. */
export function isSlowerThanTtl(program: Program, timer: CallRef, ttlMs: number | undefined): boolean {
  const period = timer.unit.callName(timer.call) === 'setInterval' ? argument(program, timer, 1) : undefined;
  return ttlMs !== undefined && period?.is === 'constant' && Number(period.value) >= ttlMs;
}

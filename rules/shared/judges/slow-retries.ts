/** Decides whether a fixed retry delay is long enough to add no significant load. */
import type { RetryConstruct } from '../../../src/link/program-facts.ts';

/** After this delay the server has either recovered or is called too rarely for the load to matter. */
const SLOW_RETRY_MS = 60_000;
/** A shorter delay is enough for a reconnect, which runs once per process and not once per request. */
const SLOW_RECONNECT_MS = 2000;

/** The reason why a fixed delay is harmless, or undefined. Backoff would barely lower such a rate. */
export function whySlowEnough(retry: RetryConstruct): string | undefined {
  return fixedDelayOf(retry) >= SLOW_RETRY_MS ? 'attempts are at least a minute apart' : undefined;
}

/** Whether the retry needs no limit. The backoff and jitter rules cover replicas that reconnect at the same time. */
export function isSlowEnoughToRunForever(retry: RetryConstruct): boolean {
  return fixedDelayOf(retry) >= (retry.purpose === 'connection' ? SLOW_RECONNECT_MS : SLOW_RETRY_MS);
}

/** The delay in ms. It is 0, and so never exempt, if the delay varies or the code disables the library's backoff. */
function fixedDelayOf({ delay }: RetryConstruct): number {
  return delay.kind === 'constant' && delay.stopped !== true ? (delay.ms ?? 0) : 0;
}

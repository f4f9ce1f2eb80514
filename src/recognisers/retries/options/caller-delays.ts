/** Checks a missing delay against the callers that supply the options: `{ attempts: given.attempts || 1, backoff: given.wait || 0 }`. */
import { callersOf, functionOf } from '../../../link/callgraph/index.ts';
import type { RetryConstruct, Unknown } from '../../../link/program-facts.ts';
import type { Program } from '../../../link/values/index.ts';
import { configuredAttempts } from './attempt-limit.ts';
import { configuredDelay } from './effective-delay.ts';
import { optionSites, retryConfigOf, type OptionSite } from './site.ts';

const SET_BY_CALLERS: Unknown = { kind: 'unknown', reason: 'each known caller that asks for retries also sets a delay' };

/** A fallback without a delay does not count if it applies only to callers that make a single attempt. */
export function withCallerDelays(program: Program, { ref, facts }: OptionSite, retry: RetryConstruct): RetryConstruct {
  if (retry.delay.kind !== 'none' || ref.unit.function(ref.call.function)?.parameters.length === 0) return retry;
  const fn = functionOf(ref);
  const retrying = callersOf(program, fn)
    .flatMap((caller) => optionSites(program, { ...ref, frame: program.frame(fn, caller) }))
    .filter((site) => site.facts === facts)
    .map((site) => retryConfigOf(program, site))
    .filter((config) => {
      const attempts = configuredAttempts(config);
      return attempts.kind !== 'finite' || attempts.count !== 1;
    });
  const allWait = retrying.length > 0 && retrying.every((config) => !['none', 'unknown'].includes(configuredDelay(config).delay.kind));
  return allWait ? { ...retry, delay: SET_BY_CALLERS, jitter: SET_BY_CALLERS } : retry;
}

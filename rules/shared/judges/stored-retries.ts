/** Judges retries whose state is kept in a row or a job. No caller waits for them, so most faults are questions and not findings. */
import type { Location, RepeatedEffect, RetryConstruct, StoredRetry } from '../../../src/link/program-facts.ts';
import { duration, holds, notApplicable, unknown, type SiteVerdict } from '../core/define-rule.ts';

/** A restart or failover of the receiver takes about this long. */
const SHORT_OUTAGE_MS = 20_000;
/** Jobs that return sooner than this arrive in bursts. */
const SHORT_JOB_DELAY_MS = 10_000;

export interface Doubt {
  readonly rule: string;
  readonly observation: string;
  readonly question: string;
  readonly location?: Location;
}

export function isSpentInShortOutage({ spentWithinMs = Infinity, isInternal, neverRuns }: StoredRetry): boolean {
  return spentWithinMs <= SHORT_OUTAGE_MS && !isInternal && neverRuns === undefined;
}

const ENDED_STREAM: Doubt = {
  rule: 'require-backoff',
  observation: 'a stream that ends without an error is reopened with no delay',
  question: 'Is it harmless if the server keeps closing it at once?',
};

const DROPPED_CLIENT: Doubt = {
  rule: 'require-backoff',
  observation: 'a client that the server disconnects connects again with no delay',
  question: 'Is it harmless if the server keeps rejecting it?',
};

export function doubtsAbout(retry: RetryConstruct): readonly Doubt[] {
  const { stored, attempts, jitter, runs, location, delay, reopensAtOnce } = retry;
  if (retry.reconnectsWhenDropped === true) return [DROPPED_CLIENT];
  if (stored === undefined) return reopensAtOnce === true && delay.kind !== 'unknown' ? [ENDED_STREAM] : [];
  if (stored.neverRuns !== undefined)
    return [
      { rule: 'require-backoff', observation: `this retry may never run: ${stored.neverRuns}`, question: 'Is failed work tried again?' },
    ];
  if (stored.isInternal) return [];
  const send = runs.find(isKeylessSend);
  return [
    attempts.kind === 'endless' && {
      rule: 'require-retry-limit',
      observation: `a failed ${stored.in} is tried again, and no limit on its attempts or age was found`,
      question: 'Is it harmless if one that always fails is retried forever?',
    },
    stored.spentWithinMs === undefined &&
      (stored.shortestSpanMs ?? Infinity) <= SHORT_OUTAGE_MS && {
        rule: 'require-backoff',
        observation: `a failed ${stored.in} may spend all its attempts within ${duration(SHORT_OUTAGE_MS)}`,
        question: 'Do the attempts outlast a short outage?',
      },
    stored.in === 'job' &&
      jitter.kind === 'no' &&
      (stored.firstDelayMs ?? Infinity) < SHORT_JOB_DELAY_MS && {
        rule: 'require-jitter',
        observation: 'a failed job is enqueued again without jitter',
        question: 'Is it harmless if jobs that failed together return together?',
      },
    send !== undefined && {
      rule: 'require-idempotency-key',
      observation: `${send.callee} runs again when a failed ${stored.in} is retried, and no idempotency key was found`,
      question: 'Is it safe for the receiver to get it twice?',
      location: send.location.path === location.path ? send.location : location,
    },
  ].filter((doubt) => doubt !== false);
}

function isKeylessSend({ effect, key, doubt, harmlessDuplicate }: RepeatedEffect): boolean {
  return effect === 'write' && (key === 'none' || key === 'per-attempt') && doubt !== 'business-id' && harmlessDuplicate !== true;
}

/** Unknown if a hotspot asks this rule's question. */
export function doubtedVerdict(retry: RetryConstruct, rule: string): SiteVerdict<never> | undefined {
  const doubt = doubtsAbout(retry).find((one) => one.rule === rule);
  return doubt && unknown(retry.location, { reason: doubt.observation });
}

export function judgeStoredBackoff({ location, delay }: RetryConstruct, { spentWithinMs = 0 }: StoredRetry): SiteVerdict<never> {
  if (spentWithinMs > SHORT_OUTAGE_MS) return holds(location, `the attempts are spread over ${duration(spentWithinMs)}`);
  if (delay.kind === 'growing') return holds(location, 'the delay grows');
  return unknown(location, delay.kind === 'unknown' ? delay : { reason: 'no growing delay is stored with the failed work' });
}

export function judgeStoredJitter({ location, jitter }: RetryConstruct, stored: StoredRetry): SiteVerdict<never> {
  if (jitter.kind === 'yes') return holds(location, 'the delay has jitter');
  if (stored.in === 'row') return notApplicable(location, 'polling paces the rows');
  return unknown(location, jitter.kind === 'unknown' ? jitter : { reason: 'only the concurrency of the workers paces the jobs' });
}

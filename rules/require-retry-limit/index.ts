import { cures } from '../shared/advice/cures.ts';
import { breaks, defineRule, holds, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
import { lowIfPerProcess } from '../shared/harm/low-severity.ts';
import { withMeans } from '../shared/advice/retry-notes.ts';
import { isSlowEnoughToRunForever } from '../shared/judges/slow-retries.ts';
import type { RetryConstruct } from '../../src/link/program-facts.ts';

export type MessageId = 'endless' | 'contention' | 'keeper';

export default defineRule<object, MessageId>({
  id: 'require-retry-limit',
  description: 'Require a limit on retry attempts.',
  question: 'Does every retry give up on a persistent failure?',
  fallacy: 'the network is reliable',
  severity: 'high',
  preset: 'recommended',
  items: ['3.1'],
  messages: {
    endless: {
      what: 'The retry has no limit, so it never gives up.',
      why: 'During an outage, requests and jobs pile up and their callers never see the error.',
      fix: '{remedy}',
    },
    contention: {
      what: 'The retry waits for a lock forever.',
      why: 'If the holder is stuck or dead, everyone who needs the lock piles up behind it.',
      fix: '{remedy}',
    },
    keeper: {
      what: 'The client reconnects without backoff, and no limit was seen.',
      why: 'Every instance keeps calling at full rate while the service is down.',
      fix: cures.backoff.variants.reconnect,
    },
  },
  judge: ({ retries }) => retries.map(judgeRetry),
});

function judgeRetry(retry: RetryConstruct): SiteVerdict<MessageId> {
  const { location, attempts } = retry;
  switch (attempts.kind) {
    case 'unknown':
      return unknown(location, attempts);
    case 'finite':
      return holds(location, attempts.count === undefined ? `bounded by ${attempts.by}` : `at most ${String(attempts.count)} attempts`);
    case 'endless':
      return judgeEndless(retry);
  }
}

function judgeEndless(retry: RetryConstruct): SiteVerdict<MessageId> {
  const { location, purpose, stored } = retry;
  if (stored !== undefined) return unknown(location, { reason: `no limit was found, but no caller waits for the ${stored.in}` });
  if (retry.failover === true) return unknown(location, { reason: 'each attempt takes the next key, so it may end with the last one' });
  if (purpose === 'local-conflict' && retry.rolledBack !== true)
    return holds(location, 'each conflict means that another writer made progress');
  if (isLongLivedConnection(retry)) return judgeReconnect(retry);
  if (retry.lifetime === 'process' && retry.delay.kind === 'unknown') return unknown(location, retry.delay);
  if (isStartUpWait(retry)) return holds(location, 'it waits for a dependency at start-up');
  const reason = whyMayBeHarmless(retry);
  return reason === undefined ? breaksAt(retry) : unknown(location, { reason });
}

/**
 * An endless retry is harmful when a caller waits for it. That is assumed for a library option, but must be shown for hand-written code.
 */
function whyMayBeHarmless(retry: RetryConstruct): string | undefined {
  return retry.leftToItself === true && retry.delay.kind !== 'none' ? 'nothing waits for its result' : whyNoCallerWaits(retry);
}

function whyNoCallerWaits({ form, purpose, lifetime, delay, beforeServing }: RetryConstruct): string | undefined {
  if (form !== 'loop' && form !== 'recursion' && form !== 'timer') return undefined;
  if (beforeServing === true && delay.kind !== 'none') return 'no request or job was found that waits for it';
  if (purpose === 'contention') return undefined;
  return lifetime === 'unknown' ? 'no request or job was found that waits for it' : undefined;
}

/** No traffic is served yet. The readiness check shows the wait, and an orchestrator would restart the process anyway. */
function isStartUpWait({ lifetime, delay }: RetryConstruct): boolean {
  return lifetime === 'start' || (lifetime === 'process' && delay.kind !== 'none');
}

/** No caller waits for the reconnect loop of a connection that lasts as long as the process. */
function isLongLivedConnection({ form, purpose, lifetime }: RetryConstruct): boolean {
  return form === 'reconnect' || (purpose === 'connection' && lifetime === 'process');
}

function judgeReconnect(retry: RetryConstruct): SiteVerdict<MessageId> {
  const { location, delay, what, library, related } = retry;
  if (delay.kind === 'unknown') return unknown(location, delay);
  if (delay.kind === 'growing' || delay.kind === 'server-directed')
    return holds(location, 'a long-lived connection that reconnects with backoff');
  if (isSlowEnoughToRunForever(retry)) return holds(location, 'a long-lived connection that reconnects at a low rate');
  if (retry.unsupported?.backoff === true) return unknown(location, { reason: 'the library has no backoff option' });
  return breaks(
    location,
    'keeper',
    { what, library: library?.title ?? '' },
    {
      related,
      yieldsTo: { rules: ['require-backoff'], at: [location] },
      ...lowIfPerProcess(retry),
    },
  );
}

function breaksAt(retry: RetryConstruct): SiteVerdict<MessageId> {
  const { location, what, library, purpose, remedy, related } = retry;
  const data = {
    what,
    library: library?.title ?? '',
    remedy: remedy?.limit ?? withMeans(cures.retryLimit.variants[purpose === 'contention' ? 'lock' : 'rethrow'], remedy?.means?.limit),
  };
  return breaks(location, purpose === 'contention' ? 'contention' : 'endless', data, { related, ...lowIfPerProcess(retry) });
}

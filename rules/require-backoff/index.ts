import { cures } from '../shared/advice/cures.ts';
import { breaks, defineRule, duration, holds, notApplicable, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
import { lowIfPerProcess, mayNeverEnd } from '../shared/harm/low-severity.ts';
import { retryNotes, withMeans } from '../shared/advice/retry-notes.ts';
import { whySlowEnough } from '../shared/judges/slow-retries.ts';
import { doubtedVerdict, isSpentInShortOutage, judgeStoredBackoff } from '../shared/judges/stored-retries.ts';
import type { Delay, RetryConstruct, StoredRetry } from '../../src/link/program-facts.ts';

export type MessageId = 'none' | 'partly' | 'seconds' | 'constant' | 'random' | 'branch' | 'spent';

export default defineRule<object, MessageId>({
  id: 'require-backoff',
  description: 'Require a growing delay between retry attempts.',
  question: 'Does every retry wait longer after each failure?',
  fallacy: 'the network is reliable',
  severity: 'high',
  preset: 'recommended',
  items: ['3.2'],
  messages: {
    none: {
      what: 'The retry has no delay between attempts{times}.',
      why: 'Immediate retries add load to a service that is already failing.',
      fix: '{remedy}',
    },
    partly: {
      what: 'The retry has no delay after some failures{times}.',
      why: 'Immediate retries add load to a service that is already failing.',
      fix: '{remedy}',
    },
    seconds: {
      what: 'The retry delay is in seconds where milliseconds are expected{times}.',
      why: 'Immediate retries add load to a service that is already failing.',
      fix: cures.backoff.variants.seconds,
    },
    constant: {
      what: 'The retry waits a fixed {figure} with no backoff{times}.',
      why: 'The load on a failing service never eases, which slows its recovery.',
      fix: '{remedy}',
    },
    random: {
      what: 'The retry delay is random but never grows{times}.',
      why: 'The load on a failing service never eases, which slows its recovery.',
      fix: '{remedy}',
    },
    branch: {
      what: 'The retry waits a fixed {figure} at line {line}{times}.',
      why: 'The other branches back off, but this kind of failure is retried at full rate.',
      fix: '{remedy}',
    },
    spent: {
      what: 'A failed {item} is given up after only {figure}{times}.',
      why: 'An outage as short as a restart uses up every attempt, and the work is never done.',
      fix: '{remedy}',
    },
  },
  judge: ({ retries }) => retries.map(judgeRetry),
});

const exemptPurposes: Partial<Record<RetryConstruct['purpose'], string>> = {
  contention: 'it waits for a lock and does not retry a failure',
  credentials: 'it retries only after rejected credentials',
};

function judgeRetry(retry: RetryConstruct): SiteVerdict<MessageId> {
  const { location, purpose, attempts, stored } = retry;
  if (stored !== undefined) return judgeStored(retry, stored);
  if (retry.loopback === true) return notApplicable(location, 'it calls only this machine');
  if (retry.failover === true) return notApplicable(location, 'each attempt takes the next API key, so it is a failover');
  const exemption = exemptPurposes[purpose];
  if (exemption !== undefined) return notApplicable(location, exemption);
  if (purpose === 'local-conflict' && attempts.kind === 'endless')
    return unknown(location, { reason: 'the number of competing writers is unknown' });
  const reason = whyFewEnough(retry) ?? whyStartUpWait(retry) ?? whySlowEnough(retry);
  const verdict = reason === undefined ? judgeDelay(retry) : holds(location, reason);
  return (verdict.verdict === 'holds' ? doubtedVerdict(retry, 'require-backoff') : undefined) ?? verdict;
}

function judgeStored(retry: RetryConstruct, stored: StoredRetry): SiteVerdict<MessageId> {
  if (!isSpentInShortOutage(stored)) return doubtedVerdict(retry, 'require-backoff') ?? judgeStoredBackoff(retry, stored);
  const data = { ...messageData(retry, stored.spentWithinMs), item: stored.in, remedy: cures.backoff.variants[stored.in] };
  return breaks(retry.location, 'spent', data, { severity: 'medium', related: retry.related });
}

function whyStartUpWait({ lifetime }: RetryConstruct): string | undefined {
  return lifetime === 'start' ? 'it waits for a dependency at start-up, at a low rate' : undefined;
}

function judgeDelay(retry: RetryConstruct): SiteVerdict<MessageId> {
  const { location, delay, jitter } = retry;
  switch (delay.kind) {
    case 'growing':
      return holds(location, `the delay grows${delay.capMs === undefined ? '' : ` up to ${duration(delay.capMs)}`}`);
    case 'server-directed':
      return holds(location, 'the server sets the delay');
    case 'unknown':
      return unknown(location, delay);
    default: {
      const reason = delay.kind === 'constant' && jitter.kind === 'yes' ? whyRandomIsEnough(retry) : undefined;
      return reason === undefined ? judgeFlat(retry, delay) : holds(location, reason);
    }
  }
}

/** With at most two random delays, growth makes no difference to the load on the server. */
function whyRandomIsEnough({ purpose, attempts }: RetryConstruct): string | undefined {
  if (purpose === 'local-conflict') return 'a random delay is enough for a database conflict';
  return attempts.kind === 'finite' && (attempts.count ?? Infinity) <= 3 ? 'at most three attempts, with a random delay' : undefined;
}

/** One extra attempt adds little load, and a conflict inside one database is soon over. */
function whyFewEnough({ attempts, purpose, healthCheck }: RetryConstruct): string | undefined {
  if (attempts.kind !== 'finite' || attempts.count === undefined) return undefined;
  if (attempts.count <= 1) return 'it makes only one attempt';
  if (attempts.count === 2) return 'it retries only once';
  if (healthCheck === true && attempts.count <= 3) return 'a health check with at most three attempts';
  return purpose === 'local-conflict' && attempts.count <= 5 ? 'at most five attempts on a database conflict' : undefined;
}

type FlatDelay = Extract<Delay, { kind: 'none' | 'constant' }>;

const HAND_WRITTEN: readonly RetryConstruct['form'][] = ['loop', 'recursion', 'timer'];

function judgeFlat(retry: RetryConstruct, delay: FlatDelay): SiteVerdict<MessageId> {
  const { location, related, backoffChanges: changes } = retry;
  if (retry.unsupported?.backoff === true) return unknown(location, { reason: 'the library has no backoff option' });
  if (!seemsRemote(retry)) return unknown(location, { reason: 'cannot tell whether the retried call is remote' });
  const notes = [...(retry.remedy?.delayNotes ?? []), ...(delay.kind === 'none' && delay.seconds === true ? [retryNotes.retryAfter] : [])];
  if (retry.remedy?.uncapped === true) notes.push(retryNotes.uncapped);
  if (retry.purpose === 'connection' && HAND_WRITTEN.includes(retry.form)) notes.push(retryNotes.reset);
  const more = { changes, notes, severity: severityOf(retry), ...lowIfPerProcess(retry) };
  if (delay.kind === 'none') return breaks(location, noDelayMessage(delay), messageData(retry), { ...more, related });
  const { branch } = delay;
  const ms = delay.least === true ? undefined : delay.ms;
  if (branch) {
    const data = { ...messageData(retry, ms), line: String(branch.start.line) };
    return breaks(location, 'branch', data, {
      ...more,
      related: [{ location: branch, message: 'this branch does not back off' }, ...related],
    });
  }
  return breaks(location, retry.jitter.kind === 'yes' ? 'random' : 'constant', messageData(retry, ms), { ...more, related });
}

/** Up to this many attempts, the limit itself keeps the extra load moderate. */
const FEW_ATTEMPTS = 4;

function severityOf({ attempts, delay, purpose }: RetryConstruct): 'low' | 'medium' | 'high' {
  // The delay caps the rate of the extra load, and the limit its duration.
  if (delay.kind === 'constant' && attempts.kind === 'finite' && !mayNeverEnd(attempts)) return 'low';
  if (attempts.kind === 'finite' && (attempts.count ?? Infinity) <= FEW_ATTEMPTS) return 'medium';
  return delay.kind === 'constant' && (purpose === 'connection' || purpose === 'local-conflict') ? 'medium' : 'high';
}

/**
 * An unresolved call is presumed remote if the retry sleeps between attempts, or if it counts attempts and either retries every error or
 * is recursive.
 */
function seemsRemote({ purpose, delay, form, attempts, retries, countsOthers }: RetryConstruct): boolean {
  if (purpose !== 'unknown' || (delay.kind !== 'none' && form !== 'timer')) return true;
  return attempts.kind === 'finite' && attempts.by === 'count' && (retries === 'all' || form === 'recursion') && countsOthers !== true;
}

function noDelayMessage({ seconds, partly }: Extract<Delay, { kind: 'none' }>): MessageId {
  return seconds === true ? 'seconds' : partly === true ? 'partly' : 'none';
}

function messageData({ what, library, attempts, delay, jitter, remedy }: RetryConstruct, ms?: number): Readonly<Record<string, string>> {
  const cure = delay.kind === 'none' ? 'missing' : jitter.kind === 'yes' ? 'random' : 'fixed';
  return {
    what,
    library: library?.title ?? '',
    times: attemptsNote(attempts),
    figure: ms === undefined ? 'delay' : duration(ms),
    remedy: remedy?.backoff ?? withMeans(cures.backoff.variants[cure], remedy?.means?.backoff),
  };
}

const boundNotes = { count: '', time: ' (until its time limit)', signal: ' (until cancelled)' } as const;

function attemptsNote(attempts: RetryConstruct['attempts']): string {
  if (attempts.kind === 'endless') return ' (no attempt limit)';
  if (attempts.kind !== 'finite') return '';
  if (attempts.count !== undefined) return ` (up to ${String(attempts.count)} attempts)`;
  return boundNotes[attempts.by];
}

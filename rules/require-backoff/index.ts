import { breaks, defineRule, duration, holds, notApplicable, unknown, type SiteVerdict } from '../define-rule.ts';
import { whyUnhurried } from '../unhurried.ts';
import type { Delay, RetryConstruct } from '../../src/link/program-facts.ts';

export type MessageId = 'none' | 'partly' | 'seconds' | 'constant' | 'random' | 'branch';

export default defineRule<object, MessageId>({
  id: 'require-backoff',
  description: 'Require a growing delay between the attempts of a retry.',
  question: 'Does every retry wait longer after each failure?',
  fallacy: 'the network is reliable',
  severity: 'high',
  preset: 'recommended',
  items: ['3.2'],
  messages: {
    none: {
      what: 'What failed is tried again at once by {what}, {times}.',
      why: 'A peer that is down because of its load gets that load again, many times over, and stays down.',
      fix: '{remedy}.',
    },
    partly: {
      what: 'After some failures {what} waits, and after others it tries again at once, {times}.',
      why: 'A peer that is down because of its load gets that load again, many times over, and stays down.',
      fix: '{remedy}, on every way round.',
    },
    seconds: {
      what: 'What failed is tried again by {what} after next to no time, {times}: the delay is given in seconds, and milliseconds are meant.',
      why: 'A peer that is down because of its load gets that load again, many times over, and stays down.',
      fix: 'Multiply it by 1000. {remedy}.',
    },
    constant: {
      what: 'What failed is tried again by {what} after the same delay each time{figure}, {times}.',
      why: 'A peer that needs a minute to recover is asked as often in the last second as in the first.',
      fix: '{remedy}.',
    },
    random: {
      what: 'What failed is tried again by {what} after a random delay that never grows, {times}.',
      why: 'A peer that needs a minute to recover is asked as often in the last second as in the first.',
      fix: '{remedy}.',
    },
    branch: {
      what: 'In its branch at line {line}, {what} waits the same time after each failure{figure}, {times}.',
      why: 'A lasting failure of that kind is repeated at full pace, although the other branches back off.',
      fix: '{remedy} in that branch too.',
    },
  },
  options: {
    schema: { type: 'object', properties: {}, additionalProperties: false },
    defaults: {},
  },
  judge: ({ retries }) => retries.map(judgeRetry),
});

const otherReasons: Partial<Record<RetryConstruct['purpose'], string>> = {
  contention: 'it waits for a lock: nothing has failed',
  credentials: 'nothing was down: the credentials were refused',
};

function judgeRetry(retry: RetryConstruct): SiteVerdict<MessageId> {
  const { location, purpose, attempts } = retry;
  const other = otherReasons[purpose];
  if (other !== undefined) return notApplicable(location, other);
  if (purpose === 'local-conflict' && attempts.kind === 'endless') return unknown(location, { reason: 'how many writers meet there cannot be told' });
  const enough = whyFewEnough(retry) ?? whyAtStart(retry) ?? whyUnhurried(retry);
  return enough === undefined ? judgeDelay(retry) : holds(location, enough);
}

function whyAtStart({ lifetime }: RetryConstruct): string | undefined {
  return lifetime === 'start' ? 'a process that starts waits for what it needs, at an unhurried pace' : undefined;
}

function judgeDelay(retry: RetryConstruct): SiteVerdict<MessageId> {
  const { location, delay, jitter } = retry;
  switch (delay.kind) {
    case 'growing': return holds(location, `the delay grows${delay.capMs === undefined ? '' : ` up to ${duration(delay.capMs)}`}`);
    case 'server-directed': return holds(location, 'the server says when to come again');
    case 'unknown': return unknown(location, delay);
    default: {
      const enough = delay.kind === 'constant' && jitter.kind === 'yes' ? whyRandomIsEnough(retry) : undefined;
      return enough === undefined ? judgeFlat(retry, delay) : holds(location, enough);
    }
  }
}

/** Of two delays that are drawn, that the second be longer makes no difference to the peer. */
function whyRandomIsEnough({ purpose, attempts }: RetryConstruct): string | undefined {
  if (purpose === 'local-conflict') return 'a random delay is enough for a local conflict';
  return attempts.kind === 'finite' && (attempts.count ?? Infinity) <= 3 ? 'up to three attempts, after a random delay' : undefined;
}

/** One extra attempt adds little load, and a conflict inside one database is soon over. */
function whyFewEnough({ attempts, purpose, healthCheck }: RetryConstruct): string | undefined {
  if (attempts.kind !== 'finite' || attempts.count === undefined) return undefined;
  if (attempts.count <= 1) return 'it is done once';
  if (attempts.count === 2) return 'one extra attempt';
  if (healthCheck === true && attempts.count <= 3) return 'up to three pings of a health check';
  return purpose === 'local-conflict' && attempts.count <= 5 ? 'up to five attempts at a local conflict' : undefined;
}

type Flat = Extract<Delay, { kind: 'none' | 'constant' }>;

function judgeFlat(retry: RetryConstruct, delay: Flat): SiteVerdict<MessageId> {
  const { location, related, purpose } = retry;
  if (!triesPeer(retry)) return unknown(location, { reason: 'whether anything remote is tried again cannot be told' });
  if (delay.kind === 'none') return breaks(location, withoutDelay(delay), wordsOf(retry), { related });
  const { branch } = delay;
  const ms = delay.least === true ? undefined : delay.ms;
  const more = { severity: purpose === 'connection' || purpose === 'local-conflict' ? 'medium' : 'high' } as const;
  if (branch) {
    const data = { ...wordsOf(retry, ms), line: String(branch.start.line) };
    return breaks(location, 'branch', data, { ...more, related: [{ location: branch, message: 'this branch does not back off' }, ...related] });
  }
  return breaks(location, retry.jitter.kind === 'yes' ? 'random' : 'constant', wordsOf(retry, ms), { ...more, related });
}

/** Of a call that cannot be seen through: who waits before the next attempt waits for somebody else, and so does who counts attempts at whatever is thrown. */
function triesPeer({ purpose, delay, form, attempts, retries, countsOthers }: RetryConstruct): boolean {
  if (purpose !== 'unknown' || (delay.kind !== 'none' && form !== 'timer')) return true;
  return attempts.kind === 'finite' && attempts.by === 'count' && (retries === 'all' || form === 'recursion') && countsOthers !== true;
}

function withoutDelay({ seconds, partly }: Extract<Delay, { kind: 'none' }>): MessageId {
  return seconds === true ? 'seconds' : partly === true ? 'partly' : 'none';
}

function wordsOf({ what, library, attempts, remedy }: RetryConstruct, ms?: number): Readonly<Record<string, string>> {
  return {
    what,
    library: library?.title ?? '',
    times: timesOf(attempts),
    figure: ms === undefined ? '' : ` (${duration(ms)})`,
    remedy: remedy?.backoff === undefined ? 'Double the delay after each failure, up to a cap, and spread it at random' : `Write ${remedy.backoff}`,
  };
}

const ends = { count: 'as often as it is told', time: 'until its time is up', signal: 'until somebody ends it' } as const;

function timesOf(attempts: RetryConstruct['attempts']): string {
  if (attempts.kind === 'endless') return 'without end';
  if (attempts.kind !== 'finite') return 'as often as it is told';
  if (attempts.count !== undefined) return `up to ${String(attempts.count)} attempts in all`;
  return ends[attempts.by];
}

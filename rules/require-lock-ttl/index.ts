import { breaks, defineRule, duration, holds, notApplicable, unknown, type SiteVerdict } from '../define-rule.ts';
import type { LockAcquisition } from '../../src/link/program-facts.ts';

export type MessageId = 'none' | 'later' | 'row';

export default defineRule<object, MessageId>({
  id: 'require-lock-ttl',
  description: 'Require that every distributed lock expires or ends with its session.',
  question: 'Does every lock become free when its holder is gone?',
  fallacy: 'coordination',
  severity: 'high',
  preset: 'recommended',
  items: ['7.1'],
  messages: {
    none: {
      what: '{what} takes a lock that never expires{because}.',
      why: 'A holder that crashes, or is deployed over, leaves it locked for everybody until a person removes it.',
      fix: "Give it a time to live in the same command that takes it, such as SET key owner NX PX 30000, longer than the work.",
    },
    later: {
      what: '{what} takes a lock that expires only by a second command.',
      why: 'A holder that crashes between the two leaves it locked for everybody until a person removes it.',
      fix: "Give it its time to live in the command that takes it, such as SET key owner NX PX 30000.",
    },
    row: {
      what: '{what} takes a lock row that nothing frees but its holder{because}.',
      why: 'A holder that crashes leaves the row, and everybody else waits until a person deletes it.',
      fix: 'Store when it expires, by the clock of the database, and let the next holder take an expired row over.',
    },
  },
  options: {
    schema: { type: 'object', properties: {}, additionalProperties: false },
    defaults: {},
  },
  judge: ({ locks }) => locks.map(judgeLock),
});

function judgeLock(lock: LockAcquisition): SiteVerdict<MessageId> {
  const { location, purpose, scope, ttl } = lock;
  if (purpose === 'claim') return notApplicable(location, 'a claim that is meant to stay, no lock');
  if (purpose === 'for-callers' && !isSetLater(lock)) return notApplicable(location, 'judged where its callers take it');
  if (scope === 'session' || scope === 'transaction') return holds(location, `it ends with its ${scope}`);
  switch (ttl.kind) {
    case 'finite': return holds(location, ttl.ms === undefined ? 'it expires' : `it expires after ${duration(ttl.ms)}`);
    case 'bound': return holds(location, 'it ends with its holder');
    case 'unknown': return unknown(location, ttl);
    case 'none': return judgeEndless(lock, ttl);
  }
}

const isSetLater = ({ ttl, related }: LockAcquisition) => ttl.kind === 'none' && ttl.later === true && related.length === 0;

type Endless = Extract<LockAcquisition['ttl'], { kind: 'none' }>;

function judgeEndless({ location, scope, what, library, purpose, related }: LockAcquisition, { why, later }: Endless): SiteVerdict<MessageId> {
  const data = { what, library: library.title, because: why === undefined ? '' : `: ${why}` };
  return breaks(location, scope === 'row' ? 'row' : later === true ? 'later' : 'none', data, {
    related,
    // No caller can make one command of the helper's two.
    ...(later === true && related.length > 0 && { yieldsTo: { rules: ['require-lock-ttl'], at: related.map((one) => one.location) } }),
    // The election speaks for the lock that it is made of.
    ...(purpose === 'leadership' && { yieldsTo: { rules: ['no-homegrown-leader-election'], at: [location] } }),
  });
}

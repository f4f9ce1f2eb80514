import { cures } from '../shared/advice/cures.ts';
import { quoted } from '../shared/advice/code-names.ts';
import { breaks, defineRule, duration, holds, notApplicable, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
import type { ClaimSite, LockAcquisition, TwoStepLock } from '../../src/link/program-facts.ts';
import { judgeLocks } from '../shared/core/verdicts.ts';
import { expiringLockExample, newExpiryNotes } from './advice.ts';

export type MessageId = 'none' | 'later' | 'row' | 'session' | 'claim' | 'ignoredFlags' | 'unreadReply';

export default defineRule<object, MessageId>({
  id: 'require-lock-ttl',
  description: 'Require that every distributed lock expires or ends with its session.',
  question: 'Is every lock freed when its holder dies?',
  fallacy: 'coordination',
  severity: 'high',
  preset: 'recommended',
  items: ['7.1'],
  messages: {
    none: {
      what: '`{what}` takes a lock that never expires{because}.',
      why: 'If the holder crashes, the lock stays until someone removes it.',
      fix: cures.lockExpiry.variants.ttl,
    },
    later: {
      what: '`{what}` takes a lock whose TTL is set by a separate command.',
      why: 'A crash between the two leaves the lock until someone removes it.',
      fix: cures.lockExpiry.variants.sameCommand,
    },
    ignoredFlags: {
      what: '`{what}` passes positional {flags}, which {library} ignores.',
      why: 'Without `NX` every caller gets the lock, and without a TTL it never expires.',
      fix: cures.lockExpiry.variants.optionsObject,
    },
    unreadReply: {
      what: '`{what}` takes a lock, and nothing reads its reply.',
      why: 'A refusal is no error, so every caller goes on as the holder.',
      fix: cures.fence.variants.atomicLock,
    },
    session: {
      what: '`{what}` takes a lock with a session that has no TTL.',
      why: 'The session lasts as long as the agent, so the lock stays after its holder crashes.',
      fix: cures.lockExpiry.variants.session,
    },
    claim: {
      what: '`{callee}` marks a job as `{state}`, and nothing frees an abandoned one.',
      why: 'If the worker crashes, the job is never finished.',
      fix: cures.lockExpiry.variants.job,
    },
    row: {
      what: '`{what}` takes a lock row that never expires{because}.',
      why: 'If the holder crashes, the row blocks others until someone deletes it.',
      fix: cures.lockExpiry.variants.row,
    },
  },
  judge: ({ locks, twoStepLocks, claims = [], unreadLockReplies = [] }) => [
    ...judgeLocks(locks, (lock) => judgeFlags(lock) ?? judgeLock(lock)),
    ...twoStepLocks.flatMap(judgeTwoSteps),
    ...claims.flatMap(judgeClaim),
    ...unreadLockReplies.map(({ location, callee }) => breaks(location, 'unreadReply', { what: callee })),
  ],
});

function judgeFlags({ location, what, library, purpose, ignoredFlags, related }: LockAcquisition): SiteVerdict<MessageId> | undefined {
  if (ignoredFlags === undefined || purpose === 'for-callers') return undefined;
  return breaks(location, 'ignoredFlags', { what, library: library.title, flags: ignoredFlags.map(quoted).join(' and ') }, { related });
}

function judgeClaim({ location, callee, state, polledAt, recovery, isLock }: ClaimSite): readonly SiteVerdict<MessageId>[] {
  if (polledAt === undefined || isLock) return [];
  if (recovery === 'unknown') return [unknown(location, { reason: 'nothing was proved to free an old claim' })];
  if (recovery !== 'none') return [holds(location, 'an abandoned claim is freed')];
  const isOwnPoll = polledAt.path === location.path && polledAt.start.offset === location.start.offset;
  const related = isOwnPoll ? [] : [{ location: polledAt, message: 'waiting rows are polled here' }];
  return [breaks(location, 'claim', { callee, state }, { severity: 'medium', related })];
}

type Lock = Pick<LockAcquisition, 'location' | 'what' | 'library' | 'purpose' | 'scope' | 'ttl' | 'related' | 'sessionExpires'>;

function judgeTwoSteps({ ttl, ...lock }: TwoStepLock): readonly SiteVerdict<MessageId>[] {
  return ttl === undefined ? [] : [judgeLock({ ...lock, ttl, purpose: 'mutual-exclusion', scope: 'lease', related: [] })];
}

function judgeLock(lock: Lock): SiteVerdict<MessageId> {
  const { location, purpose, scope, ttl } = lock;
  if (purpose === 'claim') return notApplicable(location, `a permanent claim, not a lock. ${cures.permanentClaim.fix}`);
  if (purpose === 'for-callers' && !isSetLater(lock)) return notApplicable(location, 'it is checked at each caller');
  const mayOutliveHolder = lock.sessionExpires === true && ttl.kind !== 'bound';
  if ((scope === 'session' || scope === 'transaction') && !mayOutliveHolder) return holds(location, `it ends with its ${scope}`);
  switch (ttl.kind) {
    case 'finite':
      return holds(location, ttl.ms === undefined ? 'it expires' : `it expires after ${duration(ttl.ms)}`);
    case 'bound':
      return holds(location, 'it ends with its holder');
    case 'unknown':
      return unknown(location, ttl);
    case 'none':
      return judgeEndless(lock, ttl);
  }
}

const isSetLater = ({ ttl, related }: Lock) => ttl.kind === 'none' && ttl.later === true && related.length === 0;

type Endless = Extract<LockAcquisition['ttl'], { kind: 'none' }>;

function judgeEndless({ location, scope, what, library, purpose, related }: Lock, { why, later }: Endless): SiteVerdict<MessageId> {
  const data = {
    what,
    library: library.title,
    example: expiringLockExample(library),
    because: why === undefined ? '' : `: ${why}`,
  };
  const messageId = scope === 'row' || scope === 'session' ? scope : later === true ? 'later' : 'none';
  return breaks(location, messageId, data, {
    related,
    ...((messageId === 'none' || messageId === 'row') && { notes: newExpiryNotes(library) }),
    // The two commands are in a helper, so the fix belongs there and not at its callers.
    ...(later === true && related.length > 0 && { yieldsTo: { rules: ['require-lock-ttl'], at: related.map((one) => one.location) } }),
    // If the lock implements a leader election, the finding about the election covers it.
    ...(purpose === 'leadership' && { yieldsTo: { rules: ['no-homegrown-leader-election'], at: [location] } }),
  });
}

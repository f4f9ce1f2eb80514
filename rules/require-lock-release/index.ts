import { cures } from '../shared/advice/cures.ts';
import { quoted } from '../shared/advice/code-names.ts';
import { breaks, defineRule, duration, holds, notApplicable, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
import type { LockAcquisition, Note } from '../../src/link/program-facts.ts';

export type MessageId = 'somePaths' | 'gone' | 'never' | 'pooled' | 'pooledUnlock';

export default defineRule<object, MessageId>({
  id: 'require-lock-release',
  description: 'Require that a lock is released on every path, failures included.',
  question: 'Is every lock released on every path out of its critical section?',
  fallacy: 'coordination',
  severity: 'high',
  preset: 'recommended',
  items: ['7.4'],
  messages: {
    gone: {
      what: 'Line {line} releases the lock with a method that {library} has removed.',
      why: 'The call throws, and other processes wait {until}.',
      fix: 'Call {instead}.',
    },
    somePaths: {
      what: 'The lock of `{what}` stays held if line {line} throws or exits.',
      why: 'Other processes then wait {until}.',
      fix: cures.lockExpiry.variants.release,
    },
    pooled: {
      what: '`{what}` takes a session lock through a pool.',
      why: 'The unlock may run on another connection, and then the lock stays held.',
      fix: cures.sessionLock.variants.pooled,
    },
    pooledUnlock: {
      what: 'Line {line} unlocks through a pool, not on the connection that locked.',
      why: 'On another connection the unlock does nothing, so the lock stays held.',
      fix: cures.sessionLock.variants.pooledUnlock,
    },
    never: {
      what: '`{what}` takes a lock that is never released.',
      why: 'It stays held until its connection closes, which in a pool may be never.',
      fix: cures.sessionLock.fix,
    },
  },
  judge: ({ locks }) => locks.map(judgeLock),
});

const FAILED_UNLOCK: Note = {
  tag: 'failed unlock',
  text: 'Close the connection if the unlock fails, as it does inside a failed transaction.',
};

/** The session of a coordination service is no database connection. */
function notesFor({ scope, sessionExpires }: LockAcquisition): readonly Note[] {
  return scope === 'session' && sessionExpires !== true ? [FAILED_UNLOCK] : [];
}

function judgeLock(lock: LockAcquisition): SiteVerdict<MessageId> {
  const { location, purpose, release, ttl, what, library, related } = lock;
  if ((purpose === 'cooldown' || purpose === 'claim') && release.kind !== 'unknown')
    return notApplicable(location, 'left to expire on purpose');
  if (purpose === 'leadership') return notApplicable(location, 'held for as long as its holder runs');
  const isJobLease = lock.workRow === 'picked' && ttl.kind === 'finite';
  if (isJobLease) return notApplicable(location, "nobody waits for a job's lease, and its expiry is the pause before the next attempt");
  const notes = notesFor(lock);
  switch (release.kind) {
    case 'unknown':
      return unknown(location, release);
    case 'some-paths': {
      const until =
        ttl.kind === 'finite' ? 'until the lock expires' : ttl.kind === 'none' ? 'forever' : 'until the lock expires or its session ends';
      const expiry = ttl.kind === 'finite' && { expiry: ttl.ms === undefined ? '' : duration(ttl.ms) };
      const data = { what, library: library.title, line: String(release.leak.start.line), until, ...expiry };
      if (release.onPool === true)
        return breaks(location, 'pooledUnlock', data, {
          notes,
          related: [{ location: release.leak, message: 'this may run on another connection' }, ...related],
        });
      if (release.instead !== undefined)
        return breaks(
          location,
          'gone',
          { ...data, instead: quoted(release.instead) },
          { related: [{ location: release.leak, message: 'this does not release the lock' }, ...related] },
        );
      return breaks(location, 'somePaths', data, {
        notes,
        related: [{ location: release.leak, message: 'exits without releasing the lock' }, ...related],
      });
    }
    case 'other-connection':
      return breaks(location, 'pooled', { what }, { related, notes });
    case 'never':
      return judgeNever(lock, notes);
    default:
      return holds(location, `released by ${release.kind === 'every-path' ? 'every path' : release.kind}`);
  }
}

function judgeNever({ location, scope, what, library, related }: LockAcquisition, notes: readonly Note[]): SiteVerdict<MessageId> {
  if (scope === 'transaction') return holds(location, 'it ends with its transaction');
  if (scope === 'session') return breaks(location, 'never', { what, library: library.title }, { related, notes });
  return unknown(location, { reason: 'no release was found, and nothing shows that the lock is meant to stay' });
}

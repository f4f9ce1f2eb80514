import { cures } from '../cures.ts';
import { breaks, defineRule, holds, notApplicable, unknown, type SiteVerdict } from '../define-rule.ts';
import type { LockAcquisition } from '../../src/link/program-facts.ts';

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
      what: '{what} takes a lock that line {line} fails to release: this version of {library} has no such method.',
      why: 'The call throws, and other processes wait {until}.',
      fix: 'Call {instead}.',
    },
    somePaths: {
      what: '{what} takes a lock that is not released if the code throws or exits at line {line}.',
      why: 'Other processes then wait {until}.',
      fix: cures.lockExpiry.variants.release,
    },
    pooled: {
      what: '{what} takes a session lock through a pool, so the release may run on a different connection.',
      why: 'The lock then stays held by a pooled connection and blocks other processes.',
      fix: cures.sessionLock.variants.pooled,
    },
    pooledUnlock: {
      what: '{what} takes a session lock on one connection, but line {line} sends the unlock through a pool.',
      why: 'On another connection the unlock does nothing, so the lock stays held and blocks other processes.',
      fix: cures.sessionLock.variants.pooledUnlock,
    },
    never: {
      what: '{what} takes a lock that is never released.',
      why: 'It is held until its connection closes, and a pooled connection can live as long as the process.',
      fix: cures.sessionLock.fix,
    },
  },
  options: {
    schema: { type: 'object', properties: {}, additionalProperties: false },
    defaults: {},
  },
  judge: ({ locks }) => locks.map(judgeLock),
});

function judgeLock(lock: LockAcquisition): SiteVerdict<MessageId> {
  const { location, purpose, release, ttl, what, library, related } = lock;
  if ((purpose === 'cooldown' || purpose === 'claim') && release.kind !== 'unknown')
    return notApplicable(location, 'left to expire on purpose');
  if (purpose === 'leadership') return notApplicable(location, 'held for as long as its holder runs');
  switch (release.kind) {
    case 'unknown':
      return unknown(location, release);
    case 'some-paths': {
      const until =
        ttl.kind === 'finite' ? 'until the lock expires' : ttl.kind === 'none' ? 'forever' : 'until the lock expires or its session ends';
      const data = { what, library: library.title, line: String(release.leak.start.line), until };
      if (release.onPool === true)
        return breaks(location, 'pooledUnlock', data, {
          related: [{ location: release.leak, message: 'this may run on another connection' }, ...related],
        });
      if (release.instead !== undefined)
        return breaks(
          location,
          'gone',
          { ...data, instead: release.instead },
          { related: [{ location: release.leak, message: 'this does not release the lock' }, ...related] },
        );
      return breaks(location, 'somePaths', data, {
        related: [{ location: release.leak, message: 'exits without releasing the lock' }, ...related],
      });
    }
    case 'other-connection':
      return breaks(location, 'pooled', { what }, { related });
    case 'never':
      return judgeNever(lock);
    default:
      return holds(location, `released by ${release.kind === 'every-path' ? 'every path' : release.kind}`);
  }
}

function judgeNever({ location, scope, what, library, related }: LockAcquisition): SiteVerdict<MessageId> {
  if (scope === 'transaction') return holds(location, 'it ends with its transaction');
  if (scope === 'session') return breaks(location, 'never', { what, library: library.title }, { related });
  return unknown(location, { reason: 'no release was found, and nothing shows that the lock is meant to stay' });
}

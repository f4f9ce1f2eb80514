import { breaks, defineRule, holds, unknown, type SiteVerdict } from '../define-rule.ts';
import type { LockAcquisition, LockRelease, TwoStepLock } from '../../src/link/program-facts.ts';

export type MessageId = 'plainDelete' | 'constantOwner' | 'readThenDelete';

type Why = Extract<LockRelease['owner'], { kind: 'unchecked' }>['why'];

const MESSAGES: Readonly<Record<Why, MessageId>> = {
  'plain-delete': 'plainDelete',
  'constant-owner': 'constantOwner',
  'read-then-delete': 'readThenDelete',
};

export default defineRule<object, MessageId>({
  id: 'require-lock-owner-check',
  description: 'Require that a lock is released only by its holder.',
  question: 'Can a lock be released by its holder alone?',
  fallacy: 'coordination',
  severity: 'high',
  preset: 'recommended',
  items: ['7.3'],
  messages: {
    plainDelete: {
      what: '{what} removes the lock, whoever holds it by now.',
      why: 'After its lease has run out this frees the lock of the next holder, and a third comes in beside that one.',
      fix: 'Store a random value when taking it, and delete only if it is still there: compare and delete in one script or one statement ({library}).',
    },
    constantOwner: {
      what: '{what} compares the owner with a value that every holder shares.',
      why: 'The check passes for the lock of somebody else too, so that it is no check.',
      fix: 'Make the owner a random value for each acquisition (randomUUID()), and compare with that.',
    },
    readThenDelete: {
      what: '{what} reads the owner and deletes in a second step.',
      why: 'Between the two the lease can run out and the lock change hands: the delete then frees the next holder.',
      fix: 'Compare and delete in one step: a Lua script, a transaction, or DELETE … WHERE owner = ….',
    },
  },
  options: {
    schema: { type: 'object', properties: {}, additionalProperties: false },
    defaults: {},
  },
  judge: ({ locks, releases, twoStepLocks }) => [...releases.map(judgeRelease), ...locks.flatMap((lock) => judgeLock(lock, releases)), ...twoStepLocks.flatMap(judgeTwoSteps)],
});

function judgeRelease({ location, owner, what, library, related, elects }: LockRelease): SiteVerdict<MessageId> {
  switch (owner.kind) {
    case 'checked': return holds(location, 'the owner is checked in the same step');
    case 'unknown': return unknown(location, owner);
    case 'unchecked': return breaks(location, MESSAGES[owner.why], { what, library: library.title }, {
      related,
      // The election speaks for the lock that it is made of.
      ...(elects !== undefined && { yieldsTo: { rules: ['no-homegrown-leader-election'], at: [elects] } }),
    });
  }
}

/** One that its library gives back, or a helper through the library, has no release of its own to judge. */
function judgeLock({ location, ownerChecked, release, library }: LockAcquisition, releases: readonly LockRelease[]): readonly SiteVerdict<MessageId>[] {
  if (ownerChecked !== true || release.kind === 'never' || release.kind === 'unknown') return [];
  const isJudged = releases.some(({ related }) => related.some(({ location: { start } }) => start.offset === location.start.offset));
  return isJudged ? [] : [holds(location, `${library.title} gives it back for its holder alone`)];
}

function judgeTwoSteps({ freed, library, location }: TwoStepLock): readonly SiteVerdict<MessageId>[] {
  if (freed === undefined) return [];
  return [breaks(freed.location, 'plainDelete', { what: freed.what, library: library.title }, { related: [{ location, message: 'the lock is taken here' }] })];
}

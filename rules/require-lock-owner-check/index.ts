import { cures } from '../shared/advice/cures.ts';
import { breaks, defineRule, safeguarded, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
import type { LibraryRef, LockAcquisition, LockRelease, TwoStepLock } from '../../src/link/program-facts.ts';
import { isKv } from '../shared/judges/kv-locks.ts';

export type MessageId = 'plainDelete' | 'constantOwner' | 'readThenDelete' | 'kv';

type Why = Extract<LockRelease['owner'], { kind: 'unchecked' }>['why'];

const MESSAGES: Readonly<Record<Why, MessageId>> = {
  'plain-delete': 'plainDelete',
  'constant-owner': 'constantOwner',
  'read-then-delete': 'readThenDelete',
};

const WITH_EXPIRY = { harm: "Once the lock has expired, this can release the next holder's lock.", expire: 'expire and ' };
const WITHOUT_EXPIRY = { harm: "If a caller that does not hold the lock gets here, this releases the holder's lock.", expire: '' };

export default defineRule<object, MessageId>({
  id: 'require-lock-owner-check',
  description: 'Require that a lock is released only by its holder.',
  question: 'Can a lock be released only by its holder?',
  fallacy: 'coordination',
  severity: 'high',
  preset: 'recommended',
  items: ['7.3'],
  messages: {
    plainDelete: {
      what: '`{what}` releases the lock without checking who holds it.',
      why: '{harm}',
      fix: cures.ownerCheckedRelease.variants.storeToken,
    },
    constantOwner: {
      what: '`{what}` checks an owner value that all holders share.',
      why: 'The check also passes when another process holds the lock.',
      fix: cures.ownerCheckedRelease.variants.randomToken,
    },
    readThenDelete: {
      what: '`{what}` releases the lock in a separate step from the owner check.',
      why: 'The lock can {expire}pass to another holder in between.',
      fix: cures.ownerCheckedRelease.variants.oneStep,
    },
    kv: {
      what: '`{what}` releases the lock, whoever holds it.',
      why: '{harm}',
      fix: cures.durableObjectLock.fix,
    },
  },
  judge: ({ locks, releases, twoStepLocks }) => [
    ...releases.map(judgeRelease),
    ...locks.flatMap((lock) => judgeLock(lock, releases)),
    ...twoStepLocks.flatMap(judgeTwoSteps),
  ],
});

/** A library with neither a module nor a version was inferred from the call alone, and may not be Redis. */
function atomicStepOf({ id, module, version }: LibraryRef): string {
  return /redis|valkey/.test(id) && (module ?? version) !== undefined ? 'Lua script' : 'atomic step';
}

function judgeRelease({ location, owner, what, library, related, elects, neverExpires }: LockRelease): SiteVerdict<MessageId> {
  switch (owner.kind) {
    case 'checked':
      return safeguarded(location, 'the owner is checked atomically');
    case 'unknown':
      return unknown(location, owner);
    case 'unchecked':
      return breaks(
        location,
        isKv(library) ? 'kv' : MESSAGES[owner.why],
        { what, library: library.title, step: atomicStepOf(library), ...(neverExpires === true ? WITHOUT_EXPIRY : WITH_EXPIRY) },
        {
          related,
          // If the lock implements a leader election, the finding about the election covers it.
          ...(elects !== undefined && { yieldsTo: { rules: ['no-homegrown-leader-election'], at: [elects] } }),
        },
      );
  }
}

/** Judges a lock that its library releases, directly or through a helper, and that therefore has no release site. */
function judgeLock(
  { location, ownerChecked, release, library, unseen }: LockAcquisition,
  releases: readonly LockRelease[],
): readonly SiteVerdict<MessageId>[] {
  if (unseen === true) return [unknown(location, { reason: 'the code that releases the lock could not be resolved' })];
  if (ownerChecked !== true || release.kind === 'never' || release.kind === 'unknown') return [];
  const isJudged = releases.some(({ related }) => related.some(({ location: { start } }) => start.offset === location.start.offset));
  return isJudged ? [] : [safeguarded(location, `${library.title} checks the owner on release`)];
}

function judgeTwoSteps({ freed, library, location }: TwoStepLock): readonly SiteVerdict<MessageId>[] {
  if (freed === undefined) return [];
  return [
    breaks(
      freed.location,
      isKv(library) ? 'kv' : 'plainDelete',
      { what: freed.what, library: library.title, step: atomicStepOf(library), ...WITH_EXPIRY },
      { related: [{ location, message: 'the lock is taken here' }] },
    ),
  ];
}

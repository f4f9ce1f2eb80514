import { cures } from '../shared/advice/cures.ts';
import { breaks, defineRule, duration, holds, notApplicable, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
import type { LockAcquisition, SectionTime, TwoStepLock } from '../../src/link/program-facts.ts';
import { judgeLocks } from '../shared/core/verdicts.ts';

export type MessageId = 'longer' | 'endless';

export default defineRule<object, MessageId>({
  id: 'no-lease-shorter-than-work',
  description: 'Disallow a lock that can expire before the work it protects is done.',
  question: 'Does every critical section finish before its lock expires, even in the worst case?',
  fallacy: 'coordination',
  severity: 'high',
  preset: 'recommended',
  items: ['6.4'],
  messages: {
    longer: {
      what: '`{lock}` locks for {ttl}, but the work can take {work}.',
      why: 'Another process can take the lock before the work{formula} ends.',
      fix: cures.longerLease.fix,
    },
    endless: {
      what: '`{call}` has no timeout, so it can outlast {lease}.',
      why: 'One slow response lets another process take the lock during the work.',
      fix: cures.longerLease.variants.timeout,
    },
  },
  judge: ({ locks, twoStepLocks }) => [...judgeLocks(locks, judgeLock), ...twoStepLocks.flatMap(judgeTwoSteps)],
});

function judgeLock(lock: LockAcquisition): SiteVerdict<MessageId> {
  const { location, scope, purpose, ttl, section, extends: extended, ineffectiveRenewal } = lock;
  if (!['lease', 'row'].includes(scope) || purpose !== 'mutual-exclusion')
    return notApplicable(location, 'it is not an expiring lock around a critical section');
  if (!expires(ttl)) return notApplicable(location, 'the lock does not expire');
  const isRenewed = (extended || section.lasts?.extended === true) && ineffectiveRenewal === undefined;
  if (isRenewed) return holds(location, 'the lock is renewed during the work');
  if (lock.endedInTime === true) return holds(location, 'the platform stops the work before the lock expires');
  if (ttl.kind === 'unknown') return unknown(location, ttl);
  const related = ineffectiveRenewal === undefined ? lock.related : [ineffectiveRenewal, ...lock.related];
  const judged = judgeWork({ ...lock, related }, ttl.kind === 'finite' ? ttl.ms : undefined);
  return judged.verdict === 'breaks' && section.effects.some(({ fence }) => fence === 'signal-checked')
    ? unknown(location, { reason: 'the work checks that it still holds the lock, but the lock can expire after the check' })
    : judged;
}

const expires = (ttl: LockAcquisition['ttl']) => (ttl.kind === 'none' ? ttl.later === true : ttl.kind !== 'bound');

function judgeWork(lock: LockAcquisition, ttl: number | undefined): SiteVerdict<MessageId> {
  const { location, section } = lock;
  if ((lock.unseen ?? lock.mayExtend) === true) return unknown(location, { reason: 'cannot tell whether the lock renews itself' });
  if (section.lasts === undefined) return unknown(location, { reason: 'the work under the lock could not be resolved' });
  if (section.open === true) return unknown(location, { reason: 'no release was found, so it may be a throttle' });
  return judgeSection(lock, ttl, section, section.lasts);
}

function judgeTwoSteps(lock: TwoStepLock): readonly SiteVerdict<MessageId>[] {
  const { lease } = lock;
  return lease?.ttl.kind === 'finite' && !lease.lasts.extended
    ? [judgeSection({ ...lock, related: [] }, lease.ttl.ms, lock, lease.lasts)]
    : [];
}

type Site = Pick<LockAcquisition, 'location' | 'what' | 'related'>;
type Section = Pick<LockAcquisition['section'], 'effects' | 'complete' | 'unresolved' | 'looksUp'>;

function judgeSection(lock: Site, ttl: number | undefined, section: Section, lasts: SectionTime): SiteVerdict<MessageId> {
  const judged = ttl === undefined ? judgeUnresolvedTtl(lock, lasts) : judgeDuration(lock, ttl, lasts);
  if (judged.verdict === 'holds' && lasts.truncated)
    return unknown(lock.location, { reason: 'the calls under the lock are too many or too deep to follow' });
  if (judged.verdict === 'holds' && lasts.ms === 0 && !section.complete)
    return unknown(lock.location, { reason: 'the critical section calls code that could not be resolved', unresolved: section.unresolved });
  return judged.verdict === 'breaks' && isSafeToOverlap(section)
    ? unknown(lock.location, { reason: 'nothing shows that two concurrent holders would do harm' })
    : judged;
}

/** The section only looks something up, deletes, or writes with a version check, so the lock only avoids duplicate work. */
function isSafeToOverlap({ effects, looksUp }: Section): boolean {
  return (
    looksUp === true ||
    (effects.length > 0 &&
      effects.every(({ deletes, effect, fence }) => deletes === true || (effect === 'idempotent' && fence === 'version')))
  );
}

/** A lease this long, such as that of a daily job, outlasts even a call with no timeout. */
const HALF_A_DAY = 12 * 3_600_000;

/** Work that can hang outlasts any lease, so the TTL need not be known. */
function judgeUnresolvedTtl({ location, what, related }: Site, { end, endless, endlessCall = what }: SectionTime): SiteVerdict<MessageId> {
  if (end !== 'unbounded' || endless === undefined) return unknown(location, { reason: 'the TTL could not be resolved' });
  return breaks(
    location,
    'endless',
    { lock: what, ttl: 'a fixed time', lease: 'the lock', call: endlessCall },
    { severity: 'low', related: [...endless, ...related] },
  );
}

function judgeDuration(
  { location, what, related }: Site,
  ttl: number,
  { ms, workMs = ms, end, formula, terms, because = '', endless, endlessCall = what }: SectionTime,
): SiteVerdict<MessageId> {
  const data = { lock: what, ttl: duration(ttl), work: duration(ms), formula: sumOf(formula, ms) };
  const lowIfWorkFits = workMs <= ttl && ({ severity: 'low' } as const);
  // This comes before the comparison of durations, because a longer lease would not fix it.
  if (end === 'unbounded' && endless !== undefined && ttl < HALF_A_DAY)
    return breaks(
      location,
      'endless',
      { ...data, lease: `the ${data.ttl} lock`, call: endlessCall },
      { ...lowIfWorkFits, related: [...endless, ...related], ...(workMs > ttl && { terms }) },
    );
  if (ms > ttl) return breaks(location, 'longer', data, { ...lowIfWorkFits, related, terms });
  if (end === 'known') return holds(location, `at most ${duration(ms)} of ${duration(ttl)}`);
  return unknown(location, { reason: because === '' ? 'the duration of the work is unknown' : because });
}

/** The formula for the message, without the steps of unknown duration, so that its terms add up to the total. */
function sumOf(formula: string, ms: number): string {
  const known = formula
    .split(' + ')
    .filter((step) => step !== '?' && step !== '∞')
    .join(' + ');
  return known === duration(ms) || /[?∞…]/.test(known) ? '' : ` (${known})`;
}

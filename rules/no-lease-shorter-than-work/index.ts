import { breaks, defineRule, duration, holds, notApplicable, unknown, type SiteVerdict } from '../define-rule.ts';
import type { LockAcquisition, SectionTime, TwoStepLock } from '../../src/link/program-facts.ts';

export type MessageId = 'longer' | 'endless';

export default defineRule<object, MessageId>({
  id: 'no-lease-shorter-than-work',
  description: 'Disallow a lock whose lease may run out before the work that it protects is done.',
  question: 'Does every critical section end, in the worst case, before its lease does?',
  fallacy: 'coordination',
  severity: 'high',
  preset: 'recommended',
  items: ['6.4'],
  messages: {
    longer: {
      what: 'The lease of {lock} ends after {ttl}, and the work under it may take {work}{formula}.',
      why: 'From then on the next holder works on the same thing at the same time, and neither is told.',
      fix: 'Give the lease more time than the worst case, make the calls inside shorter, or extend the lease while the work goes on.',
    },
    endless: {
      what: 'The lease of {lock} ends after {ttl}, and the work under it waits for a call that may never end: {because}.',
      why: 'One slow peer is enough: the lease runs out, and the next holder works on the same thing at the same time.',
      fix: 'Give that call a deadline that fits into the lease, or extend the lease while the work goes on.',
    },
  },
  options: { schema: { type: 'object', properties: {}, additionalProperties: false }, defaults: {} },
  judge: ({ locks, twoStepLocks }) => [...locks.map(judgeLock), ...twoStepLocks.flatMap(judgeTwoSteps)],
});

function judgeLock(lock: LockAcquisition): SiteVerdict<MessageId> {
  const { location, scope, purpose, ttl, section, extends: extended } = lock;
  if (!['lease', 'row'].includes(scope) || purpose !== 'mutual-exclusion') return notApplicable(location, 'it does not run out while it protects work');
  if (!runsOut(ttl)) return notApplicable(location, 'its lease does not run out');
  const why = extended || section.lasts?.extended === true ? 'the lease is extended while the work goes on' : endsInTime(lock);
  if (why !== undefined) return holds(location, why);
  return ttl.kind === 'unknown' ? unknown(location, ttl) : judgeWork(lock, ttl.kind === 'finite' ? ttl.ms : undefined);
}

const runsOut = (ttl: LockAcquisition['ttl']) => (ttl.kind === 'none' ? ttl.later === true : ttl.kind !== 'bound');

function endsInTime({ section: { effects }, endedInTime }: LockAcquisition): string | undefined {
  if (endedInTime === true) return 'the platform ends the work before the lease runs out';
  return effects.some(({ fence }) => fence === 'signal-checked') ? 'the loss of the lease stops the work' : undefined;
}

function judgeWork(lock: LockAcquisition, ttl: number | undefined): SiteVerdict<MessageId> {
  const { location, section } = lock;
  if (lock.unseen === true) return unknown(location, { reason: 'whether the lock extends itself is not seen' });
  if (section.lasts === undefined) return unknown(location, { reason: 'the work under the lock is not in sight' });
  if (section.open === true) return unknown(location, { reason: 'nobody is seen to give it back: it may be a throttle' });
  return judgeSection(lock, ttl, section, section.lasts);
}

function judgeTwoSteps(lock: TwoStepLock): readonly SiteVerdict<MessageId>[] {
  const { lease } = lock;
  return lease?.ttl.kind === 'finite' && !lease.lasts.extended ? [judgeSection({ ...lock, related: [] }, lease.ttl.ms, lock, lease.lasts)] : [];
}

type Site = Pick<LockAcquisition, 'location' | 'what' | 'related'>;
type Section = Pick<LockAcquisition['section'], 'effects' | 'complete' | 'looksUp'>;

function judgeSection(lock: Site, ttl: number | undefined, section: Section, lasts: SectionTime): SiteVerdict<MessageId> {
  const judged = ttl === undefined ? judgeAnyLease(lock, lasts) : judgeTime(lock, ttl, lasts);
  if (judged.verdict === 'holds' && lasts.ms === 0 && !section.complete) return unknown(lock.location, { reason: 'the section calls code that could not be followed' });
  return judged.verdict === 'breaks' && onlyTidies(section) ? unknown(lock.location, { reason: 'two holders at once are not seen to do any harm' }) : judged;
}

/** It looks something up, deletes, or changes what is still in the state that it expects: the lock only saves work. */
function onlyTidies({ effects, looksUp }: Section): boolean {
  return looksUp === true || (effects.length > 0 && effects.every(({ deletes, effect, fence }) => deletes === true || (effect === 'idempotent' && fence === 'version')));
}

/** No peer keeps a call waiting that long: the lock of a daily job. */
const HALF_A_DAY = 12 * 3_600_000;

/** What may never end is longer than any lease. */
function judgeAnyLease({ location, what, related }: Site, { end, endless, because = '' }: SectionTime): SiteVerdict<MessageId> {
  if (end !== 'unbounded' || endless === undefined) return unknown(location, { reason: 'the time to live is not known here' });
  return breaks(location, 'endless', { lock: what, ttl: 'a fixed time', because }, { related: [...endless, ...related] });
}

function judgeTime({ location, what, related }: Site, ttl: number, { ms, end, formula, because = '', endless }: SectionTime): SiteVerdict<MessageId> {
  const data = { lock: what, ttl: duration(ttl), work: duration(ms), formula: sumOf(formula, ms), because };
  // Before any figure: no longer lease mends it.
  if (end === 'unbounded' && endless !== undefined && ttl < HALF_A_DAY) return breaks(location, 'endless', data, { related: [...endless, ...related] });
  if (ms > ttl) return breaks(location, 'longer', data, { related });
  if (end === 'known') return holds(location, `at most ${duration(ms)} of ${duration(ttl)}`);
  return unknown(location, { reason: because === '' ? 'how long the work takes is not known' : because });
}

/** Only a sum that the reader can add up: steps of unknown length are no part of the figure. */
function sumOf(formula: string, ms: number): string {
  const known = formula.split(' + ').filter((step) => step !== '?' && step !== '∞').join(' + ');
  return known === duration(ms) || /[?∞…]/.test(known) ? '' : `: ${known}`;
}

import { cures } from '../shared/advice/cures.ts';
import { quoted } from '../shared/advice/code-names.ts';
import { breaks, defineRule, holds, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
import type { ClockDecision, LockAcquisition, Note } from '../../src/link/program-facts.ts';
import { undecidedClocks } from '../shared/judges/undecided-clocks.ts';

export type MessageId = 'lease';

/** Synchronised clocks rarely differ by a significant part of a lease this long. */
const LONG_LEASE_MS = 60_000;

const NO_STORE_CLOCK: Note = {
  tag: 'no clock',
  text: 'DynamoDB has no clock to test, so suppress this finding once the writes are fenced.',
};

const MONGODB_DATES: Note = {
  tag: 'dates',
  inFix: true,
  text: 'That is `$$NOW` in MongoDB, which works only in a pipeline update and in `$expr`, with no `upsert`. First have every instance store dates, since numbers and text all count as expired.',
};

export default defineRule<object, MessageId>({
  id: 'no-wall-clock-lease',
  description: 'Disallow using the local clock to decide who holds a lease.',
  question: 'Is lease ownership decided without the local clock?',
  fallacy: 'time',
  severity: 'high',
  preset: 'recommended',
  items: ['4.5'],
  messages: {
    lease: {
      what: 'Comparing {name} with the local clock decides who holds the lease.',
      why: 'With clock skew, one machine takes over a lease that another still holds.',
      fix: '{advice}',
    },
  },
  judge: ({ clocks, locks }) => [
    ...clocks.filter(({ decides }) => decides === 'lease').map(judgeLease),
    ...undecidedClocks(clocks, 'lease'),
    ...locks.flatMap(judgeLock),
  ],
});

function judgeLease({ location, subject, readings, minLeaseMs = 0, store }: ClockDecision): SiteVerdict<MessageId> {
  const advice = cures.storeLease.variants[store === undefined || store === 'mongodb' ? 'any' : store];
  const notes = store === 'dynamodb' ? [NO_STORE_CLOCK] : store === 'mongodb' ? [MONGODB_DATES] : [];
  const isKnownToBeShort = minLeaseMs > 0 && minLeaseMs < LONG_LEASE_MS;
  return breaks(
    location,
    'lease',
    { subject, name: quoted(subject), advice },
    { related: readings, notes, ...(!isKnownToBeShort && { severity: 'low' }) },
  );
}

/** A lock that the store expires needs no local clock. Lock rows are judged at their timestamp comparison instead. */
function judgeLock({ location, scope, ttl, unseen }: LockAcquisition): readonly SiteVerdict<MessageId>[] {
  if (scope === 'row' || ttl.kind === 'none' || ttl.kind === 'unknown') return [];
  if (ttl.kind === 'finite' && ttl.byLocalClock === true)
    return [unknown(location, { reason: 'the key has no TTL, and is taken over by the local clock' })];
  if (unseen === true) return [unknown(location, { reason: 'the lock is unresolved, so it is not known which clock expires it' })];
  return [holds(location, scope === 'lease' ? 'the store expires it using its own clock' : `it ends with its ${scope}`)];
}

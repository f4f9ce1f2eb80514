import { targetOf } from '../shared/advice/code-names.ts';
import { cures } from '../shared/advice/cures.ts';
import { breaks, defineRule, holds, notApplicable, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
import type { LeavingCall, LockAcquisition, Note, TransactionSite } from '../../src/link/program-facts.ts';
import { retryNotes } from '../shared/advice/retry-notes.ts';

export interface Options {
  /** Also report calls made while a distributed lock is held. */
  readonly locks: boolean;
}

export type MessageId = 'waits' | 'unused' | 'sends' | 'underLock';

const ROW_LOCK: Note = {
  tag: 'row lock',
  inFix: true,
  text: 'The row lock kept a second run out, so claim the row with a conditional update, and let an abandoned claim expire.',
};
const UNUSED: Note = { tag: 'unused transaction', inFix: true, text: 'Also pass the transaction to the writes.' };

export default defineRule<Options, MessageId>({
  id: 'no-remote-call-in-transaction',
  description: 'Disallow calls to other services while a database transaction is open.',
  question: 'Does every transaction end before the code waits for another service?',
  fallacy: 'latency is zero',
  severity: 'high',
  preset: 'recommended',
  items: ['2.6'],
  messages: {
    waits: {
      what: '`{callee}` waits for {target}{via} inside a database transaction.',
      why: 'A slow response holds the connection and its locks, and a rollback cannot undo the call.',
      fix: '{advice}',
    },
    unused: {
      what: '`{callee}` waits for {target}{via} inside a database transaction.',
      why: 'A slow response holds the connection, and the writes do not even use the transaction.',
      fix: '{advice}',
    },
    sends: {
      what: '`{callee}` sends a {delivers} before the database transaction commits.',
      why: 'It can be processed before the commit, and a rollback cannot take it back.',
      fix: cures.outbox.fix,
    },
    underLock: {
      what: '`{callee}` waits for {target} while holding a lock.',
      why: 'A slow response blocks everyone who needs the lock, or outlasts it and lets a second holder in.',
      fix: cures.shortSection.variants.lock,
    },
  },
  options: {
    schema: {
      type: 'object',
      properties: { locks: { type: 'boolean', description: 'Also report calls made while holding a distributed lock.' } },
      additionalProperties: false,
    },
    defaults: { locks: false },
    strict: { locks: true },
  },
  judge: (sites, { locks }) =>
    oncePerLocation([...sites.transactions.flatMap(judgeTransaction), ...(locks ? sites.locks.flatMap(judgeLock) : [])]),
  // `redlock.using(keys, ttl, work)` reports the calls in `work`, which may be imported.
  reportsAt: (sites, { locks }) =>
    locks
      ? sites()
          .locks.flatMap(({ section }) => section.lasts?.waits ?? [])
          .map(({ location }) => location)
      : [],
});

/** A call inside several transactions or locks is reported only for the first. */
function oncePerLocation(verdicts: readonly SiteVerdict<MessageId>[]): readonly SiteVerdict<MessageId>[] {
  const reported = new Set<number>();
  return verdicts.filter(
    ({ verdict, location: { start } }) => verdict !== 'breaks' || (!reported.has(start.offset) && reported.add(start.offset)),
  );
}

function judgeLock({
  location,
  what,
  purpose,
  purposeUnknown,
  section: { lasts, complete, unresolved },
}: LockAcquisition): readonly SiteVerdict<MessageId>[] {
  if (purposeUnknown === true) return [unknown(location, { reason: 'no release was found, so it may be a throttle' })];
  if (purpose !== 'mutual-exclusion') return [notApplicable(location, 'the lock is not used for mutual exclusion')];
  if (lasts === undefined) return [unknown(location, { reason: 'the work under the lock could not be resolved' })];
  if (lasts.waits.length > 0)
    return lasts.waits.map((call) =>
      breaks(
        call.location,
        'underLock',
        { ...messageData(call), what },
        { related: [{ location, message: `${what} takes the lock` }, ...call.path], cause: call.path.at(-1)?.location },
      ),
    );
  return [
    complete && lasts.truncated !== true
      ? holds(location, 'no other service is called under the lock')
      : unknown(location, { reason: 'a call under the lock could not be resolved', unresolved }),
  ];
}

const exemptions = {
  'for-lock': 'the transaction exists to hold a lock around this call',
  'told-inside': 'the call is checked in a nested transaction',
} as const;

function judgeTransaction(site: TransactionSite): readonly SiteVerdict<MessageId>[] {
  const { location, calls, complete, callersUnseen = false, excused } = site;
  if (excused === 'remembered') return [unknown(location, { reason: 'the result is cached, and the miss rate is unknown' })];
  if (excused !== undefined) return [notApplicable(location, exemptions[excused])];
  if (calls.length > 0) return calls.map((call) => breaksAt(site, call));
  if (callersUnseen)
    return [
      unknown(location, { reason: 'part of the transaction comes from callers that were not analysed', seen: 'only-from-importers' }),
    ];
  return [
    complete
      ? holds(location, 'the transaction calls only the database')
      : unknown(location, { reason: 'a call inside the transaction could not be resolved', unresolved: site.unresolved }),
  ];
}

function breaksAt({ what, opened, unused = false, takesLock = false }: TransactionSite, call: LeavingCall): SiteVerdict<MessageId> {
  const { location, delivers, path, beside = [], onlyReads = false } = call;
  const advice = onlyReads ? cures.shortSection.variants.read : cures.shortSection.fix;
  const via = call.reaches.callee === call.callee ? '' : ` (in \`${call.reaches.callee}\`)`;
  const data = { ...messageData(call), what, advice, via, ...(delivers === undefined ? {} : { delivers }) };
  return breaks(location, delivers !== undefined ? 'sends' : unused ? 'unused' : 'waits', data, {
    related: [{ location: opened, message: `${what} opens the transaction` }, ...path, ...beside],
    cause: path.at(-1)?.location,
    notes:
      delivers === undefined
        ? [...(onlyReads ? [] : [retryNotes.receiver]), ...(takesLock && !onlyReads ? [ROW_LOCK] : []), ...(unused ? [UNUSED] : [])]
        : [],
  });
}

function messageData(call: LeavingCall): Readonly<Record<'callee' | 'library' | 'target', string>> {
  return { callee: call.callee, library: call.reaches.library.title, target: targetOf(call) };
}

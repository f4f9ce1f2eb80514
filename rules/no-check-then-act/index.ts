import { cures } from '../shared/advice/cures.ts';
import { moneyExamples } from '../shared/advice/money-examples.ts';
import { retryNotes } from '../shared/advice/retry-notes.ts';
import { breaks, defineRule, fill, safeguarded, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
import type { CheckThenAct, ClaimSite, Note } from '../../src/link/program-facts.ts';

export type MessageId = 'status' | 'claim' | 'limit' | 'job';

const MOVES_TWICE = 'Two concurrent runs both pass the test, so `{movement}` moves {value} twice.';

export default defineRule<object, MessageId>({
  id: 'no-check-then-act',
  description: 'Disallow moving money or stock, or claiming a job, on a check that a concurrent run can also pass.',
  question: 'Can only one of two concurrent runs pass a check that guards money, stock or a job?',
  fallacy: 'latency is zero',
  severity: 'high',
  preset: 'strict',
  items: ['6.5'],
  messages: {
    status: {
      what: '`{callee}` writes `{field}` after a check that two runs can both pass.',
      why: MOVES_TWICE,
      fix: '{advice}',
    },
    claim: {
      what: '`{movement}` runs even if the conditional update of `{field}` matches nothing.',
      why: MOVES_TWICE,
      fix: '{advice}',
    },
    job: {
      what: '`{callee}` marks a job as `{state}`{fault}.',
      why: 'Two overlapping runs both read the row, and both do its work.',
      fix: '{advice}',
    },
    limit: {
      what: '`{callee}` changes `{field}` after a separate check of its limit.',
      why: 'Two concurrent runs both pass the test, and together exceed the limit.',
      fix: '{advice}',
    },
  },
  judge: ({ races, claims = [] }) => [...races.map(judge), ...claims.flatMap((claim) => judgeClaim(claim, races))],
});

const FAULTS = { unconditional: ' without testing that it is still waiting', ignored: ', but runs it even if no row matched' };

function judgeClaim(
  { location, callee, state, polledAt, race, methodChange }: ClaimSite,
  races: readonly CheckThenAct[],
): readonly SiteVerdict<MessageId>[] {
  if (race === undefined || polledAt === undefined || races.some((one) => one.location.end.offset === location.end.offset)) return [];
  if (race.overlapsAt === undefined)
    return [unknown(location, { reason: 'two runs could claim the row, but none were proved to overlap' })];
  const related = [
    { location: polledAt, message: 'waiting rows are polled here' },
    { location: race.overlapsAt, message: 'a second run can start here before the first ends' },
  ];
  const advice = withMethod(cures.claim.variants.job, methodChange);
  return [breaks(location, 'job', { callee, state, fault: FAULTS[race.cause], advice }, { severity: 'medium', related })];
}

const PROTECTIONS = {
  claim: 'only the run that changes the status moves the value',
  bound: 'the write repeats the limit in its filter',
  constraint: 'a constraint keeps the column within a limit',
  exclusion: 'a lock or the isolation level covers the check and the write',
  key: 'the payment has a stable idempotency key',
  unique: 'a unique key rejects the second run',
};

const VALUES = { money: 'money', balance: 'a balance', stock: 'stock' };

function judge(site: CheckThenAct): SiteVerdict<MessageId> {
  const { kind, location, callee, field, read, test, movement, protection } = site;
  if (protection === 'possible')
    return unknown(location, { reason: 'a lock, condition, key or constraint was found, but may not stop a second run' });
  if (protection !== 'none') return safeguarded(location, PROTECTIONS[protection]);
  const value = VALUES[movement.value];
  const related = [
    { location: read, message: `\`${field}\` is read here` },
    { location: test, message: 'and tested here' },
    ...(kind === 'limit' ? [] : [{ location: movement.location, message: `${value} moves here` }]),
  ];
  const [fix, ...notes] = adviceFor(site);
  const advice = withMethod(fill(fix, { field }), site.methodChange);
  return breaks(location, kind, { callee, field, movement: movement.callee, value, advice }, { related, notes });
}

/** A method that does not test its filter as it writes defeats every other advice. */
function withMethod(advice: string, change: CheckThenAct['methodChange']): string {
  return change === undefined ? advice : fill(cures.claim.variants.method, { ...change });
}

const PAID_ONCE: Note = {
  tag: 'paid once',
  inFix: true,
  text: 'Each payment must be made once: none may be repeated, or stay unpaid after a failure.',
};
const UPDATE_FIRST: Note = {
  tag: 'update first',
  inFix: true,
  text: 'If anything is paid for it, update first, and store the payment as pending in that transaction, so that a failed one is retried or given back.',
};
const PAY_ONCE = [PAID_ONCE, moneyExamples.payment];
const ONE_TRANSACTION: Note = {
  tag: 'one transaction',
  inFix: true,
  text: 'Make both writes in one transaction, or a crash between them loses the second.',
};

function adviceFor({ kind, store, movement }: CheckThenAct): readonly [fix: string, ...notes: Note[]] {
  const { variants } = cures.claim;
  const isPayment = movement.value === 'money';
  if (store === 'kv') return [variants.kv];
  if (store === 'keys') return [variants.script];
  // No transaction spans two Supabase queries, and an update that matches no row is no error.
  if (store === 'supabase' && kind === 'limit') return [variants.supabaseLimit, UPDATE_FIRST, retryNotes.declined];
  if (store === 'supabase') return isPayment ? [variants.supabasePayment, ...PAY_ONCE] : [variants.supabaseTransaction];
  if (kind === 'limit') return [store === 'dynamodb' ? variants.dynamodbLimit : variants.limit, UPDATE_FIRST, retryNotes.declined];
  if (store === 'dynamodb') return isPayment ? [variants.dynamodbPayment, ...PAY_ONCE] : [variants.dynamodbTransaction];
  // D1 has no interactive transaction, and a batch continues after an update that matches no row.
  if (store === 'd1' && !isPayment) return [variants.d1Transaction];
  return [variants.status, ...(isPayment ? PAY_ONCE : [ONE_TRANSACTION])];
}

import { breaks, defineRule, holds, unknown, type SiteVerdict } from '../define-rule.ts';
import type { CheckThenAct } from '../../src/link/program-facts.ts';

export type MessageId = 'status' | 'claim' | 'limit';

const FIX = 'Test and write in one step. {advice}';
const PAY_WITH_KEY = "pay with an idempotency key made from the record's id";
const MOVES_TWICE = 'Two concurrent runs both pass the test, so {movement} moves {value} twice.';

export default defineRule<object, MessageId>({
  id: 'no-check-then-act',
  description: 'Disallow moving money or stock on a check that a concurrent run can also pass.',
  question: 'Can only one of two concurrent requests pass a check that guards money or stock?',
  fallacy: 'latency is zero',
  severity: 'high',
  preset: 'strict',
  items: ['6.5'],
  messages: {
    status: {
      what: '{callee} writes {field} after a test of it, with no condition on the tested value.',
      why: MOVES_TWICE,
      fix: FIX,
    },
    claim: {
      what: '{callee} writes {field} conditionally, but {movement} runs even if no row matches.',
      why: MOVES_TWICE,
      fix: FIX,
    },
    limit: {
      what: '{callee} moves {field} towards a limit that was tested only on an earlier read.',
      why: 'Two concurrent runs both pass the test, and together exceed the limit.',
      fix: FIX,
    },
  },
  options: { schema: { type: 'object', properties: {}, additionalProperties: false }, defaults: {} },
  judge: (sites) => sites.races.map(judge),
});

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
  if (protection !== 'none') return holds(location, PROTECTIONS[protection]);
  const value = VALUES[movement.value];
  const related = [
    { location: read, message: `${field} is read here` },
    { location: test, message: 'and tested here' },
    ...(kind === 'limit' ? [] : [{ location: movement.location, message: `${value} moves here` }]),
  ];
  return breaks(location, kind, { callee, field, movement: movement.callee, value, advice: adviceFor(site) }, { related });
}

function adviceFor(site: CheckThenAct): string {
  const { kind, field, store, movement } = site;
  if (store === 'kv') return 'KV has no conditional write, so keep the record in a Durable Object or in D1.';
  if (store === 'keys') return 'Do both in one script, and stop if it refuses.';
  if (store === 'dynamodb') return dynamoDbAdvice(site);
  if (store === 'supabase') return supabaseAdvice(site);
  if (kind === 'limit') return 'Repeat the limit in the filter of the update, and stop if no row changed.';
  const next = movement.value === 'money' ? PAY_WITH_KEY : 'move the value in the same transaction';
  return `Claim first: put the expected ${field} in the filter of the update, and stop if no row changed. Then ${next}.`;
}

function dynamoDbAdvice({ kind, field, movement }: CheckThenAct): string {
  if (kind === 'limit') return 'Repeat the limit in a ConditionExpression, and stop if it fails.';
  const next = movement.value === 'money' ? `Then ${PAY_WITH_KEY}` : 'Send the claim and the movement in one TransactWriteItems request';
  return `Claim first: put the expected ${field} in a ConditionExpression, and stop if it fails. ${next}.`;
}

/** No transaction spans two Supabase queries, and an update that matches no row is no error. */
function supabaseAdvice({ field, movement }: CheckThenAct): string {
  return movement.value === 'money'
    ? `Claim first: update with .eq() on the expected ${field} and .select(), and stop if no row comes back. Then ${PAY_WITH_KEY}.`
    : `In one database function called with rpc(), update with the expected ${field} in the filter, and move the value only if a row changed.`;
}

import type { Safeguard } from '../safeguard.ts';

const rule = 'no-stale-event-write';
const handler = (sdk: string, name: string, body: string) => `
  import { Pool } from 'pg';
  import Provider from '${sdk}';
  const db = new Pool();
  const provider = new Provider(process.env.KEY);
  export async function handle(event) {
    if (event.type !== '${name}') return;
    ${body}
  }`;

export const lateEvents: readonly Safeguard[] = [
  {
    rule,
    reason: 'the stored state is fetched from the provider',
    code: handler(
      'stripe',
      'customer.subscription.updated',
      `const live = await provider.subscriptions.retrieve(event.data.object.id);
      await db.query('UPDATE clubs SET status = $2 WHERE id = $1', [live.id, live.status]);`,
    ),
    twins: [
      { fault: 'never read', replace: { 'live.status': 'event.data.object.status' }, verdict: 'breaks' },
      { fault: 'only on some paths', replace: { 'live = ': 'live = event.data.object ?? ' }, verdict: 'unknown' },
    ],
  },
  {
    rule,
    reason: "the write's condition tests the provider's time",
    code: handler(
      '@paddle/paddle-node-sdk',
      'subscription.updated',
      `await db.query('UPDATE clubs SET status = $2, event_at = $3 WHERE id = $1 AND (event_at IS NULL OR event_at < $3)',
        [event.data.id, event.data.status, event.occurredAt]);`,
    ),
    twins: [
      { fault: 'never read', replace: { ' AND (event_at IS NULL OR event_at < $3)': '' }, verdict: 'breaks' },
      { fault: 'never changed', replace: { ', event_at = $3': '' }, verdict: 'unknown' },
      { fault: 'inverted', replace: { '< $3': '> $3' }, verdict: 'unknown' },
      { fault: 'ineffective value', replace: { 'event.occurredAt': 'new Date()' }, verdict: 'unknown' },
    ],
  },
  {
    rule,
    reason: "the write's condition tests the stored status",
    code: handler(
      'stripe',
      'payment_intent.payment_failed',
      `await db.query("UPDATE rentals SET status = 'failed' WHERE intent = $1 AND status = 'pending'", [event.data.object.id]);`,
    ),
    twins: [
      { fault: 'another key', replace: { "status = 'pending'": "kind = 'card'" }, verdict: 'breaks' },
      { fault: 'ineffective value', replace: { "= 'pending'": "IN ('pending', 'paid')" }, verdict: 'unknown' },
      { fault: 'inverted', replace: { "= 'pending'": "<> 'pending'" }, verdict: 'unknown' },
      { fault: 'only on some paths', replace: { ' AND ': ' OR ' }, verdict: 'unknown' },
    ],
  },
];

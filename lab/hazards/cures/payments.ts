/** Webhooks that get one payment of 50 twice, for a wallet that holds 100. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { EXAMPLES } from '../examples.ts';
import { BALANCE } from '../scenarios/wallets.ts';
import { crash, inTurn, once, overlap } from './faults.ts';
import type { Context, CureScenario, Trial } from './scenario.ts';
import { secondOperation } from './second-operation.ts';

export const SCHEMA = readFileSync(path.join(EXAMPLES, 'payments/schema.sql'), 'utf8');

export const webhookOf = (file: string): string => `payments/${file}.ts#app`;

/** The same customer pays the same amount again, which is another event. */
const SECOND_PAYMENT = secondOperation([1], [2], '200');

/** The card is declined, and the customer's second try at the same payment succeeds. */
const decline = inTurn(['declined'], [], '150');

const repeat: Trial = {
  correct: ['150'],
  async run({ a, b, record }) {
    await a.call([]);
    await record((await b.attempt([])) ? undefined : 'not acknowledged');
  },
};

/** The store refuses A's credit. It recovers, and B gets the event unless A acknowledged it. */
const failedCredit = (refuse: (context: Context) => Promise<unknown>, recover: typeof refuse): Trial =>
  once('150', async (context) => {
    await refuse(context);
    const isAcknowledged = await context.a.attempt([]);
    await recover(context);
    if (!isAcknowledged) await context.b.call([]);
  });

const onPostgres: CureScenario = {
  rule: 'require-idempotency-key',
  flawed: ['postgres-lookup', 'postgres-lookup-in-transaction', 'postgres-separate-claim', 'postgres-claim-by-customer'].map(webhookOf),
  advised: [...['postgres-claim', 'postgres-function'].map(webhookOf), 'redelivered-webhook/advised.ts#app'],
  prepare: ({ pool }) => pool.query(`DROP TABLE IF EXISTS payments, processed_events; ${SCHEMA}`),
  observed: { label: BALANCE.label, read: ({ select }) => select(BALANCE.sql) },
  trials: {
    repeat,
    overlap: overlap([], [], '150'),
    'failed credit': failedCredit(
      ({ select }) => select('ALTER TABLE wallets ADD CONSTRAINT frozen CHECK (balance = 100)'),
      ({ select }) => select('ALTER TABLE wallets DROP CONSTRAINT frozen'),
    ),
    crash: crash([], ['150']),
    decline,
    ...SECOND_PAYMENT,
  },
};

const onMongodb: CureScenario = {
  rule: 'require-idempotency-key',
  flawed: ['mongodb-lookup', 'mongodb-separate-claim', 'mongodb-without-session', 'mongodb-claim-by-customer'].map(webhookOf),
  advised: ['mongodb-claim', 'mongodb-lookup-in-transaction'].map(webhookOf),
  async prepare({ mongodb }) {
    const db = mongodb.db();
    for (const name of ['wallets', 'payments', 'processed_events']) await db.collection(name).deleteMany();
    await db.collection('wallets').insertOne({ _id: 'ada', balance: 100 });
  },
  observed: { label: BALANCE.label, read: async ({ mongodb }) => (await mongodb.db().collection('wallets').findOne())?.balance },
  trials: {
    repeat,
    overlap: overlap([], [], '150'),
    'failed credit': failedCredit(
      ({ mongodb }) => mongodb.db().command({ collMod: 'wallets', validator: { balance: 100 } }),
      ({ mongodb }) => mongodb.db().command({ collMod: 'wallets', validator: {} }),
    ),
    crash: crash([], ['150'], async ({ mongodb, b }) => {
      // The server would keep the killed process's transaction open for at least a minute.
      await mongodb.db('admin').command({ killAllSessions: [] });
      await b.call([]);
    }),
    decline,
    ...SECOND_PAYMENT,
  },
};

export const payments: Readonly<Record<string, CureScenario>> = {
  'payment-postgres': onPostgres,
  'payment-mongodb': onMongodb,
  'duplicate-key-error': {
    ...onMongodb,
    flawed: ['mongodb-catch-inside', 'mongodb-claim-by-customer'].map(webhookOf),
    advised: [webhookOf('mongodb-claim')],
    // The repeat comes last, because the flawed variant goes on retrying it.
    trials: { decline, ...SECOND_PAYMENT, repeat },
  },
};

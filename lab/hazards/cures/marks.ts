/** Webhooks that mark their event as seen. The work is a credit of 50 to a wallet that holds 100, and then a change of its status. */
import { BALANCE } from '../scenarios/wallets.ts';
import { inTurn, once, overlap, pauses, unlessBlocked } from './faults.ts';
import { SCHEMA } from './payments.ts';
import type { Context, CureScenario, Trial } from './scenario.ts';
import { secondOperation } from './second-operation.ts';

const OUTCOME = `SELECT CASE WHEN balance > 150 THEN 'twice' WHEN balance < 150 THEN 'lost' WHEN status = 'paid' THEN 'ok' ELSE 'half done' END
  FROM wallets`;

export const markedBy = (file: string): string => `marks/${file}.ts#app`;

/** Runs an action while the store refuses every change that breaks the condition. */
async function whileOnly<Result>({ select }: Context, condition: string, action: () => Promise<Result>): Promise<Result> {
  await select(`ALTER TABLE wallets ADD CONSTRAINT frozen CHECK (${condition})`);
  const result = await action();
  await select('ALTER TABLE wallets DROP CONSTRAINT frozen');
  return result;
}

/** The sender stops at its first 2xx. */
const failing = (condition: string): Trial =>
  once('ok', async (context) => {
    if (!(await whileOnly(context, condition, () => context.a.attempt([])))) await context.b.call([]);
  });

export const marks: CureScenario = {
  rule: 'no-early-ack',
  flawed: [
    'no-guard',
    'row-first',
    'key-first',
    'row-before-transaction',
    'deleted-in-catch',
    'only-moved-last',
    'old-mark-kept',
    'failure-answers-200',
    'row-for-customer',
  ].map(markedBy),
  advised: ['one-transaction', 'repeatable-work'].map(markedBy),
  prepare: ({ pool }) => pool.query(`DROP TABLE IF EXISTS payments, processed_events; ${SCHEMA}`),
  observed: { label: 'The event', read: ({ select }) => select(OUTCOME) },
  trials: {
    repeat: once('ok', ({ a, b }) => a.call([]).then(() => b.call([]))),
    failure: failing('balance = 100'),
    'failure halfway': failing("status = 'open'"),
    // Unlike a lease, the mark outlasts the redeliveries.
    crash: {
      correct: ['ok'],
      async run(context) {
        for await (const call of pauses(context, [])) {
          await context.a.kill();
          await Promise.allSettled([call.finish()]);
          await context.b.call([]);
          await context.record();
        }
      },
    },
    overlap: overlap([], [], 'ok'),
    // The sender has given up on A, so only the answer of B counts.
    'overlap, first fails': once('ok', async (context) => {
      const isAcknowledged = await whileOnly(context, 'balance = 100', async () => {
        const first = context.a.begin([], 1);
        await first.paused;
        const second = context.b.attempt([]);
        await unlessBlocked(context, second);
        await first.finish();
        return second;
      });
      if (!isAcknowledged) await context.b.call([]);
    }),
    decline: inTurn(['declined'], [], 'ok'),
    ...secondOperation([1], [2], '200', ({ select }) => select(BALANCE.sql)),
  },
};

/** A success route and a webhook that both credit one payment of 50, to a wallet that holds 100. */
import { BALANCE } from '../scenarios/wallets.ts';
import { PAID_SESSION, SUBSCRIBED_SESSION } from '../stripe.ts';
import { inTurn, once, overlap, pauses } from './faults.ts';
import type { Arguments } from './replica.ts';
import type { CureScenario } from './scenario.ts';

const VISIT: Arguments = ['GET', `/checkout/success?session_id=${PAID_SESSION.id}`];
const SUBSCRIBED: Arguments = ['GET', `/checkout/success?session_id=${SUBSCRIBED_SESSION.id}`];
const EVENT: Arguments = ['checkout'];

export const confirmedPayment: CureScenario = {
  rule: 'require-idempotency-key',
  flawed: ['noGuard', 'statusTest', 'insertAfterwards', 'insertCommitsFirst', 'eventIdInWebhook', 'sessionIdInRoute', 'samePaymentId'],
  advised: ['sameSessionId'],
  prepare: ({ pool }) =>
    pool.query(`CREATE TABLE IF NOT EXISTS payments (id text PRIMARY KEY, status text);
      DELETE FROM payments; INSERT INTO payments VALUES ('${PAID_SESSION.payment_intent}', 'pending')`),
  observed: { label: BALANCE.label, read: ({ select }) => select(BALANCE.sql) },
  trials: {
    reload: inTurn(VISIT, VISIT, '150'),
    'two at once': overlap(VISIT, VISIT, '150'),
    'after the webhook': inTurn(EVENT, VISIT, '150'),
    'during the webhook': overlap(VISIT, EVENT, '150'),
    'failed credit': once('150', async ({ a, b, select }) => {
      await select('ALTER TABLE wallets ADD CONSTRAINT frozen CHECK (balance = 100)');
      await a.attempt(VISIT);
      await select('ALTER TABLE wallets DROP CONSTRAINT frozen');
      await b.call(VISIT);
    }),
    'lost connection': {
      correct: ['150'],
      async run(context) {
        for await (const call of pauses(context, VISIT)) {
          (await call.paused)?.drop();
          await call.finish();
          await context.b.call(VISIT);
          await context.record();
        }
      },
    },
    decline: once('150', async ({ a, b, provider }) => {
      provider.refusals.push(402);
      await a.attempt(VISIT);
      await a.call(['declined']);
      await b.call(VISIT);
    }),
    'second operation': once('200', async ({ a, b }) => {
      await a.call(VISIT);
      await b.attempt(SUBSCRIBED);
    }),
  },
};

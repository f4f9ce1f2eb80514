/** A scheduled job that pays open rows through Stripe's SDK. */
import { crash, once, overlap, pauses } from './faults.ts';
import type { Context, CureScenario, Trial } from './scenario.ts';
import { SECOND_OPERATION, secondOperation } from './second-operation.ts';
import { noTransfers, type Transfers } from './transfers.ts';

/** The rule's page quotes these parts of the table. */
export const PAYOUT_GUARDS = ['key uuid NOT NULL UNIQUE DEFAULT gen_random_uuid()', 'UNIQUE (debt_id, period)'] as const;

const TABLE = `CREATE TABLE IF NOT EXISTS payouts (id serial PRIMARY KEY, debt_id text, period int, amount int, currency text,
  destination text, paid boolean DEFAULT false, declines int DEFAULT 0, ${PAYOUT_GUARDS.join(', ')})`;

// A run is told its date, so that the real midnight changes no outcome.
const TODAY = ['2030-01-01'];
const TOMORROW = ['2030-01-02'];

function owe({ pool }: Context, debt: string, period: number): Promise<unknown> {
  const values = `'${debt}', ${period}, 50, 'usd', 'acct_${debt}'`;
  return pool.query(`INSERT INTO payouts (debt_id, period, amount, currency, destination) VALUES (${values})`);
}

/** One run of B. The fault also meets the SDK's own retry. */
async function runUnder({ b, provider }: Context, fault: Transfers['fault'], date: readonly string[] = TODAY): Promise<void> {
  provider.transfers.fault = fault;
  await b.attempt(date);
}

function nextRunAfter(fault: Transfers['fault'], date: readonly string[]): Trial {
  return once('1', async (context) => {
    await runUnder(context, fault);
    await runUnder(context, 'none', date);
  });
}

export const jobPayment: CureScenario = {
  rule: 'require-idempotency-key',
  flawed: ['payThenMark', 'debtId', 'idAndToday', 'idAndPeriod', 'newKeyOnAnyError', 'newKeyById'],
  advised: ['payOnce'],
  async prepare(context) {
    Object.assign(context.provider.transfers, noTransfers());
    await context.pool.query(`${TABLE}; DELETE FROM payouts`);
    await owe(context, 'ada', 1);
  },
  observed: {
    label: 'Transfers',
    async read({ select, provider }) {
      const isSettled = (await select('SELECT bool_and(paid) FROM payouts')) === true;
      return `${provider.transfers.made.length}${isSettled ? '' : ', open'}`;
    },
  },
  trials: {
    'lost reply': nextRunAfter('lost reply', TOMORROW),
    crash: crash(TODAY, ['1']),
    overlap: overlap(TODAY, TODAY, '1'),
    'expired key': once('1', async (context) => {
      await runUnder(context, 'status 500');
      context.provider.transfers.keys.clear();
      await runUnder(context, 'none', TOMORROW);
    }),
    'status 500': nextRunAfter('status 500', TODAY),
    decline: nextRunAfter('decline', TODAY),
    // While A is paused, B is declined too, and then pays without learning of it.
    'late decline': {
      correct: ['1'],
      async run(context) {
        const reset = async (): Promise<void> => {
          await context.reset();
          context.provider.transfers.fault = 'decline';
        };
        for await (const call of pauses({ ...context, reset }, TODAY)) {
          await runUnder(context, 'decline');
          await runUnder(context, 'status 500');
          await call.finish();
          await runUnder(context, 'none');
          await context.record();
        }
      },
    },
    'next period': once('4', async (context) => {
      await owe(context, 'bob', 1);
      await runUnder(context, 'none');
      for (const debt of ['ada', 'bob']) await owe(context, debt, 2);
      await runUnder(context, 'none', TOMORROW);
    }),
    // A job that catches up pays two periods of one debt on the same day.
    ...secondOperation(TODAY, (context) => owe(context, 'ada', 2).then(() => runUnder(context, 'none')), '2'),
  },
};

/** A key alone, while the provider remembers it and fails only by declining. */
export const keyForPeriod: CureScenario = {
  ...jobPayment,
  flawed: ['debtAndRun', 'debtAlone', 'keptKey'],
  advised: ['debtAndPeriod'],
  trials: Object.fromEntries(
    Object.entries(jobPayment.trials).filter(([fault]) =>
      ['lost reply', 'crash', 'overlap', 'decline', 'next period', SECOND_OPERATION].includes(fault),
    ),
  ),
};

/** A withdrawal of 40 from a wallet that holds 100, paid through Stripe's SDK. Each file also exports its job, `settle`. */
import { until } from '../../harness/until.ts';
import type { RequestFault } from '../child.ts';
import { crash, once, overlap, pauses } from './faults.ts';
import type { Replica } from './replica.ts';
import type { Context, CureScenario, Trial } from './scenario.ts';
import { secondOperation } from './second-operation.ts';
import { noTransfers, type Mishap } from './transfers.ts';

/** The rule's page quotes these parts of the table. */
export const WITHDRAWAL_GUARDS = ['id text PRIMARY KEY', 'CHECK (amount > 0)', 'created_at timestamptz DEFAULT now()'] as const;

const TABLE = `CREATE TABLE IF NOT EXISTS withdrawals (wallet text, amount int, status text, ${WITHDRAWAL_GUARDS.join(', ')})`;
const AMOUNT = 40;
const WITHDRAWAL = ['w1', 'ada', AMOUNT, 'acct_ada'];

export const refundedBy = (file: string): string => `refunds/${file}.ts#withdraw`;

type Action = (context: Context) => Promise<unknown>;

/** A withdraws. Its requests meet the mishaps at the provider, and the faults in its own process. */
function withdrawal(mishaps: readonly Mishap[], faults: readonly RequestFault[] = []): Action {
  return async ({ a, provider }) => {
    provider.transfers.mishaps.push(...mishaps);
    await a.failRequests(faults);
    await a.call(WITHDRAWAL);
    await until('the provider has every request', () => Promise.resolve(provider.transfers.mishaps.length === 0));
  };
}

const refused = withdrawal([], ['refused']);
const paidThen502 = withdrawal([502]);
const age: Action = ({ select }) => select("UPDATE withdrawals SET created_at = created_at - interval '25 hours'");

/** B runs the job at once, and again a day later. Delayed requests arrive in between. */
async function settle(context: Context): Promise<void> {
  await context.b.call([], 'settle');
  for (const arrive of context.provider.transfers.delayed.splice(0)) arrive();
  await age(context);
  await context.b.call([], 'settle');
}

const settled = (correct: string, action: Action): Trial => once(correct, (context) => action(context).then(() => settle(context)));

const jobOf = (replica: Replica): Replica => ({
  ...replica,
  call: (args) => replica.call(args, 'settle'),
  begin: (args, steps, step) => replica.begin(args, steps, step, 'settle'),
});

/** Runs a trial on the job, a day after the withdrawal. */
function inJob(withdraw: Action, { correct, run }: Trial): Trial {
  return {
    correct,
    async run(context) {
      const reset = async (): Promise<void> => {
        await context.reset();
        await withdraw(context);
        await age(context);
      };
      await run({ ...context, reset, a: jobOf(context.a), b: jobOf(context.b) });
      // The last run is undisturbed, and is the only one if the job has no step.
      await context.record();
    },
  };
}

function declined({ correct, run }: Trial): Trial {
  return {
    correct,
    async run(context) {
      const reset = async (): Promise<void> => {
        await context.reset();
        context.provider.transfers.fault = 'decline';
      };
      await reset();
      await run({ ...context, reset });
    },
  };
}

export const lostReply: CureScenario = {
  rule: 'no-swallowed-remote-error',
  flawed: ['on-any-error', 'never-settled', 'looked-up-at-once', 'on-4xx-or-refused', 'status-not-tested', 'key-from-wallet'].map(
    refundedBy,
  ),
  advised: [refundedBy('on-decline')],
  async prepare({ pool, provider }) {
    Object.assign(provider.transfers, noTransfers());
    await pool.query(`${TABLE}; DELETE FROM withdrawals`);
  },
  observed: {
    label: 'The money',
    async read({ select, provider }) {
      const paid = provider.transfers.made.reduce((sum, { amount }) => sum + Number(amount), 0);
      const total = Number(await select('SELECT balance FROM wallets')) + paid;
      if (total !== 100) return total > 100 ? 'doubled' : 'lost';
      // A variant without a row is judged by the money alone.
      const outcome = paid === 0 ? 'refunded' : 'paid';
      return select(`SELECT coalesce(min(status), '${outcome}') FROM withdrawals`);
    },
  },
  trials: {
    success: settled('paid', withdrawal([])),
    decline: declined(settled('refunded', withdrawal([]))),
    'decline, then retry': declined(
      once('paid', async (context) => {
        await context.a.call(WITHDRAWAL);
        context.provider.transfers.fault = 'none';
        await context.b.attempt(WITHDRAWAL.with(0, 'w2'));
        await settle(context);
      }),
    ),
    refused: settled('refunded', refused),
    'lost: timeout': settled('paid', withdrawal(['silence'], ['timeout'])),
    'lost: reset': settled('paid', withdrawal(['reset', 'reset'])),
    'paid, then 502': settled('paid', paidThen502),
    'paid late': settled('paid', withdrawal(['delay'], ['timeout'])),
    'lost, then down': settled('paid', withdrawal(['reset'], ['none', 'refused'])),
    'lost, then 409': settled('paid', withdrawal(['reset', 409])),
    crash: crash(WITHDRAWAL, ['paid', 'refunded'], settle),
    'crash of the job': inJob(refused, crash([], ['refunded'])),
    overlap: inJob(refused, overlap([], [], 'refunded')),
    'overlap, paid': inJob(paidThen502, overlap([], [], 'paid')),
    'job during the withdrawal': {
      correct: ['paid'],
      async run(context) {
        for await (const call of pauses(context, WITHDRAWAL)) {
          await context.b.call([], 'settle');
          await call.finish();
          await context.record();
        }
      },
    },
    ...secondOperation(WITHDRAWAL, WITHDRAWAL.with(0, 'w2'), '40 + 40', ({ provider }) =>
      provider.transfers.made.map(({ amount }) => amount).join(' + '),
    ),
  },
};

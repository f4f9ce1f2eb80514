/** Routes that pay through Stripe's SDK: the sellers of an order, and the balance of a wallet. A job pays that balance too. */
import { until } from '../../harness/until.ts';
import { beforeCommit, crash, inTurn, once, overlap } from './faults.ts';
import type { Arguments } from './replica.ts';
import type { Context, CureScenario, Trial } from './scenario.ts';
import { secondOperation } from './second-operation.ts';
import { noTransfers, REFUSED, type Transfers } from './transfers.ts';

const RELEASE: Arguments = ['POST', '/orders/first/release'];
const EVENT: Arguments = ['POST', '/webhooks/delivered/first'];
const CASH_OUT: Arguments = ['POST', '/wallets/ada/cash-out'];

/** The rule's page quotes this column. */
export const KEY_COLUMN = 'key uuid NOT NULL UNIQUE DEFAULT gen_random_uuid()';

/** One request to B. The fault also meets the SDK's own retry. */
async function clickUnder({ b, provider }: Context, click: Arguments, fault: Transfers['fault']): Promise<void> {
  provider.transfers.fault = fault;
  await b.attempt(click);
  provider.transfers.fault = 'none';
}

/** The faults of the provider, after each of which the request is repeated. */
function providerFaults(click: Arguments, correct: string): Readonly<Record<string, Trial>> {
  const retriedAfter = (fault: Transfers['fault'], expiresKeys = false): Trial =>
    once(correct, async (context) => {
      await clickUnder(context, click, fault);
      if (expiresKeys) context.provider.transfers.keys.clear();
      await clickUnder(context, click, 'none');
    });
  return {
    'lost reply': retriedAfter('lost reply'),
    'status 500': retriedAfter('status 500'),
    'expired key': retriedAfter('status 500', true),
    decline: retriedAfter('decline'),
    'late decline': { correct: [correct], run: (context) => declineLate(context, click) },
  };
}

/** A and B are both declined. B tries again and pauses after each step, while A learns of its decline and tries again too. */
async function declineLate(context: Context, click: Arguments): Promise<void> {
  const { a, b, provider, reset, record } = context;
  for (let steps = 1, hasPaused = true; hasPaused; steps += 1) {
    await reset();
    provider.transfers.fault = 'decline';
    const declined = a.begin(click, 1, /POST/);
    await declined.paused;
    await clickUnder(context, click, 'decline');
    const retried = b.begin(click, steps);
    hasPaused = (await retried.paused) !== undefined;
    await declined.finish();
    await a.attempt(click);
    await retried.finish();
    await record();
  }
}

function sumPaid({ provider }: Context): number {
  return provider.transfers.made.reduce((sum, { amount }) => sum + Number(amount), 0);
}

/** A buyer's route and a carrier's webhook both release an order, which owes one seller 70. */
export const routePayment: CureScenario = {
  rule: 'require-idempotency-key',
  flawed: [
    'statusTest',
    'randomKey',
    'keyForEachRoute',
    'fixedKey',
    'newKeyById',
    'noLookup',
    'raisedOnAnyError',
    'raisedById',
    'keyFromOrder',
    'stopsAtRefusal',
  ],
  advised: ['keyForEachShare'],
  prepare({ pool, provider }) {
    Object.assign(provider.transfers, noTransfers());
    return pool.query(`ALTER TABLE orders ADD IF NOT EXISTS attempt int NOT NULL DEFAULT 0, ADD IF NOT EXISTS new_key text;
      CREATE TABLE IF NOT EXISTS shares (id int PRIMARY KEY, order_id text, seller text, amount int, ${KEY_COLUMN});
      DELETE FROM shares; INSERT INTO shares VALUES (1, 'first', 'acct_ada', 70)`);
  },
  observed: {
    label: 'Paid',
    async read(context) {
      const isReleased = (await context.select('SELECT status FROM orders')) === 'released';
      return `${sumPaid(context)}${isReleased ? '' : ', open'}`;
    },
  },
  trials: {
    reload: inTurn(RELEASE, RELEASE, '70'),
    'two at once': overlap(RELEASE, RELEASE, '70'),
    'during the webhook': overlap(RELEASE, EVENT, '70'),
    ...providerFaults(RELEASE, '70'),
    'refused seller': once('70, open', async ({ a, b, select }) => {
      await select(`INSERT INTO shares VALUES (0, 'first', '${REFUSED}', 30)`);
      await a.attempt(RELEASE);
      await b.attempt(RELEASE);
    }),
    'second operation': once('100', async ({ a, select }) => {
      await select("INSERT INTO shares VALUES (2, 'first', 'acct_bob', 30)");
      await a.attempt(RELEASE);
    }),
  },
};

/** A wallet that holds 100 is cashed out. */
export const withdrawal: CureScenario = {
  rule: 'require-idempotency-key',
  flawed: ['payThenClear', 'keyFromWallet', 'rowWithoutLock', 'newRowOnly'],
  advised: ['rowForEachWithdrawal'],
  prepare({ pool, provider }) {
    Object.assign(provider.transfers, noTransfers());
    return pool.query(`ALTER TABLE wallets ADD IF NOT EXISTS account text DEFAULT 'acct_ada', ADD IF NOT EXISTS attempt int NOT NULL DEFAULT 0;
      CREATE TABLE IF NOT EXISTS withdrawals (id serial PRIMARY KEY, wallet_id text, amount int, destination text,
        paid boolean NOT NULL DEFAULT false, ${KEY_COLUMN});
      DELETE FROM withdrawals`);
  },
  observed: {
    label: 'Paid',
    async read(context) {
      const isSettled = await context.select('SELECT balance = 0 AND NOT EXISTS (SELECT FROM withdrawals WHERE NOT paid) FROM wallets');
      return `${sumPaid(context)}${isSettled === true ? '' : ', open'}`;
    },
  },
  trials: {
    reload: inTurn(CASH_OUT, CASH_OUT, '100'),
    overlap: overlap(CASH_OUT, CASH_OUT, '100'),
    'same instant': once('100', async (context) => {
      const { a, b, select } = context;
      let clicks: Promise<unknown> | undefined;
      // Both statements start while a third transaction holds the wallet.
      await beforeCommit(context, 'SELECT FROM wallets FOR UPDATE', () => {
        clicks = Promise.all([a.attempt(CASH_OUT), b.attempt(CASH_OUT)]);
        return until('both requests wait', async () => (await select('SELECT count(*) = 2 FROM pg_locks WHERE NOT granted')) === true);
      });
      await clicks;
    }),
    crash: crash(CASH_OUT, ['100']),
    ...providerFaults(CASH_OUT, '100'),
    'second operation': once('180', async ({ a, b, select }) => {
      await a.call(CASH_OUT);
      await select('UPDATE wallets SET balance = balance + 80');
      await b.attempt(CASH_OUT);
    }),
  },
};

/** A job pays out every wallet. */
export const scheduledBalance: CureScenario = {
  ...withdrawal,
  flawed: ['payThenClear', 'keyFromWallet', 'newRowsOnly'],
  advised: ['everyOpenRow'],
  trials: {
    overlap: overlap([], [], '100'),
    crash: crash([], ['100']),
    decline: once('100', (context) => clickUnder(context, [], 'decline').then(() => context.a.attempt([]))),
    'decline, then more': once('180', async (context) => {
      await clickUnder(context, [], 'decline');
      await earnMore(context);
      await context.a.attempt([]);
    }),
    ...secondOperation([], (context) => earnMore(context).then(() => context.b.attempt([])), '180'),
  },
};

function earnMore({ select }: Context): Promise<unknown> {
  return select('UPDATE wallets SET balance = balance + 80');
}

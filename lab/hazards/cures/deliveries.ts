/** Cures for lost and repeated requests to another service. */
import { crash, expire, once, overlap } from './faults.ts';
import type { Arguments } from './replica.ts';
import type { Context, CureScenario, Trial } from './scenario.ts';
import { secondOperation } from './second-operation.ts';

const PAY = ['first', 50];
const PAY_ANOTHER = ['second', 50];

const accepted = ({ provider }: Context): string => [...provider.accepted.values()].join(' + ') || 'nothing';

const SENDS_ONCE = {
  rule: 'require-idempotency-key',
  advised: ['advised'],
  observed: { label: 'The provider acted on', read: accepted },
  trials: { overlap: overlap(PAY, PAY, '50', expire), crash: crash(PAY, ['50']), ...secondOperation(PAY, PAY_ANOTHER, '50 + 50') },
};

const REFUNDS_ONCE = {
  ...SENDS_ONCE,
  rule: 'no-check-then-act',
  prepare: ({ pool }: Context) =>
    pool.query(`ALTER TABLE orders ADD IF NOT EXISTS total int DEFAULT 50, ADD IF NOT EXISTS customer text DEFAULT 'ada',
      ADD IF NOT EXISTS declines int DEFAULT 0;
      INSERT INTO orders VALUES ('second', 'paid')`),
};

const inOrder = (correct: string, ...calls: readonly Arguments[]): Trial =>
  once(correct, async ({ a }) => {
    for (const args of calls) await a.call(args);
  });

const lostReply = once('50', async ({ a, b }) => {
  const call = a.begin(PAY, 1, /POST/);
  (await call.paused)?.drop();
  if (!(await call.finish())) await b.call(PAY);
});

function refuse({ a, provider }: Context, status: number): Promise<boolean> {
  provider.refusals.push(status);
  return a.attempt(PAY);
}

/** The provider declines the payment once. B then tries again, by default with the same call. */
function decline(retry: (context: Context) => Promise<unknown> = ({ b }) => b.attempt(PAY)): CureScenario['trials'] {
  return { decline: once('50', (context) => refuse(context, 402).then(() => retry(context))) };
}

/** The caller chooses the id, and takes a new one after a decline. */
const DECLINE_THEN_NEW_ID = decline(({ b }) => b.attempt(PAY_ANOTHER));
const PAYS_ONCE = { ...SENDS_ONCE, trials: { ...SENDS_ONCE.trials, ...decline() } };

export const deliveries: Readonly<Record<string, CureScenario>> = {
  outbox: {
    ...SENDS_ONCE,
    rule: 'no-remote-call-in-transaction',
    flawed: ['sendAfterCommit', 'idFromContent'],
    observed: {
      label: 'Stored/sent',
      read: async (context) => `${String(await context.select('SELECT count(*) FROM operations'))}/${context.provider.accepted.size}`,
    },
    trials: {
      overlap: overlap(PAY, PAY, '1/1'),
      crash: crash(PAY, ['0/0', '1/1'], ({ b }) => b.call([], 'relay')),
      ...secondOperation(PAY, PAY_ANOTHER, '2/2'),
    },
  },
  'webhook-key': { ...PAYS_ONCE, flawed: ['transactionOnly', 'keptKey', 'idFromAmount'] },
  'key-from-job': { ...PAYS_ONCE, flawed: ['checkThenRecord', 'keptKey', 'keyFromJobName'] },
  'key-from-operation': {
    ...SENDS_ONCE,
    flawed: ['keyFromPayload', 'keyFromOrder', 'randomKey', 'receiverIgnoresKey'],
    trials: {
      ...SENDS_ONCE.trials,
      'partial refunds': inOrder('50 + 20', PAY, ['second', 20]),
      ...DECLINE_THEN_NEW_ID,
    },
  },
  'key-from-event': {
    ...SENDS_ONCE,
    rule: 'no-wall-clock-id',
    flawed: ['keyFromContent'],
    trials: { ...SENDS_ONCE.trials, 'equal events': inOrder('on + off + on', ['first', 'on'], ['second', 'off'], ['third', 'on']) },
  },
  'keyed-retry': {
    ...SENDS_ONCE,
    flawed: ['withoutKey', 'keyFromAmount'],
    advised: ['advised', 'retried-charge/advised.ts#charge'],
    trials: { ...SENDS_ONCE.trials, 'lost reply': lostReply, ...DECLINE_THEN_NEW_ID },
  },
  'claim-before-acting': {
    ...REFUNDS_ONCE,
    flawed: ['checkThenAct', 'claimByCustomer'],
    trials: {
      ...SENDS_ONCE.trials,
      crash: crash(PAY, ['50'], ({ b }) => b.call(PAY).then(() => b.call([], 'recover'))),
      ...decline(({ b }) => b.attempt(PAY).then(() => b.attempt([], 'recover'))),
    },
  },
  // The advised file has no recovery job, so it runs under no crash.
  'refund-claim': {
    ...REFUNDS_ONCE,
    flawed: ['double-refund/flagged.ts#refund', 'cures/claim-before-acting.ts#claimByCustomer'],
    advised: ['double-refund/advised.ts#refund'],
    trials: { overlap: SENDS_ONCE.trials.overlap, ...secondOperation(PAY, PAY_ANOTHER, '50 + 50'), ...decline() },
  },
  'permanent-claim': {
    ...SENDS_ONCE,
    rule: 'require-lock-ttl',
    flawed: ['withExpiry', 'releaseInFinally', 'deleteOnAnyError', 'claimByAmount'],
    trials: {
      ...SENDS_ONCE.trials,
      crash: crash(PAY, ['50', 'nothing']),
      'lost reply': lostReply,
      refusal: once('50', (context) => refuse(context, 422).then(() => context.b.call(PAY))),
      ...decline(),
    },
  },
  'retry-conditions': {
    ...SENDS_ONCE,
    rule: 'no-retry-on-permanent-error',
    flawed: ['giveUpBelow500', 'resetsAnd5xx'],
    trials: {
      'status 400': once('nothing', (context) => refuse(context, 400)),
      'status 429': once('50', (context) => refuse(context, 429)),
      'status 503': once('50', (context) => refuse(context, 503)),
      timeout: once('50', ({ a }) => a.attempt([...PAY, true])),
      ...DECLINE_THEN_NEW_ID,
    },
  },
  'response-check': {
    rule: 'require-response-check',
    flawed: ['parseAnyBody'],
    advised: ['advised'],
    observed: { label: 'The call returns', read: ({ a }) => a.call([]) },
    trials: { 'status 503': once('data', ({ provider }) => Promise.resolve(provider.refusals.push(503))) },
  },
  'job-id-prefix': {
    rule: 'no-coordination-in-hot-path',
    flawed: ['bareId', 'idFromJobName'],
    advised: ['advised'],
    observed: { label: 'Jobs queued', read: ({ redis }) => redis.call('llen', 'bull:orders:wait') },
    trials: {
      'text id, twice': inOrder('1', ['first'], ['first']),
      'id 42, twice': once('1', ({ a }) => a.attempt(['42']).then(() => a.attempt(['42']))),
      ...secondOperation(['first'], ['second'], '2'),
    },
  },
};

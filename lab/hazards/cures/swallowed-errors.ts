/** A row is deleted after a request, which may fail. */
import { crash, once, pauses } from './faults.ts';
import type { Context, CureScenario, Trial } from './scenario.ts';

const rule = 'no-swallowed-remote-error';
const ADA = ['ada'];

/** The user tries three times, and the job runs after each. */
async function close({ b }: Context): Promise<void> {
  for (let round = 0; round < 3; round += 1) {
    await b.attempt(ADA);
    await b.call([], 'job');
  }
}

function closing(refusals: readonly number[], hasEnded = false): Trial {
  return once('closed', (context) => {
    context.provider.refusals.splice(0, Infinity, ...refusals);
    if (hasEnded) context.provider.accepted.set('/v1/subscriptions/first', 'canceled');
    return close(context);
  });
}

function answering(status: number, rowsLeft: string): Trial {
  return once(rowsLeft, ({ provider, b }) => {
    provider.refusals.splice(0, Infinity, status);
    return b.attempt(['first']);
  });
}

export const swallowedErrors: Readonly<Record<string, CureScenario>> = {
  'failed-cancellation': {
    rule,
    flawed: ['logged', 'rethrown', 'deletedFirst', 'storedAfterwards'],
    advised: ['readOnFailure', 'storedForJob'],
    prepare: ({ pool, provider }) => {
      provider.refusals.length = 0;
      return pool.query(`CREATE TABLE IF NOT EXISTS members (id text, subscription_id text);
        DELETE FROM members; INSERT INTO members VALUES ('ada', 'first')`);
    },
    observed: {
      label: 'The account',
      read: async ({ select, provider }) => {
        if (provider.accepted.size === 0) return 'billed';
        return Number(await select('SELECT count(*) FROM (SELECT id FROM members UNION SELECT id FROM outbox) AS open')) > 0
          ? 'stuck'
          : 'closed';
      },
    },
    trials: {
      healthy: closing([]),
      'one 503': closing([503]),
      'two 503s': closing([503, 503]),
      'lost reply': closing([504]),
      'already ended': closing([], true),
      overlap: {
        correct: ['closed'],
        async run(context) {
          for await (const first of pauses(context, ADA)) {
            await close(context);
            await first.finish();
            await context.b.call([], 'job');
            await context.record();
          }
        },
      },
      crash: crash(ADA, ['closed'], close),
    },
  },
  'expected-error': {
    rule,
    flawed: ['swallowed', 'logged', 'rethrown', 'any4xx'],
    advised: ['advised'],
    observed: { label: 'Rows left', read: ({ select }) => select('SELECT count(*) FROM documents') },
    trials: Object.fromEntries(
      [200, 404, 401, 429, 503].map((status) => [`status ${status}`, answering(status, status === 404 ? '0' : '1')]),
    ),
  },
};

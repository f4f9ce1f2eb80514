import type { Scenario } from '../scenario.ts';
import { deliver, STRIPE_SETTINGS as environment } from '../stripe.ts';
import { BALANCE, WALLETS } from './wallets.ts';

export const redeliveredWebhook: Scenario = {
  rule: 'require-idempotency-key',
  schema: `${WALLETS} CREATE TABLE processed_events (id text PRIMARY KEY);`,
  observed: BALANCE,
  correct: '150',
  async run({ start, serve, record }) {
    const [a, b] = await Promise.all([start({ environment }).then(serve), start({ environment }).then(serve)]);
    await record('A customer pays 50');
    const responding = a.hold('response', /POST/);
    const first = deliver(a.port);
    (await responding).drop();
    await record(`Replica A handles the event, and the sender gets ${await first}`);
    await record(`The sender delivers it again, to replica B, and gets ${await deliver(b.port)}`);
  },
};

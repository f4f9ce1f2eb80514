import type { Scenario } from '../scenario.ts';

export const retriedCharge: Scenario = {
  rule: 'require-idempotency-key',
  schema: 'CREATE TABLE charges (key text UNIQUE, amount int NOT NULL);',
  observed: { label: 'Charged', sql: 'SELECT sum(amount) FROM charges' },
  correct: '50',
  async run({ start, serve, record }) {
    const provider = await serve(await start({ file: 'provider.ts' }));
    const shop = await start({ environment: { PAYMENTS_URL: `http://127.0.0.1:${provider.port}` } });
    const responding = provider.hold('response', /POST/);
    const charge = shop.call('charge', 'payment-1', 50);
    const response = await responding;
    await record('The shop requests a charge of 50, and the provider books it');

    const retrying = provider.hold('request', /POST/);
    response.drop();
    const retry = await retrying;
    await record('The response is lost, and the shop retries');

    retry.release();
    await charge;
    await record('The provider confirms the retry');
  },
};

import type { Scenario } from '../scenario.ts';

export const doubleRefund: Scenario = {
  rule: 'no-check-then-act',
  schema: `
    CREATE TABLE orders (id text PRIMARY KEY, status text NOT NULL, total int NOT NULL, declines int NOT NULL DEFAULT 0);
    CREATE TABLE refunds (key text UNIQUE, amount int NOT NULL);
    INSERT INTO orders VALUES ('order-1', 'paid', 50);`,
  observed: { label: 'Refunded', sql: 'SELECT coalesce(sum(amount), 0) FROM refunds' },
  correct: '50',
  async run({ start, serve, record }) {
    const provider = await serve(await start({ file: 'provider.ts' }));
    const environment = { PAYMENTS_URL: `http://127.0.0.1:${provider.port}` };
    const [a, b] = await Promise.all([start({ environment }), start({ environment })]);
    const sending = provider.hold('request', /POST/);
    const refundA = a.call('refund', 'order-1');
    const request = await sending;
    await record('Process A starts to refund an order of 50, and its request to the provider is delayed');

    await b.call('refund', 'order-1');
    await record('Process B is asked to refund the same order, and finishes');

    request.release();
    await refundA;
    await record("A's request arrives, and A finishes");
  },
};

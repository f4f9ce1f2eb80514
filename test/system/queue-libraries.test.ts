import { describe, expect, it } from 'vitest';
import type { Review } from '../../src/index.ts';
import { reviewOf, type Files } from './support.ts';

function reviewOfServer(dependencies: Readonly<Record<string, string>>, text: string, others: Files = {}): Promise<Review> {
  const manifest = { name: 'shop', scripts: { start: 'node server.js' }, dependencies: { express: '^4.19.0', ...dependencies } };
  const server = `const app = require('express')(); app.listen(80);\n${text}`;
  return reviewOf({ 'package.json': JSON.stringify(manifest), 'server.js': server, ...others });
}

const route = (body: string): string => `app.post('/orders', async (request, response) => { ${body}; response.end(); });`;
const rowsOf = ({ serviceDependencies }: Review): string => JSON.stringify(serviceDependencies);

describe('the table of workers', () => {
  it('lists a consumer of rabbitmq-client', async () => {
    const { workers } = await reviewOfServer(
      { 'rabbitmq-client': '^5.0.8' },
      `const { Connection } = require('rabbitmq-client');
      new Connection(process.env.MQ).createConsumer({ queue: 'orders' }, async () => { await fetch('https://a.acme.dev'); });`,
    );
    expect(workers).toMatchObject([{ kind: 'consumer', driver: [{ text: 'RabbitMQ' }] }]);
  });

  it('reads the retries that are chained on a job of Bee-Queue', async () => {
    const { workers } = await reviewOfServer(
      { 'bee-queue': '^2.0.0' },
      `const Queue = require('bee-queue'); const queue = new Queue('mail');
      queue.process(async () => { await fetch('https://a.acme.dev'); });
      ${route("await queue.createJob({}).retries(4).backoff('exponential', 1000).save()")}`,
    );
    expect(workers).toMatchObject([{ attempts: [{ text: 'at most 5' }] }]);
  });
});

describe('a schedule from the config package', () => {
  const defaults = { 'config/default.js': `module.exports = { polls: { when: process.env.WHEN || '*/15 * * * *' } };` };
  const driverWith = async (files: Files): Promise<string> => {
    const text = `require('node-schedule').scheduleJob(require('config').polls.when, async () => { await fetch('https://a.acme.dev'); });`;
    const { workers } = await reviewOfServer({ config: '^3.3.0', 'node-schedule': '^2.1.0' }, text, { ...defaults, ...files });
    expect(workers).toHaveLength(1);
    return JSON.stringify(workers?.[0]?.driver);
  };

  it('comes from the defaults', async () => {
    expect(await driverWith({})).toContain('every 15 min');
  });

  it('comes from the production module first', async () => {
    expect(
      await driverWith({ 'config/production.js': `module.exports = { polls: { when: process.env.WHEN || '*/5 * * * *' } };` }),
    ).toContain('every 5 min');
  });

  it('stays unresolved if the production settings cannot be read', async () => {
    expect(await driverWith({ 'config/production.yaml': 'polls: {}' })).not.toContain('15 min');
  });
});

describe('the table of dependencies', () => {
  it.each([
    ['{ autoRetry: true }', '4'],
    ['{ autoRetry: true, maxRetries: 5 }', '6'],
    ['{ maxRetries: 5 }', undefined],
    ['{ autoRetry: false }', undefined],
  ])('has the attempts of Twilio with %s', async (options, attempts) => {
    const text = `const client = require('twilio')('a', 'b', ${options}); ${route('await client.messages.create({})')}`;
    const rows = rowsOf(await reviewOfServer({ twilio: '^6.3.1' }, text));
    expect(rows).toContain('Twilio');
    expect(/(\d+) × 30 s/.exec(rows)?.[1]).toBe(attempts);
  });

  it("gives only a lower bound for a read with Mongoose's socketTimeoutMS", async () => {
    const text = `const mongoose = require('mongoose'); mongoose.connect(process.env.DB, { socketTimeoutMS: 10000 });
      const Order = mongoose.model('Order', {}); ${route('await Order.findOne({})')}`;
    expect(rowsOf(await reviewOfServer({ mongoose: '^9.0.0' }, text))).toContain('repeats a read that times out');
  });

  it("names Cloud Storage behind Firebase's SDK", async () => {
    const text = route("await require('firebase-admin').storage().bucket().deleteFiles({})");
    expect(rowsOf(await reviewOfServer({ 'firebase-admin': '^13.0.0' }, text))).toContain('Google Cloud Storage');
  });
});

import { describe, expect, it } from 'vitest';
import { outcomes, loop } from '../../../support/rules/retry-outcomes.ts';

describe('a retry that opens a connection', () => {
  const source = "import { DataSource } from 'typeorm'; const db = new DataSource({ type: 'postgres' });";
  const broker = (last: string): string => `import amqp from 'amqplib';
    async function open() { const link = await amqp.connect(url); const channel = await link.createChannel(); await channel.${last}; }`;

  it.each([
    ['to a database', source + loop('db.initialize()'), 'low'],
    ['a query', source + loop("db.query('SELECT * FROM orders')"), 'medium'],
    ['to a broker, in a helper', broker("assertQueue('a')") + loop('open()'), 'low'],
    ['to send a message', broker("sendToQueue('a', body)") + loop('open()'), 'medium'],
  ])('%s', async (_, text, expected) => {
    expect(await outcomes('require-jitter', text)).toEqual([expected]);
  });

  it.each(['require-backoff', 'require-jitter', 'require-retry-limit'])('%s is unknown where the delay is one number', async (rule) => {
    const text = "import mqtt from 'mqtt'; export const bus = mqtt.connect(url, { reconnectPeriod: 500 });";
    expect(await outcomes(rule, text)).toEqual(['unknown']);
  });
});

import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const MANIFEST = JSON.stringify({ name: 'depot', dependencies: { amqplib: '^0.10.0', kafkajs: '^2.2.0', pg: '^8.0.0' } });
const SETUP = `import amqp from 'amqplib'; import { Kafka } from 'kafkajs'; import { Pool } from 'pg';
const db = new Pool();
const save = (id) => db.query('INSERT INTO crates (id) VALUES ($1) ON CONFLICT DO NOTHING', [id]);`;

async function outcomeOf(code: string): Promise<{ verdict: string | undefined; row: string }> {
  const root = scratch({ 'package.json': MANIFEST, 'main.ts': `${SETUP}\n${code}` });
  const { guidelines, workers = [] } = JSON.parse((await fallacies(root, 'review', '--format', 'json')).stdout) as Review;
  const facts = workers.flatMap(({ attempts }) => attempts);
  return {
    verdict: guidelines.flatMap(({ items }) => items).find(({ id }) => id === '3.8')?.verdict,
    row: facts.map(({ text }) => text).join(' | '),
  };
}

describe('a RabbitMQ queue with a dead-letter exchange', () => {
  const consumer = (onFailure: string) => `const line = await (await amqp.connect(process.env.BROKER)).createChannel();
await line.assertQueue('crates', { deadLetterExchange: 'dead' });
function giveUp(message) { line.reject(message, false); }
await line.consume('crates', async (message) => {
  if (message === null) return;
  try { await save(message.content); line.ack(message); } catch (error) { ${onFailure} }
});`;

  it.each([
    'line.nack(message, false, false);',
    'giveUp(message);',
    'line.nack(message, false, !message.fields.redelivered);',
    'if (message.fields.redelivered) line.reject(message, false); else line.nack(message);',
  ])('passes with %s', async (code) => {
    expect(await outcomeOf(consumer(code))).toEqual({ verdict: 'pass', row: 'limited' });
  });

  it.each([
    ['throw error;', 'no limit seen'],
    ['line.nack(message);', 'no limit seen'],
    ['console.error(error);', 'RabbitMQ may redeliver'],
    ['line.nack(message, false, error.transient);', 'RabbitMQ may redeliver'],
    ['if (error.permanent) line.nack(message, false, false);', 'RabbitMQ may redeliver'],
    ['if (error.permanent) line.reject(message, false); else line.nack(message);', 'RabbitMQ may redeliver'],
    ['line.nack(message, false, false); throw error;', 'RabbitMQ may redeliver'],
  ])('stays open with %s', async (code, text) => {
    const { verdict, row } = await outcomeOf(consumer(code));
    expect(verdict).toBe('partial');
    expect(row).toContain(text);
    expect(row).not.toMatch(/limited/);
  });
});

describe('the row of a KafkaJS consumer', () => {
  const RESTART = 'retry: { restartOnFailure: async () => false }';
  const consumer = (ofClient: string, own: string) => `const consumer = new Kafka({ ${ofClient} }).consumer({ groupId: 'g', ${own} });
await consumer.run({ eachMessage: async ({ message }) => { await save(message.value); } });`;

  it('has no limit', async () => {
    expect((await outcomeOf(consumer('', ''))).row).toMatch(/^no limit$/);
  });

  it.each([
    [RESTART, ''],
    ['', RESTART],
  ])('leaves the limit to restartOnFailure: client {%s}, consumer {%s}', async (ofClient, own) => {
    const { row } = await outcomeOf(consumer(ofClient, own));
    expect(row).toContain('unknown: retry.restartOnFailure decides');
    expect(row).not.toContain('without limit');
  });
});

import { satisfies } from 'semver';
import { assert, describe, expect, it } from 'vitest';
import { failureProofs } from '../../lab/acks/failures/index.ts';
import { ackProofs } from '../../lab/acks/proofs/index.ts';
import { readAckResult, readFailureResults } from '../../lab/acks/results.ts';
import { brokers, catalog, type ConsumeFacts } from '../../src/catalog/index.ts';
import { runCase } from '../support/run-case.ts';

/** How each package registers `handle`. */
const CONSUMERS: Readonly<Record<string, string>> = {
  'sqs-consumer': `import { Consumer } from 'sqs-consumer';
    Consumer.create({ queueUrl: process.env.QUEUE_URL, handleMessage: handle }).start();`,
  bullmq: `import { Worker } from 'bullmq';
    new Worker('orders', handle);`,
  kafkajs: `import { Kafka } from 'kafkajs';
    await new Kafka({ brokers: [process.env.BROKER] }).consumer({ groupId: 'orders' }).run({ eachMessage: handle });`,
  amqplib: `import { connect } from 'amqplib';
    const channel = await (await connect(process.env.BROKER)).createChannel();
    await channel.consume('orders', handle);`,
};

/** The statement that each trial stands for. */
const STATEMENTS = {
  'returns nothing': 'return;',
  'returns { success: false }': 'return { success: false };',
  'returns the message': 'return message;',
  throws: 'throw error;',
  'calls ack': 'channel.ack(message);',
  'calls nack': 'channel.nack(message);',
  'calls reject': 'channel.reject(message);',
};

const consumeFactsOf = (id: string): ConsumeFacts | undefined =>
  catalog.find((library) => library.id === id)?.brokers?.find(({ consume }) => consume !== undefined)?.consume;

const runs = Object.entries(ackProofs).flatMap(([name, { versions }]) => versions.map((version) => ({ name, version })));

describe.each(runs)('what acknowledges a message in $name $version', ({ name, version }) => {
  const measured = readAckResult(name).acknowledged[version];
  const facts = consumeFactsOf(name);
  assert(measured !== undefined && facts !== undefined);
  const measuredWith = (option: string): boolean | undefined => Object.entries(measured).find(([trial]) => trial.endsWith(option))?.[1];

  it('agrees with the catalog by default', () => {
    const keepsMessage = facts.voidKeepsMessage !== undefined && satisfies(version, facts.voidKeepsMessage.versions);
    expect(measured['returns nothing']).toBe(facts.ack === 'on-return' && !keepsMessage);
    expect(measured.throws).toBe(facts.failure?.onThrow === 'unhandled' ? undefined : false);
  });

  it('agrees with the catalog for each option', () => {
    for (const { option = '', equals, ack } of facts.switches ?? []) {
      expect(measuredWith(`${option}: ${String(equals)}`), option).toBe(ack !== 'manual');
    }
    const override = facts.voidKeepsMessage?.unless.option;
    if (override !== undefined) expect(measured[`returns nothing, ${override}: true`]).toBe(true);
  });

  it.each(Object.entries(STATEMENTS).filter(([trial]) => trial in measured))('decides a catch that %s', async (trial, statement) => {
    const service = `import { Pool } from 'pg';
      ${CONSUMERS[name] ?? ''}
      const pool = new Pool();
      async function handle(message) {
        try {
          await pool.query('INSERT INTO orders (body) VALUES ($1)', [message]);
        } catch (error) {
          console.error(error);
          ${statement}
        }
      }`;
    const files = new Map([
      ['package.json', JSON.stringify({ dependencies: { [name]: version } })],
      ['service.ts', service],
    ]);
    const { findings } = await runCase({ rule: 'no-early-ack', files, marks: [] });
    expect(findings.length > 0).toBe(measured[trial]);
  });
});

describe('failing work', () => {
  const releases = Object.entries(failureProofs).flatMap(([name, { versions }]) =>
    Object.entries(versions).map(([version, id]) => ({ release: `${name}@${version}`, id })),
  );

  it.each(releases)('in $release does what the catalog says, and the advice keeps the message', ({ release, id }) => {
    const { throws, advised = throws } = readFailureResults()[release] ?? {};
    expect(throws).toBe(consumeFactsOf(id)?.failure?.onThrow);
    expect(['redelivered', 'dead-lettered']).toContain(advised);
  });

  it.each(brokers.filter(({ consume }) => consume?.failure !== undefined))('has evidence and advice for $name', ({ consume }) => {
    const { onThrow, how, source } = consume?.failure ?? {};
    expect(source !== undefined || releases.some(({ id }) => consumeFactsOf(id) === consume)).toBe(true);
    // A rethrow that is redelivered may need a further step.
    if (onThrow !== 'redelivered') expect(how !== undefined).toBe(onThrow !== 'blocks');
  });
});

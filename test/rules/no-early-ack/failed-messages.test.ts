import { describe, expect, it } from 'vitest';
import { messages, saying } from '../../support/rules/messages.ts';

describe('a failed message', () => {
  const KAFKAJS = "import { Kafka } from 'kafkajs';";
  const CONFLUENT = "import { KafkaJS } from '@confluentinc/kafka-javascript'; const { Kafka } = KafkaJS;";
  const POST = "await fetch('https://depot.acme.dev/parcels', { method: 'POST', body: message.value });";
  const consumer = (imports: string, handler: string): string =>
    `${imports} await new Kafka({}).consumer({ groupId: 'parcels' }).run({ ${handler} });`;
  const caught = (then: string): string =>
    `eachMessage: async ({ message }) => { try { ${POST} } catch (error) { console.error(error); ${then} } }`;
  const batch = `eachBatch: async ({ batch, resolveOffset }) => { for (const message of batch.messages) { resolveOffset(message.offset); ${POST} } }`;

  it.each([
    [KAFKAJS, caught(''), 'wrap failures in a new `Error`'],
    [KAFKAJS, batch, 'wrap failures in a new `Error`'],
    [CONFLUENT, caught(''), 'Rethrow unexpected errors. A failing message blocks its partition'],
  ])('is wrapped only where a TypeError stops the consumer: %s %s', async (imports, handler, advice) => {
    expect(await messages('no-early-ack', consumer(imports, handler))).toEqual(saying(advice));
  });

  it('is not reported once it is wrapped', async () => {
    expect(await messages('no-early-ack', consumer(KAFKAJS, caught("throw new Error('failed', { cause: error });")))).toEqual([]);
  });

  it('needs a retry policy and a subscribed dead-letter topic in Pub/Sub', async () => {
    const code = `import { PubSub } from '@google-cloud/pubsub';
      new PubSub().subscription('parcels').on('message', async (message) => { message.ack(); ${POST} });`;
    expect(await messages('no-early-ack', code)).toEqual([
      expect.stringMatching(/a retry policy.*let Pub\/Sub forward to it, and subscribe/),
    ]);
  });
});

import { startUntilExit } from '../../daemons/until-exit.ts';
import { loadFrom } from '../../harness/load.ts';
import { until } from '../../harness/until.ts';
import { RETURNING, returns, runTrials, type AckProof, type Trial } from '../proof.ts';

interface Channel extends Record<'ack' | 'nack' | 'reject', (message: Message, ...flags: boolean[]) => void> {
  readonly ackAll: () => void;
  readonly nackAll: () => void;
  readonly assertQueue: (queue: string) => Promise<{ messageCount: number; consumerCount: number }>;
  readonly sendToQueue: (queue: string, content: Buffer) => void;
  readonly consume: (queue: string, handler: (message: Message) => unknown, options?: object) => Promise<unknown>;
  readonly close: () => Promise<void>;
}

type Message = object;

interface Library {
  readonly connect: (url: string) => Promise<{ createChannel: () => Promise<Channel>; close: () => Promise<void> }>;
}

const TRIALS: Readonly<Record<string, Trial<{ channel: Channel; message: Message }>>> = {
  // A throw ends the process, so it is tried in ../failures.
  ...RETURNING,
  'calls ack': { handle: ({ channel, message }) => channel.ack(message) },
  'calls ackAll': { handle: ({ channel }) => channel.ackAll() },
  'calls nack': { handle: ({ channel, message }) => channel.nack(message) },
  'calls nackAll': { handle: ({ channel }) => channel.nackAll() },
  'calls reject': { handle: ({ channel, message }) => channel.reject(message) },
  'calls nack without requeueing': { handle: ({ channel, message }) => channel.nack(message, false, false) },
  'returns nothing, noAck: true': { ...returns, options: { noAck: true } },
};

export const amqplib: AckProof = {
  versions: ['2.3.1'],
  server: "RabbitMQ: whether the queue is empty after the consumer's channel has closed",
  async run(folder) {
    const { connect } = await loadFrom<Library>(folder, 'amqplib');
    const connection = await connect(`amqp://127.0.0.1:${await startUntilExit('rabbitmq')}`);
    const acknowledged = await runTrials(TRIALS, async ({ handle, options }, queue) => {
      const [observer, channel] = await Promise.all([connection.createChannel(), connection.createChannel()]);
      await observer.assertQueue(queue);
      observer.sendToQueue(queue, Buffer.from('work'));
      let deliveries = 0;
      await channel.consume(
        queue,
        (message) => {
          deliveries += 1;
          return deliveries > 1 ? undefined : handle({ channel, message });
        },
        options,
      );
      await until('the message is delivered', () => deliveries > 0);
      await channel.close();
      await until('the consumer is gone', async () => (await observer.assertQueue(queue)).consumerCount === 0);
      return (await observer.assertQueue(queue)).messageCount === 0;
    });
    await connection.close();
    return acknowledged;
  },
};

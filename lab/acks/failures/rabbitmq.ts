import { startUntilExit } from '../../daemons/until-exit.ts';
import { loadFrom } from '../../harness/load.ts';
import { until } from '../../harness/until.ts';
import type { FailureContext, FailureProof, FailureTrial } from './proof.ts';

interface Channel {
  readonly assertQueue: (queue: string, options?: object) => Promise<unknown>;
  readonly checkQueue: (queue: string) => Promise<{ messageCount: number; consumerCount: number }>;
  readonly sendToQueue: (queue: string, content: Buffer) => void;
  readonly consume: (queue: string, handler: (message: object) => unknown) => Promise<unknown>;
  readonly nack: (message: object, allUpTo: boolean, requeue: boolean) => void;
  readonly close: () => Promise<void>;
}

interface Connection {
  readonly createChannel: () => Channel | Promise<Channel>;
}

async function channelOf(name: string, { folder, address }: FailureContext): Promise<Channel> {
  const { connect } = await loadFrom<{ connect: (url: string) => Connection | Promise<Connection> }>(folder, name);
  return (await connect(address)).createChannel();
}

function trial(name: string, { nacks, hasExchange }: Readonly<Record<'nacks' | 'hasExchange', boolean>>): FailureTrial {
  return async (context) => {
    const { queue, work, attempts } = context;
    const [observer, channel] = await Promise.all([channelOf('amqplib', context), channelOf(name, context)]);
    const dead = `${queue}.dead`;
    await observer.assertQueue(dead);
    await observer.assertQueue(queue, hasExchange ? { deadLetterExchange: '', deadLetterRoutingKey: dead } : {});
    observer.sendToQueue(queue, Buffer.from('work'));
    await channel.consume(queue, nacks ? (message) => work().catch(() => channel.nack(message, false, false)) : work);
    await until('the message is delivered', () => attempts() > 0);
    await channel.checkQueue(queue);
    await channel.close();
    await until('the consumer is gone', async () => (await observer.checkQueue(queue)).consumerCount === 0);
    if ((await observer.checkQueue(queue)).messageCount > 0) return 'redelivered';
    return (await observer.checkQueue(dead)).messageCount > 0 ? 'dead-lettered' : 'lost';
  };
}

const start = async (): Promise<string> => `amqp://127.0.0.1:${await startUntilExit('rabbitmq')}`;

function proofOf(name: string): Omit<FailureProof, 'versions'> {
  return {
    start,
    trials: {
      throws: trial(name, { nacks: false, hasExchange: true }),
      advised: trial(name, { nacks: true, hasExchange: true }),
      'nacks without a dead-letter exchange': trial(name, { nacks: true, hasExchange: false }),
    },
  };
}

export const amqplib: FailureProof = { versions: { '0.10.9': 'amqplib', '2.3.1': 'amqplib' }, ...proofOf('amqplib') };

export const amqpConnectionManager: FailureProof = {
  versions: { '5.0.0': 'amqp-connection-manager' },
  with: { amqplib: '0.10.9' },
  ...proofOf('amqp-connection-manager'),
};

interface Consumer {
  readonly on: (event: 'error', listener: () => void) => void;
  readonly close: () => Promise<void>;
}

interface RabbitmqClient {
  readonly Connection: new (url: string) => { readonly createConsumer: (options: object, handler: () => unknown) => Consumer };
}

function consumerTrial(options: object): FailureTrial {
  return async (context) => {
    const { folder, address, queue, work, attempts } = context;
    const observer = await channelOf('amqplib', context);
    const dead = `${queue}.dead`;
    const queueOptions = { durable: true, arguments: { 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': dead } };
    await observer.assertQueue(dead);
    await observer.assertQueue(queue, queueOptions);
    observer.sendToQueue(queue, Buffer.from('work'));
    const { Connection } = await loadFrom<RabbitmqClient>(folder, 'rabbitmq-client');
    const consumer = new Connection(address.replace('//', '//guest:guest@')).createConsumer({ queue, queueOptions, ...options }, work);
    consumer.on('error', () => undefined);
    await until(
      'the message comes again or is dead-lettered',
      async () => attempts() > 1 || (await observer.checkQueue(dead)).messageCount > 0,
    );
    await consumer.close();
    return attempts() > 1 ? 'redelivered' : 'dead-lettered';
  };
}

export const rabbitmqClient: FailureProof = {
  versions: { '5.0.8': 'rabbitmq-client' },
  with: { amqplib: '0.10.9' },
  start,
  trials: {
    throws: consumerTrial({}),
    'throws, requeue: false': consumerTrial({ requeue: false }),
  },
};

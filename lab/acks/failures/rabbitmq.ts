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

function proofOf(name: string): Omit<FailureProof, 'versions'> {
  return {
    start: async () => `amqp://127.0.0.1:${await startUntilExit('rabbitmq')}`,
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

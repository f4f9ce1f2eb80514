import { loadFrom } from '../../harness/load.ts';
import { until } from '../../harness/until.ts';
import { startKafkaMock } from '../kafka-mock.ts';
import type { FailureProof, FailureTrial } from './proof.ts';

type Client<Method extends string> = Record<Method | 'connect', (options?: object) => Promise<unknown>>;

interface Library {
  readonly Kafka: new (options: object) => { producer: () => Client<'send'>; consumer: (options: object) => Client<'subscribe' | 'run'> };
}

/** More than the consumer's own five retries, after which it restarts. */
const BLOCKED_AFTER = 7;

/** The failing message has another behind it in its partition. */
function trial(maxAttempts: number): FailureTrial {
  return async ({ folder, address, queue, work, attempts }) => {
    const { Kafka } = await loadFrom<Library>(folder, 'kafkajs');
    const kafka = new Kafka({ brokers: [address], connectionTimeout: 10_000, logLevel: 0 });
    const [producer, consumer] = [kafka.producer(), kafka.consumer({ groupId: queue, maxWaitTimeInMs: 100, sessionTimeout: 15_000 })];
    const send = (topic: string, value: string): Promise<unknown> => producer.send({ topic, messages: [{ partition: 0, value }] });
    await Promise.all([producer.connect(), consumer.connect()]);
    await send(queue, 'failing');
    await send(queue, 'next');
    await consumer.subscribe({ topic: queue, fromBeginning: true });
    const seen = new Set<string>();
    const eachMessage = async ({ message }: { message: { value: Buffer } }): Promise<void> => {
      const value = message.value.toString();
      seen.add(value);
      if (value === 'next') return;
      try {
        await work();
      } catch (error) {
        if (attempts() < maxAttempts) throw error;
        await send(`${queue}.dead`, value);
        seen.add('dead letter');
      }
    };
    await consumer.run({ eachMessage });
    await until('the partition moves on or is blocked', () => seen.has('next') || attempts() >= BLOCKED_AFTER);
    if (!seen.has('next')) return 'blocks';
    return seen.has('dead letter') ? 'dead-lettered' : 'lost';
  };
}

export const kafkajs: FailureProof = {
  versions: { '2.2.4': 'kafkajs' },
  start: startKafkaMock,
  trials: { throws: trial(Infinity), advised: trial(3) },
};

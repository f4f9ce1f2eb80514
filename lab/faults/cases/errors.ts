/** Cures that change where an error goes, and what it stops. */
import { EventEmitter, once } from 'node:events';
import type { Class, Fn } from '../../harness/proof.ts';
import { FAULTS, type Cases, type Form } from '../case.ts';
import { load } from '../packages.ts';
import { ignore, send } from './request.ts';

type Client<Method extends string> = Readonly<Record<Method | 'connect', Fn>>;
interface Kafka {
  producer(): Client<'send'>;
  consumer(options: object): Client<'subscribe' | 'run'>;
}

const KAFKA_ATTEMPTS = 3;

/** The operation lasts until the consumer is finished with its message. Without `toThrow`, the handler swallows failures. */
function consumer(toThrow?: (failure: unknown) => unknown): Form {
  return async ({ url, port, name }) => {
    const library = await load<{ Kafka: Class<Kafka> }>('kafkajs');
    const kafka = new library.Kafka({ brokers: [`127.0.0.1:${port}`], connectionTimeout: 10_000, logLevel: 0 });
    const [producer, reader] = [kafka.producer(), kafka.consumer({ groupId: name, maxWaitTimeInMs: 100, sessionTimeout: 15_000 })];
    const produce = (topic: string, value: string): PromiseLike<unknown> => producer.send({ topic, messages: [{ partition: 0, value }] });
    const finished = new EventEmitter();
    const failures: string[] = [];
    const eachMessage = async ({ message }: { message: { value: Buffer } }): Promise<void> => {
      const id = message.value.toString();
      try {
        await send(url, id);
      } catch (error) {
        failures.push(id);
        if (toThrow !== undefined) {
          if (failures.filter((one) => one === id).length < KAFKA_ATTEMPTS) throw toThrow(error);
          await produce(`${name}.dead`, id);
        }
      }
      finished.emit(id);
    };
    await Promise.all([producer.connect(), reader.connect()]);
    await reader.subscribe({ topic: name, fromBeginning: true });
    await reader.run({ eachMessage });
    return (id) => Promise.all([once(finished, id), produce(name, id)]);
  };
}

/** The call that meets the fault comes first. */
const batchOf = (id: string): string[] => [id, ...Array.from({ length: 11 }, (_, index) => `${id}-${index}`)];

function mapped(options: object = {}): Form {
  return async ({ url }) => {
    const { default: pMap } = await load<{ default: Fn }>('p-map');
    return (id) => pMap(batchOf(id), (item: string) => send(url, item), { concurrency: 3, ...options });
  };
}

const plain: Form =
  ({ url }) =>
  (id) =>
    send(url, id);

function unawaited(onError: (error: unknown) => void): Form {
  return ({ url }) =>
    (id) => {
      void send(url, id).catch(onError);
      return Promise.resolve();
    };
}

export const errorCases: Cases = {
  'propagate-error': {
    cures: ['propagateError'],
    packages: [],
    faults: FAULTS,
    before:
      ({ url }) =>
      (id) =>
        send(url, id).catch(ignore),
    after: plain,
    // A rethrow that no caller handles.
    control: {
      form: unawaited((error) => {
        throw error;
      }),
      fault: 'typeError',
      harm: 'process ends',
    },
  },
  'await-send': { cures: ['awaitSend'], packages: [], faults: FAULTS, before: unawaited(ignore), after: plain },
  'kafka-rethrow': {
    cures: ['failMessage'],
    packages: ['kafkajs'],
    server: 'kafka',
    // The broker advertises its own address, so the proxy cannot drop its connections.
    faults: ['typeError', 'permanentError', 'retryAfter', 'slowCall', 'slowAnswer'],
    before: consumer(),
    after: consumer((cause) => new Error('the work failed', { cause })),
    cost: {
      harms: { permanentError: ['more refused requests'], retryAfter: ['more refused requests'] },
      reason: 'A message is tried three times and kept as a dead letter, where it was tried once and lost.',
    },
    control: { form: consumer((failure) => failure), fault: 'typeError', harm: 'later call fails' },
  },
  'concurrent-loop': {
    cures: ['boundedConcurrency'],
    packages: ['p-map'],
    faults: FAULTS,
    before:
      ({ url }) =>
      async (id) => {
        for (const item of batchOf(id)) await send(url, item);
      },
    after: mapped(),
    cost: {
      harms: { retryAfter: ['more refused requests'] },
      reason: 'Every call in flight meets the ban, where the loop stopped at one.',
    },
  },
  'bounded-fan-out': {
    cures: ['boundedConcurrency'],
    packages: ['p-map'],
    faults: FAULTS,
    before:
      ({ url }) =>
      (id) =>
        Promise.all(batchOf(id).map((item) => send(url, item))),
    after: mapped({ stopOnError: false }),
    // By default p-map starts nothing after a failure, while Promise.all had started everything.
    control: { form: mapped(), fault: 'permanentError', harm: 'less work done' },
  },
};

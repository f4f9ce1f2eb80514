import { inTurn, proof, type Attempt, type Class } from '../harness/proof.ts';

interface Job {
  /** Set when it is given up. */
  readonly finishedOn?: number;
}
interface Queue {
  add(name: string, data: object, options?: object): Promise<unknown>;
  waitUntilReady(): Promise<unknown>;
  on(event: 'error', listener: () => void): void;
}
interface Worker {
  on(event: 'error' | 'failed', listener: (job: Job) => void): void;
}
interface Library {
  readonly Queue: Class<Queue>;
  readonly createPostgresBackend: unknown;
  readonly Worker: Class<Worker>;
  readonly FlowProducer: Class<{ add(flow: object): Promise<unknown>; on(event: 'error', listener: () => void): void }>;
}
type Given = Pick<Attempt<Library, unknown>, 'lib' | 'port' | 'fail'>;

/** One job that fails each time, until the queue gives it up. */
async function runJob(
  { lib, port, fail }: Given,
  add: (name: string, connection: object) => Promise<unknown>,
  ofWorker: object = {},
): Promise<void> {
  const name = `jobs-${performance.now()}-${Math.random()}`;
  const connection = { host: '127.0.0.1', port, maxRetriesPerRequest: null };
  const worker = new lib.Worker(name, async () => Promise.resolve(fail()), { connection, ...ofWorker });
  worker.on('error', () => undefined);
  const over = new Promise<void>((resolve) => {
    worker.on('failed', ({ finishedOn }) => {
      if (finishedOn !== undefined) resolve();
    });
  });
  await add(name, connection);
  await over;
}

const runAlone = (...given: Parameters<typeof runJob>): Promise<void> => inTurn(() => runJob(...given));

export default proof<Library>({
  install: 'bullmq',
  versions: ['6.9.14', '6.9.0', '6.7.0'],
  with: { ioredis: '5.11.1', pg: '8.23.1' },
  deadlines: {
    command: {
      server: 'redis',
      call: async ({ lib, port, options, mute }) => {
        const { connection } = options as { readonly connection?: object };
        const queue = new lib.Queue('queue', { connection: { host: '127.0.0.1', port, ...connection } });
        queue.on('error', () => undefined);
        await queue.waitUntilReady();
        await queue.add('name', {});
        mute();
        return queue.add('name', {});
      },
      // With 0 the commands of the handshake race the timer, and a slow machine never gets as far as the call.
      options: {
        'connection.commandTimeout': { value: 500, beside: { connection: { enableReadyCheck: false, disableClientInfo: true } } },
      },
    },
    postgres: {
      server: 'postgres',
      patience: 6000,
      call: async ({ lib, port, options, mute }) => {
        const { connection } = options as { readonly connection?: object };
        const database = { host: '127.0.0.1', port, user: 'postgres', database: 'postgres', migrate: true };
        const queue = new lib.Queue('queue', { connection: { ...database, ...connection } }, lib.createPostgresBackend);
        queue.on('error', () => undefined);
        await queue.waitUntilReady();
        await queue.add('name', {});
        mute();
        return queue.add('name', {});
      },
      options: { 'connection.query_timeout': 500, 'connection.connectionTimeoutMillis': 500, 'connection.commandTimeout': 500 },
    },
  },
  retries: {
    job: {
      server: 'redis',
      run: ({ options, ...given }) =>
        runAlone(given, (name, connection) => new given.lib.Queue(name, { connection }).add('job', {}, options)),
      asked: { attempts: 4 },
      attempts: 'attempts',
    },
    queue: {
      server: 'redis',
      run: ({ options, ...given }) =>
        runAlone(given, (name, connection) => new given.lib.Queue(name, { connection, ...options }).add('job', {})),
      asked: { defaultJobOptions: { attempts: 4 } },
      attempts: 'defaultJobOptions.attempts',
    },
    // The job would allow a thousand attempts: the strategy ends it. The jitter that the job asks for is not added.
    strategy: {
      server: 'redis',
      run: ({ options: { delay = 0, ...backoff }, ...given }) =>
        (delay === 0 ? runAlone : runJob)(
          given,
          (name, connection) =>
            new given.lib.Queue(name, { connection }).add('job', {}, { attempts: 1000, backoff: { type: 'own', ...backoff } }),
          { settings: { backoffStrategy: (made: number) => (made < 6 ? delay : -1) } },
        ),
      // Redis wakes a worker up to 100 ms late, which beside a short delay would pass for jitter.
      jitter: { delay: 6000, jitter: 0.5 },
      patience: 20_000,
    },
    flow: {
      server: 'redis',
      run: ({ options, ...given }) =>
        runAlone(given, (queueName, connection) =>
          new given.lib.FlowProducer({ connection }).add({ name: 'job', queueName, data: {}, ...options }),
        ),
      asked: { opts: { attempts: 4 } },
      attempts: 'opts.attempts',
    },
  },
});

/** The cures as code, and the recipes that must fail beside them. */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { loadFrom } from '../harness/load.ts';
import { until } from '../harness/until.ts';
import { INSTALLED } from '../hazards/examples.ts';
import { Refusal, type Form, type Operation } from './trials.ts';
import { CONNECTIONS, LEASE_MS, LIMITER_FOLDER } from './world.ts';

const EXPIRY = `now() + interval '${LEASE_MS} ms'`;
const IF_OWNER = "if redis.call('GET', 'lock') == ARGV[1] then return redis.call(ARGV[2], 'lock', unpack(ARGV, 3)) end";
const SWAP = "if (redis.call('GET', 'value') or '') == ARGV[1] then return redis.call('SET', 'value', ARGV[2]) end";

export const finish = ({ sql, id }: Operation, key?: string): Promise<unknown> =>
  sql('INSERT INTO done VALUES ($1, $2) ON CONFLICT (key) DO NOTHING', id, key);
const record = async ({ sql, id }: Operation): Promise<boolean> =>
  (await sql('INSERT INTO claims VALUES ($1) ON CONFLICT (id) DO NOTHING RETURNING id', id)) !== undefined;

async function orRefuse(write: Promise<unknown>): Promise<void> {
  const result = await write;
  if (result === undefined || result === null) throw new Refusal();
}

export const unguarded: Form = (op) => op.work().then(() => finish(op));
export const keyed: Form = (op) => op.work().then(() => finish(op, op.id));
export const claimFirst: Form = async (op) => (await record(op)) && unguarded(op);

export const inTransaction =
  (form: Form): Form =>
  (op) =>
    op.borrow(async (sql) => {
      await sql('BEGIN');
      try {
        const result = await form({ ...op, sql });
        await sql('COMMIT');
        return result;
      } catch (error) {
        await sql('ROLLBACK');
        throw error;
      }
    });

export const releasedOnRefusal: Form = (op) =>
  claimFirst(op).catch(async (error: unknown) => {
    if (error instanceof Refusal) await op.sql('DELETE FROM claims WHERE id = $1', op.id);
    throw error;
  });

export const retried =
  (form: Form, delayOf: (attempt: number) => number): Form =>
  async (op) => {
    for (let attempt = 0; ; attempt += 1) {
      try {
        return await form(op);
      } catch (error) {
        if (!(error instanceof Refusal)) throw error;
        await op.track(sleep(delayOf(attempt)));
      }
    }
  };

export const recordedCall: Form = async (op) => {
  await inTransaction(async (inner) => (await record(inner)) && record({ ...inner, id: `call ${op.id}` }))(op);
  if ((await op.sql('SELECT 1 FROM claims WHERE id = $1', `call ${op.id}`)) === undefined) return;
  await keyed(op);
  await op.sql('DELETE FROM claims WHERE id = $1', `call ${op.id}`);
};

export const versioned: Form = async (op) => {
  const row = await op.sql('SELECT version FROM account');
  await op.work();
  await orRefuse(op.sql('UPDATE account SET version = version + 1 WHERE version = $1 RETURNING 1', row?.version));
  await finish(op);
};

export const counterInRedis: Form = async (op) => {
  const token = await op.redis('INCR', 'fence');
  await orRefuse(op.sql('UPDATE account SET version = $1 WHERE version <= $1 RETURNING 1', token));
  await op.work();
  await orRefuse(op.sql('UPDATE account SET balance = balance + 1 WHERE version = $1 RETURNING 1', token));
  await finish(op);
};

export const counterInRow: Form = async (op) => {
  await op.work();
  await op.sql('UPDATE account SET version = version + 1');
  await finish(op);
};

export const swapped: Form = async (op) => {
  const value = await op.redis('GET', 'value');
  await op.work();
  await orRefuse(op.redis('EVAL', SWAP, 0, value ?? '', Number(value) + 1));
  await finish(op);
};

const reserve = ({ sql }: Operation): Promise<void> =>
  orRefuse(sql('UPDATE account SET balance = balance - 1 WHERE balance >= 1 RETURNING 1'));

export const filtered: Form = (op) =>
  op
    .work()
    .then(() => reserve(op))
    .then(() => finish(op));
export const reserved: Form = async (op) => {
  await inTransaction(async (inner) => (await record(inner)) && reserve(inner))(op);
  await keyed(op);
};

export const leasedRow =
  ({ renews }: { renews: boolean }): Form =>
  async (op) => {
    const owner = randomUUID();
    const takeOver = `UPDATE SET owner = $1, expires = ${EXPIRY} WHERE claims.expires < now()`;
    await orRefuse(op.sql(`INSERT INTO claims VALUES ('lease', $1, ${EXPIRY}) ON CONFLICT (id) DO ${takeOver} RETURNING 1`, owner));
    const renew = (): Promise<unknown> => op.sql(`UPDATE claims SET expires = ${EXPIRY} WHERE owner = $1`, owner);
    try {
      await op.work(renews ? renew : undefined);
      await orRefuse(op.sql('INSERT INTO done SELECT $1::text FROM claims WHERE owner = $2 RETURNING 1', op.id, owner));
    } finally {
      await op.sql('DELETE FROM claims WHERE owner = $1', owner);
    }
  };

export const redisLock =
  ({ renews }: { renews: boolean }): Form =>
  async (op) => {
    const owner = randomUUID();
    await orRefuse(op.redis('SET', 'lock', owner, 'PX', LEASE_MS, 'NX'));
    const renew = (): Promise<void> => orRefuse(op.redis('EVAL', IF_OWNER, 0, owner, 'PEXPIRE', LEASE_MS));
    try {
      await op.work(renews ? renew : undefined);
      await finish(op);
    } finally {
      await op.redis('EVAL', IF_OWNER, 0, owner, 'DEL');
    }
  };

export const sessionLock =
  (workOn: 'connection' | 'pool'): Form =>
  (op) =>
    op.borrow(async (sql) => {
      await sql('SELECT pg_advisory_lock(hashtext($1))', op.id);
      try {
        await unguarded(workOn === 'pool' ? op : { ...op, sql });
      } finally {
        await sql('SELECT pg_advisory_unlock(hashtext($1))', op.id);
      }
    });

interface Job {
  readonly id: string;
  readonly timestamp: number;
  readonly data: { readonly key: string };
}

interface BullMq {
  readonly Queue: new (
    name: string,
    options: object,
  ) => Record<'upsertJobScheduler' | 'add' | 'getJobCountByTypes' | 'close', (...args: unknown[]) => Promise<unknown>>;
  readonly Worker: new (name: string, handle: (job: Job) => unknown, options: object) => { close: () => Promise<void> };
}

async function twoScheduledRuns(port: number): Promise<Job[]> {
  const { Queue, Worker } = await loadFrom<BullMq>(INSTALLED, 'bullmq');
  const options = { connection: { host: '127.0.0.1', port } };
  const jobs: Job[] = [];
  const queue = new Queue('rent', options);
  const worker = new Worker('rent', (job) => jobs.push(job), options);
  await queue.upsertJobScheduler('rent', { every: 100 }, { data: { key: randomUUID() } });
  await until('the scheduler has run twice', () => jobs.length >= 2);
  await Promise.all([worker.close(), queue.close()]);
  return jobs;
}

export function scheduled(keyOf: (job: Job) => string): Form {
  let runs: Promise<Job[]> | undefined;
  return async (op) => {
    runs ??= twoScheduledRuns(op.redisPort);
    const job = (await op.track(runs))[Number(op.id)];
    if (job === undefined) throw new Error(`no scheduled run ${op.id}`);
    await op.work();
    await finish(op, keyOf(job));
  };
}

/** Only the queue's own attempts deliver it again. */
export const queued =
  (jitter: number): Form =>
  (op) =>
    op.track(runAsJob(op, jitter));

async function runAsJob(op: Operation, jitter: number): Promise<void> {
  const { Queue, Worker } = await loadFrom<BullMq>(INSTALLED, 'bullmq');
  const [name, options] = [randomUUID(), { connection: { host: '127.0.0.1', port: op.redisPort } }];
  const queue = new Queue(name, options);
  const worker = new Worker(name, () => unguarded(op), options);
  await queue.add('work', {}, { attempts: 3, backoff: { type: 'exponential', delay: 20, jitter } });
  await until('the job has ended', async () => (await queue.getJobCountByTypes('completed', 'failed')) === 1);
  await Promise.all([worker.close(), queue.close()]);
}

type Limiter = (task: () => Promise<unknown>) => Promise<unknown>;

/** The callers are the outer list, and each has an inner one. */
export function nestedLists(limiter: 'own' | 'shared'): Form {
  let outer: Limiter | undefined;
  let loading: Promise<{ default: (concurrency: number) => Limiter }> | undefined;
  return async (op) => {
    loading ??= loadFrom(LIMITER_FOLDER, 'p-limit');
    const { default: pLimit } = await op.track(loading);
    outer ??= pLimit(CONNECTIONS);
    const inner = limiter === 'shared' ? outer : pLimit(CONNECTIONS);
    await outer(() => inner(() => unguarded(op)));
  };
}

/** Two events of one order arrive together. */
export const twoEvents =
  (key: 'order' | 'event'): Form =>
  async (op) => {
    await op.work();
    const handle = (event: string): Promise<unknown> =>
      inTransaction(async (inner) => (await record({ ...inner, id: key === 'order' ? op.id : `${event} ${op.id}` })) && finish(inner))(op);
    await Promise.all(['completed', 'paid'].map(handle));
  };

/** A list of two elements, which nobody delivers again. The first may fail; the operation is the second. */
export const listOfTwo =
  (sent: 'singly' | 'batched'): Form =>
  async (op) => {
    const first = op.work().then(
      () => '1',
      () => 'bad',
    );
    const elements = [await first, '2'];
    const batches = sent === 'batched' ? [elements] : elements.map((element) => [element]);
    await Promise.allSettled(
      batches.map((batch) => op.sql('INSERT INTO done SELECT $1::text FROM unnest($2::int[]) n WHERE n = 2', op.id, batch)),
    );
  };

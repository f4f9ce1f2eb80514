import { startUntilExit } from '../../daemons/until-exit.ts';
import { loadFrom } from '../../harness/load.ts';
import { outcomeOfJob } from './jobs.ts';
import type { FailureContext, FailureProof, FailureTrial } from './proof.ts';

type Class<Instance> = new (...args: unknown[]) => Instance;

interface BullQueue {
  readonly add: (...args: unknown[]) => Promise<{ isFailed: () => Promise<boolean> }>;
  readonly process: (handler: unknown) => void;
}

interface BeeJob {
  readonly retries: (count: number) => BeeJob;
  readonly backoff: (strategy: string, delay: number) => BeeJob;
  readonly save: () => Promise<unknown>;
}

interface BeeQueue {
  readonly createJob: (data: object) => BeeJob;
  readonly process: (handler: unknown) => void;
  readonly checkHealth: () => Promise<{ failed: number }>;
}

const RETRIES = { attempts: 5, backoff: { type: 'exponential', delay: 1000 } };
const start = async (): Promise<string> => String(await startUntilExit('redis'));
const serverOf = ({ address }: FailureContext): object => ({ host: '127.0.0.1', port: Number(address) });

function bullmqTrial(options: object): FailureTrial {
  return async (context) => {
    const { Queue, Worker } = await loadFrom<{ Queue: Class<BullQueue>; Worker: Class<object> }>(context.folder, 'bullmq');
    const connection = serverOf(context);
    const job = await new Queue(context.queue, { connection }).add('work', {}, options);
    new Worker(context.queue, context.work, { connection });
    return outcomeOfJob(context, () => job.isFailed());
  };
}

function bullTrial(options: object): FailureTrial {
  return async (context) => {
    const { default: Queue } = await loadFrom<{ default: Class<BullQueue> }>(context.folder, 'bull');
    const queue = new Queue(context.queue, { redis: serverOf(context) });
    const job = await queue.add({}, options);
    queue.process(context.work);
    return outcomeOfJob(context, () => job.isFailed());
  };
}

function beeTrial(settings: object, configure: (job: BeeJob) => BeeJob): FailureTrial {
  return async (context) => {
    const { default: Queue } = await loadFrom<{ default: Class<BeeQueue> }>(context.folder, 'bee-queue');
    const queue = new Queue(context.queue, { redis: serverOf(context), ...settings });
    await configure(queue.createJob({})).save();
    queue.process(context.work);
    return outcomeOfJob(context, async () => (await queue.checkHealth()).failed > 0);
  };
}

export const bullmq: FailureProof = {
  versions: { '6.7.0': 'bullmq' },
  with: { ioredis: '5.11.1' },
  start,
  trials: { throws: bullmqTrial({}), advised: bullmqTrial(RETRIES) },
};

export const bull: FailureProof = { versions: { '4.16.5': 'bull' }, start, trials: { throws: bullTrial({}), advised: bullTrial(RETRIES) } };

export const beeQueue: FailureProof = {
  versions: { '2.0.0': 'bee-queue' },
  start,
  trials: {
    throws: beeTrial({}, (job) => job),
    advised: beeTrial({ activateDelayedJobs: true }, (job) => job.retries(4).backoff('exponential', 1000)),
  },
};

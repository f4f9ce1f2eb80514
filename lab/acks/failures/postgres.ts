import { startUntilExit } from '../../daemons/until-exit.ts';
import { loadFrom } from '../../harness/load.ts';
import { outcomeOfJob } from './jobs.ts';
import type { FailureProof, FailureTrial } from './proof.ts';

interface Boss {
  readonly start: () => Promise<unknown>;
  /** Since version 10, which also added the queue to the arguments of `getJobById`. */
  readonly createQueue?: (queue: string) => Promise<unknown>;
  readonly send: (queue: string, data: object, options: object) => Promise<string>;
  readonly work: (queue: string, handler: unknown) => Promise<unknown>;
  readonly getJobById: (...key: string[]) => Promise<{ state: string }>;
}

interface Runner {
  readonly addJob: (task: string) => Promise<unknown>;
  readonly events: { on: (event: string, listener: () => void) => void };
}

const start = async (): Promise<string> => `postgres://postgres@127.0.0.1:${await startUntilExit('postgres')}/postgres`;

function bossTrial(options: object): FailureTrial {
  return async (context) => {
    const { folder, address, queue, work } = context;
    const { default: PgBoss } = await loadFrom<{ default: new (options: object) => Boss }>(folder, 'pg-boss');
    const boss = new PgBoss({ connectionString: address, schema: queue });
    await boss.start();
    await boss.createQueue?.(queue);
    const id = await boss.send(queue, {}, options);
    await boss.work(queue, work);
    const key = boss.createQueue === undefined ? [id] : [queue, id];
    return outcomeOfJob(context, async () => (await boss.getJobById(...key)).state === 'failed');
  };
}

export const pgBoss: FailureProof = {
  versions: { '9.0.3': 'pg-boss-9', '10.4.2': 'pg-boss', '11.1.2': 'pg-boss-11' },
  start,
  trials: { throws: bossTrial({}), advised: bossTrial({ retryLimit: 4, retryBackoff: true }) },
};

export const graphileWorker: FailureProof = {
  versions: { '0.17.3': 'graphile-worker' },
  start,
  trials: {
    async throws(context) {
      const { run } = await loadFrom<{ run: (options: object) => Promise<Runner> }>(context.folder, 'graphile-worker');
      const runner = await run({ connectionString: context.address, taskList: { work: context.work } });
      let isGivenUp = false;
      runner.events.on('job:failed', () => {
        isGivenUp = true;
      });
      await runner.addJob('work');
      return outcomeOfJob(context, () => Promise.resolve(isGivenUp));
    },
  },
};

/** A poller that claims jobs with Prisma 8. */
import prisma8, { type ContractBuilder } from '../../proofs/prisma-8.ts';
import type { Cases, Form } from '../case.ts';
import { load } from '../packages.ts';
import { openPool, urlOf } from './pool.ts';
import { send } from './request.ts';

interface Job {
  readonly id: string;
  readonly owner: string;
}

interface Jobs {
  where(filter: object): Jobs;
  first(): Promise<Job | null>;
  updateFirst(data: object): Promise<Job | null>;
  updateAndCount(data: object): Promise<number>;
}

interface ModelBuilder {
  readonly field: { column(type: unknown): { id(): unknown } };
  readonly type: { String(): unknown };
  readonly model: (name: string, definition: object) => { sql(mapping: object): unknown };
}

async function openJobs(port: number, table: string): Promise<Jobs> {
  const builder = await load<ContractBuilder>('@prisma/orm-postgres/contract-builder');
  const runtime = await load<{ default: (options: object) => { orm: { public: { Job: Jobs } } } }>('@prisma/orm-postgres/runtime');
  const models = ({ field, type, model }: ModelBuilder): object => {
    const fields = { id: field.column(type.String()).id(), owner: field.column(type.String()), status: field.column(type.String()) };
    return { models: { Job: model('Job', { fields }).sql({ table }) } };
  };
  const requiredCapabilities = [...builder.postgres15, ...builder.postgresDriver];
  const contract = builder.defineContract({ requiredCapabilities }, models as () => object);
  return runtime.default({ contract, url: urlOf(port) }).orm.public.Job;
}

/** Stores the call's jobs under one owner, and works until none is pending. */
function poller(claim: (jobs: Jobs, job: Job) => Promise<unknown>): Form {
  return async ({ url, port, name, rowsOf }) => {
    const pool = await openPool(port);
    await pool.query(`CREATE TABLE ${name} (id text PRIMARY KEY, owner text, status text)`);
    const jobs = await openJobs(port, name);
    const next = (): Promise<Job | null> => jobs.where({ status: 'pending' }).first();
    return async (id) => {
      await pool.query(`INSERT INTO ${name} SELECT unnest($1::text[]), 'owner', 'pending'`, [rowsOf(id)]);
      for (let job = await next(); job !== null; job = await next()) {
        if (await claim(jobs, job)) await send(url, job.id);
      }
    };
  };
}

const CLAIMED = { status: 'processing' };

export const claimCases: Cases = {
  'prisma-8-claim': {
    cures: ['claim'],
    packages: ['@prisma/orm-postgres', 'pg'],
    node: prisma8.node ?? '*',
    server: 'postgres',
    faults: ['typeError', 'permanentError', 'retryAfter', 'slowCall', 'slowAnswer', 'severalRows'],
    before: poller((jobs, { owner }) => jobs.where({ owner, status: 'pending' }).updateFirst(CLAIMED)),
    after: poller((jobs, { id, owner }) => jobs.where({ id, owner, status: 'pending' }).updateAndCount(CLAIMED)),
    control: {
      form: poller((jobs, { owner }) => jobs.where({ owner, status: 'pending' }).updateAndCount(CLAIMED)),
      fault: 'severalRows',
      harm: 'less work done',
    },
  },
};

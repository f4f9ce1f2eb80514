import { expect, it } from 'vitest';
import { findingsOf } from '../../../support/run-case.ts';

async function faultsIn(rule: string, files: Record<string, string>) {
  return (await findingsOf(new Map(Object.entries(files)), { rules: [rule] })).map(({ what }) => what);
}

const POST = "fetch('https://desk.example.com/tickets', { method: 'POST', body: JSON.stringify({ subject }) })";

it("names the function and place of a job's request in another file", async () => {
  const faults = await faultsIn('require-idempotency-key', {
    'queue.ts': `import { Queue } from 'bullmq';
export const queue = new Queue('support', { defaultJobOptions: { attempts: 4 } });`,
    'desk.ts': `import { Worker } from 'bullmq';
async function createTicket(subject) { await ${POST}; }
new Worker('support', (job) => createTicket(job.data.subject));`,
  });
  expect(faults).toEqual(['`fetch` in `createTicket` (desk.ts:2) has no idempotency key, and reruns on every redelivery.']);
});

it('names only the call on the line of the write', async () => {
  const faults = await faultsIn('require-idempotency-key', {
    'desk.ts': `import pRetry from 'p-retry';
export const createTicket = (subject) => pRetry(() => ${POST});`,
  });
  expect(faults).toEqual(['`fetch` is retried without an idempotency key.']);
});

it.each([
  ["'payouts'", 'on `payouts`'],
  ['process.env.COLLECTION', 'in `pay`'],
])('names a write to %s under a lock', async (name, target) => {
  const faults = await faultsIn('require-fencing', {
    'pay.ts': `import { MongoClient } from 'mongodb';
import Redlock from 'redlock';
const rows = new MongoClient(process.env.URL).db().collection(${name});
export async function pay(redlock: Redlock, amount) {
  const lock = await redlock.acquire(['pay'], 5000);
  try { await rows.insertOne({ amount }); } finally { await lock.release(); }
}`,
  });
  expect(faults).toEqual([`\`rows.insertOne\` ${target} (pay.ts:6) still succeeds after the lock's 5 s lease has expired.`]);
});

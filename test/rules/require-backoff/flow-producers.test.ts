import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/engine/analyse.ts';
import { scratch } from '../../support/scratch.ts';

const QUEUES = `import { Queue } from 'bullmq';
export const mails = new Queue('mails', { defaultJobOptions: { attempts: 4 } });
export const reports = new Queue('reports');`;
const FLOW = "await new FlowProducer().add({ name: 'send', queueName: 'mails' });";

async function verdictsAtQueue(body: string): Promise<readonly string[]> {
  const root = scratch({
    'package.json': '{ "dependencies": { "bullmq": "^5.60.0" } }',
    'src/queues.ts': QUEUES,
    'src/app.ts': `import { FlowProducer, type Queue } from 'bullmq'; import { mails, reports } from './queues';
      export async function run(name: string, given: Queue) { ${body} }`,
  });
  const { judgements } = await analyse({ root, rules: ['require-backoff'], contexts: ['server'] });
  return judgements.filter(({ location }) => location.path === 'src/queues.ts').map(({ verdict }) => verdict);
}

describe("a queue's default job options", () => {
  it.each([
    ['only a flow adds jobs', `${FLOW} await mails.getWaitingCount();`],
    ['other jobs go to another queue', `${FLOW} await reports.add('build', {});`],
  ])('are not reported if %s', async (_, body) => {
    expect(await verdictsAtQueue(body)).toEqual(['unknown']);
  });

  it.each([
    ['no producer is found', 'await mails.getWaitingCount();'],
    ['the queue adds a job too', `${FLOW} await mails.add('send', {});`],
    ['the queue adds jobs in bulk', `${FLOW} await mails.addBulk([]);`],
    ['the queue has a scheduler', `${FLOW} await mails.upsertJobScheduler('daily', { every: 1000 });`],
    ['an unresolved queue adds a job', `${FLOW} await given.add('send', {});`],
    ['the queue is looked up in a map', `${FLOW} const all = new Map(); all.set('mails', mails); await all.get(name).add('send', {});`],
    ['the flow is given defaults', FLOW.replace('})', '}, { queuesOptions: { mails: mails.opts } })')],
  ])('are reported if %s', async (_, body) => {
    expect(await verdictsAtQueue(body)).toEqual(['breaks']);
  });
});

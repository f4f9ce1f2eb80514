import { expect, it } from 'vitest';
import { analyse, buildReview } from '../../src/api/index.ts';
import { scratch } from '../support/scratch.ts';

it('lists a workflow whose activity is exported under another name', async () => {
  const root = scratch({
    'package.json': '{ "dependencies": { "@temporalio/workflow": "1" } }',
    'mail.ts': "export default async function mailActivity() { await fetch('https://mail.example/send', { method: 'POST' }); }",
    'activities.ts': "export { default as mail } from './mail';",
    'workflows.ts': `import { proxyActivities } from '@temporalio/workflow'; import type * as activities from './activities';
      const { mail } = proxyActivities<typeof activities>({ startToCloseTimeout: '1m' });
      export async function welcome() { await mail(); }`,
  });
  const { workers = [] } = buildReview(await analyse({ root }));
  expect(workers.filter(({ at }) => at.path === 'workflows.ts').map(({ name }) => name)).toEqual(['welcome']);
});

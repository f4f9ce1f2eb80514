import { expect, it } from 'vitest';
import { reported } from '../../support/reported.ts';

it.each([
  ['nothing', 1],
  ['finding', 6],
])('gives %s for attempts: %i over the default of a queue factory', async (result, attempts) => {
  const source = `import { createQueue } from './queues';
    const queue = createQueue('print', { attempts: ${attempts} });
    export const print = (page) => queue.add('page', page);`;
  const files = {
    'package.json': '{ "dependencies": { "bullmq": "^5.58.0" } }',
    'src/queues.ts': `import { Queue } from 'bullmq';
      const defaults = { attempts: 4, backoff: { type: 'exponential', delay: 2000 } };
      export const createQueue = (name, options) => new Queue(name, { defaultJobOptions: options ? { ...defaults, ...options } : defaults });`,
  };
  expect(await reported('require-jitter', source, files)).toBe(result);
});

import { expect, it } from 'vitest';
import { findingsOf } from '../../support/run-case.ts';

const retried = (setUp, call) =>
  findingsOf(
    new Map([
      ['service.ts', `import pRetry from 'p-retry'; ${setUp} export const run = (order) => pRetry(() => ${call}, { retries: 3 });`],
    ]),
    { rules: ['require-idempotency-key'] },
  );

it.each([
  [
    'idempotencyKey',
    "import { Resend } from 'resend'; const resend = new Resend(process.env.KEY);",
    'resend.emails.send({ to: order.mail }, { KEY }).then(({ error }) => { if (error) throw error; })',
  ],
  ['jobId', "import { Queue } from 'bullmq'; const queue = new Queue('payouts');", "queue.add('pay', { order }, { KEY })"],
])('names %s, which closes the finding', async (option, setUp, call) => {
  const [{ fix }] = await retried(setUp, call.replace('KEY', ''));
  expect(fix).toContain(`\`${option}\``);
  expect(await retried(setUp, call.replace('KEY', `${option}: order.id`))).toEqual([]);
});

it('names no option of another service of the same SDK', async () => {
  const setUp = "import { PublishCommand, SNSClient } from '@aws-sdk/client-sns'; const sns = new SNSClient({});";
  const [{ fix }] = await retried(setUp, 'sns.send(new PublishCommand({ Message: order }))');
  expect(fix).not.toContain('`');
});

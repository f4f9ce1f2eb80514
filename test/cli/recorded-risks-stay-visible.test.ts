import { expect, it } from 'vitest';
import type { Review } from '../../src/index.ts';
import { answerProject } from '../support/answer-project.ts';
import { answerBatch, fallacies } from '../support/real-cli.ts';

const RISK = { risk: 'Orders are lost', severity: 'critical', reason: 'Nothing stores them.', fix: 'Store them.', place: 'src/sync.js:2' };
const CONCLUSION = { recommendation: 'Do not ship.' };

async function recorded(...entries: readonly object[]): Promise<string> {
  const root = answerProject();
  const { code, stderr } = await answerBatch(root, entries);
  expect(code, stderr).toBe(0);
  return root;
}

it.each([[[RISK]], [[RISK, CONCLUSION]]])('the brief page names a recorded risk of %j', async (entries) => {
  const { stdout } = await fallacies(await recorded(...entries), 'review', '--format', 'brief');
  expect(stdout).toMatch(/Start here.*\nCritical +Orders are lost.*\n +src\/sync\.js:2/);
});

it('--no-answers --since reports no change in what it did not read', async () => {
  const root = await recorded({ ...RISK, item: '4.6' }, CONCLUSION);
  await fallacies(root, 'review', '--json', '--output', 'earlier.json');
  const { changes } = JSON.parse((await fallacies(root, 'review', '--json', '--no-answers', '--since', 'earlier.json')).stdout) as Review;
  expect(changes).toMatchObject({ new: [], fixed: [], verdicts: [], notCompared: [{ in: 'earlier', count: 1 }] });
  expect([changes?.reviewers, changes?.conclusion]).toEqual([undefined, undefined]);
});

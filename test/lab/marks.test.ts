import { expect, it } from 'vitest';
import { markedBy } from '../../lab/hazards/cures/marks.ts';
import { SCHEMA } from '../../lab/hazards/cures/payments.ts';
import { sourcesOf } from '../../lab/hazards/cures/results.ts';
import { PINNED } from '../../lab/hazards/examples.ts';
import type { Review } from '../../src/index.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

/** The review of a program that the lab ran: its findings on repeats and losses, and the verdicts of their two items. */
async function reviewOf(name: string) {
  const root = scratch({
    ...Object.fromEntries(sourcesOf('marks', [markedBy(name)])),
    'migrations/schema.sql': SCHEMA,
    'package.json': JSON.stringify({ name: 'wallets', scripts: { start: `node marks/${name}.ts` }, dependencies: PINNED }),
  });
  const { findings, guidelines } = JSON.parse((await fallacies(root, 'review', '--format', 'json')).stdout) as Review;
  return {
    ids: findings.filter(({ rule }) => ['no-early-ack', 'require-idempotency-key'].includes(rule)).map(({ messageId }) => messageId),
    verdicts: guidelines.flatMap(({ items }) => items).flatMap(({ id, verdict }) => (['3.4', '3.8'].includes(id) ? verdict : [])),
  };
}

it.each([
  ['no-guard', ['movesValue']],
  ['row-first', ['markedFirst']],
  ['key-first', ['markedFirst']],
  ['row-before-transaction', ['markedFirst']],
  ['deleted-in-catch', []],
  ['only-moved-last', ['overlap']],
  ['old-mark-kept', ['markedFirst']],
  ['failure-answers-200', []],
])('%s, which fails in the lab, gets %j and no pass', async (name, expected) => {
  const { ids, verdicts } = await reviewOf(name);
  expect(ids).toEqual(expected);
  expect(verdicts).toHaveLength(2);
  expect(verdicts).not.toContain('pass');
});

it.each(['one-transaction', 'repeatable-work'])('%s has no finding', async (name) => {
  expect((await reviewOf(name)).ids).toEqual([]);
});

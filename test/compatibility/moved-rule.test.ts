import { expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const LOST_UPDATE = `import { Pool } from 'pg'; const pool = new Pool();
export async function fail(id) {
  const { rows } = await pool.query('SELECT attempts FROM jobs WHERE id = $1', [id]);
  await pool.query('UPDATE jobs SET attempts = $1 WHERE id = $2', [rows[0].attempts + 1, id]);
}`;

it.each([
  ['2026-12-01', 'accepted'],
  ['2026-02-01', 'fail'],
])('lets an acceptance of item 4.6 that expires on %s make a lost update in 6.5 %s', async (expires, verdict) => {
  const answer = `{ answer: accepted, why: One worker runs., by: jobs, on: 2026-01-15, expires: ${expires} }`;
  const root = scratch({ 'a.ts': LOST_UPDATE, 'design-review.yml': `version: 1\nanswers:\n  "4.6": ${answer}\n` });
  const { stdout, stderr } = await fallacies(root, 'review', '--format', 'json');
  const items = (JSON.parse(stdout) as Review).guidelines.flatMap((guideline) => guideline.items);
  expect(items.find(({ id }) => id === '6.5')?.verdict).toBe(verdict);
  expect(stderr).not.toContain('nothing left to accept');
});

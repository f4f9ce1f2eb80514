import { expect, it } from 'vitest';
import { outcome } from '../../support/rules/crash-outcome.ts';

it.each([
  ['pool', false],
  ['client', true],
])('a claim with FOR UPDATE on a %s holds a lock afterwards: %s', async (receiver, isHeld) => {
  const code = `export async function tick() {
    const client = await pool.connect();
    await client.query('BEGIN');
    await ${receiver}.query("UPDATE jobs SET status = 'running' WHERE id IN (SELECT id FROM jobs LIMIT 1 FOR UPDATE SKIP LOCKED)");
    await pool.query('UPDATE totals SET sent = sent + 1');
    await client.query('COMMIT');
  }`;
  expect((await outcome('require-fencing', code)) !== '').toBe(isHeld);
});

import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/index.ts';
import { scratch } from '../../support/scratch.ts';

function check(rule: string, code: string): ReturnType<typeof analyse> {
  const root = scratch({ 'main.ts': `import { Pool } from 'pg'; const pool = new Pool(); ${code}` });
  return analyse({ root, rules: [rule], hotspots: true });
}

describe('the end of a lease', () => {
  const END = 'new Date(Date.now() + 30000)';
  const upsert = `INSERT INTO leases (name, holder, expires_at) VALUES ('a', $1, $2)
    ON CONFLICT (name) DO UPDATE SET holder = $1, expires_at = excluded.expires_at WHERE leases.expires_at < now()`;
  it.each([
    ['UPDATE leases SET holder = $1, expires_at = $2 WHERE expires_at < now()', END, 1, 0],
    [upsert, END, 1, 0],
    ["UPDATE leases SET holder = $1, seen_at = $2, expires_at = now() + interval '30 seconds' WHERE expires_at < now()", END, 0, 0],
    ['UPDATE leases SET holder = $1, expires_at = $2 WHERE expires_at < $3', `${END}, new Date()`, 0, 1],
    ['UPDATE coupons SET code = $1, expires_at = $2 WHERE expires_at < now()', END, 0, 0],
  ])('in %s', async (sql, values, asked, reported) => {
    const code = `export async function take(holder) { return (await pool.query(\`${sql}\`, [holder, ${values}])).rowCount === 1; }`;
    const { hotspots, findings } = await check('no-wall-clock-lease', code);
    expect(hotspots?.map(({ items }) => items)).toEqual(Array(asked).fill(['4.5']));
    expect(findings).toHaveLength(reported);
  });
});

import type { Safeguard } from '../safeguard.ts';

export const claims: readonly Safeguard[] = [
  {
    rule: 'require-lock-ttl',
    reason: 'an abandoned claim is freed',
    code: `import { Pool } from 'pg'; const pool = new Pool();
      async function reap() {
        await pool.query("UPDATE jobs SET status = 'queued' WHERE status = 'running' AND started_at < now() - interval '1 hour'");
      }
      async function work() {
        const { rows } = await pool.query("UPDATE jobs SET status = 'running', started_at = now() WHERE status = 'queued' RETURNING *");
        for (const row of rows) await pool.query("UPDATE jobs SET status = 'done' WHERE id = $1", [row.id]);
      }
      setInterval(work, 1000); setInterval(reap, 1000);`,
    twins: [
      { fault: 'another key', replace: { "jobs SET status = 'queued'": "mails SET status = 'queued'" }, verdict: 'breaks' },
      { fault: 'ineffective value', replace: { "'running' AND": "'failed' AND" }, verdict: 'breaks' },
      { fault: 'never read', replace: { 'setInterval(reap, 1000);': '' }, verdict: 'breaks' },
      { fault: 'unresolved', replace: { "'running' AND": '$1 AND' }, verdict: 'unknown' },
    ],
  },
];

/** The cases around this one are in fix-added-findings.test.ts, which runs with `--all`. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const REQUEST = "export async function load() {\n  return (await fetch('https://stock.acme.dev', { timeout: 30000 })).json();\n}\n";
const JOB = `import Redis from 'ioredis';
import { load } from './locked';
const redis = new Redis({ commandTimeout: 500 });
export async function tick() {
  if (!(await redis.set('lock:stock', '1', 'EX', 20, 'NX'))) return;
  try { await load(); } finally { await redis.del('lock:stock'); }
}
`;

it('leaves out a timeout that would outlast a lease, and makes the same edit elsewhere', async () => {
  const manifest = '{ "dependencies": { "ioredis": "5.4.1" } }';
  const root = scratch({ 'package.json': manifest, 'job.ts': JOB, 'locked.ts': REQUEST, 'free.ts': REQUEST });
  const { stdout } = await fallacies(root, 'fix', '--unsafe');
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain('the edit would add a high finding of no-lease-shorter-than-work in job.ts');
  expect(readFileSync(path.join(root, 'locked.ts'), 'utf8')).toBe(REQUEST);
  expect(readFileSync(path.join(root, 'free.ts'), 'utf8')).toContain('AbortSignal.timeout');
});

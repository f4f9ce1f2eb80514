import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const LOOKUP = "export const lookUp = () => fetch('https://geo.acme.dev/v1/cities');\n";
const CHARGE = `export async function charge(amount) {
  for (let attempt = 0; attempt < 3; attempt++) {
    try {
      return await fetch('https://pay.acme.dev/charges', { method: 'POST', body: JSON.stringify({ amount }), signal: AbortSignal.timeout(900) });
    } catch {
      await new Promise((resolve) => setTimeout(resolve, Math.random() * 100 * 2 ** attempt));
    }
  }
}
`;
const LOCK_HELPER = `import Redis from 'ioredis';
import Redlock from 'redlock';
export const redis = new Redis({ commandTimeout: 500 });
const redlock = new Redlock([redis]);
export async function withLock(key, work) {
  const lock = await redlock.acquire([key], 5000);
  try { return await work(); } finally { await lock.release(); }
}
`;
const LOCK_CALLER = `import { redis, withLock } from './lock.js';
export const append = (id, text) => withLock(id, async () => { await redis.set(id, (await redis.get(id)) + text); });
`;
const HOTSPOT = 'export async function free(store, id) { await store.delete(`lock/${id}`); }\n';

const copies = (name: string, count: number, code: string) =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`src/${name}${index}.js`, code]));
const project = (files: Record<string, string>) => scratch({ 'package.json': '{}', ...files });
const output = async (root: string, ...flags: string[]) => (await fallacies(root, 'check', ...flags)).stdout;
/** The list in the CI summary, which always has it. */
async function firstFixes(root: string, ...flags: string[]): Promise<readonly string[]> {
  await output(root, ...flags, '--summary-file', 'summary.md');
  return readFileSync(join(root, 'summary.md'), 'utf8').match(/^\d\. .*/gm) ?? [];
}

describe('Fix first', () => {
  const files = { ...copies('a', 2, LOOKUP), 'src/lock.js': LOCK_HELPER, ...copies('note', 4, LOCK_CALLER), 'src/pay.js': CHARGE };

  it('names three cures: money, then lost work, then a hung request', async () => {
    expect(await firstFixes(project(files))).toEqual([
      expect.stringMatching(/^1\. `src\/pay.js:\S+ require-idempotency-key: \w/),
      expect.stringMatching(/^2\. `src\/note0.js:\S+ require-fencing: .+ \(and 3 more\)$/),
      expect.stringMatching(/^3\. `src\/a0.js:\S+ require-timeout: \w/),
    ]);
  });

  it('gives the lost updates of one field one entry', async () => {
    const add = (table: string, field: string) => `import { PrismaClient } from '@prisma/client'; const db = new PrismaClient();
      export async function add(id) {
        const row = await db.${table}.findUnique({ where: { id } });
        await db.${table}.update({ where: { id }, data: { ${field}: row.${field} + 1 } });
      }`;
    const root = project({ ...copies('a', 4, add('user', 'visits')), 'src/b.js': add('user', 'likes'), 'src/c.js': add('page', 'visits') });
    expect(await firstFixes(root, '--preset', 'strict')).toEqual([
      expect.stringMatching(/a0.js.+\(and 4 more\)$/),
      expect.stringMatching(/b.js.+update$/),
    ]);
  });

  it('puts a higher severity above higher stakes', async () => {
    const settings = JSON.stringify({ rules: { 'require-idempotency-key': { maxSeverity: 'medium' } } });
    expect((await firstFixes(project({ ...files, ...copies('a', 3, LOOKUP), 'fallacies.config.json': settings }))).at(-1)).toContain(
      'src/pay.js',
    );
  });

  it('follows the verdict in the CI summary, which has one row for each cause', async () => {
    const root = project(files);
    await output(root, '--summary-file', 'summary.md');
    const summary = readFileSync(join(root, 'summary.md'), 'utf8');
    expect(summary).toMatch(/^## fallacies\n\n\*\*Failed:.+\n\n(?:- .+\n)+\n\*\*Fix first\*\*\n\n1\. `src\/pay.js:/);
    expect(summary.match(/^\|.*require-fencing.*/gm)).toEqual([expect.stringContaining('`src/note3.js:2`')]);
  });

  it('needs more than five open findings', async () => {
    const ignored = `// fallacies-ignore-next-line require-timeout -- The caller has a deadline.\n${LOOKUP}`;
    expect(await firstFixes(project({ ...copies('a', 5, LOOKUP), 'src/b.js': ignored }))).toEqual([]);
    expect(await firstFixes(project(copies('a', 6, LOOKUP)))).toEqual([expect.stringMatching(/a0.js.+\(and 5 more\)$/)]);
  });

  it('joins the packages that need the same cure', async () => {
    const packages = Object.fromEntries(
      ['a', 'b', 'c', 'd', 'e', 'f'].flatMap((name) => [
        [`${name}/package.json`, JSON.stringify({ name })],
        [`${name}/main.js`, LOOKUP],
      ]),
    );
    expect(await firstFixes(project(packages))).toHaveLength(1);
  });

  it('leaves out low findings', async () => {
    const settings = JSON.stringify({ rules: { 'require-timeout': { maxSeverity: 'low' } } });
    const root = project({ ...copies('a', 6, LOOKUP), 'src/pay.js': CHARGE, 'fallacies.config.json': settings });
    expect(await firstFixes(root)).toEqual([expect.stringContaining('src/pay.js')]);
  });

  it('is not in the terminal if it would repeat the first entries', async () => {
    expect(await output(project(files))).not.toContain('Fix first');
  });

  it('is in the terminal if it has another order, but not with --quiet or for what the baseline accepts', async () => {
    const insecure = "import https from 'node:https';\nexport const agent = new https.Agent({ rejectUnauthorized: false });\n";
    const settings = JSON.stringify({ rules: { 'require-timeout': { maxSeverity: 'medium' } } });
    const root = project({ ...copies('a', 5, LOOKUP), 'src/tls.js': insecure, 'fallacies.config.json': settings });
    expect(await output(root)).toMatch(/^src\/tls\.js[^]+\nFix first\n {2}1\. src\/a0.js.+\(and 4 more\)\n {2}2\. src\/tls\.js/);
    expect(await output(root, '--quiet')).not.toContain('Fix first');
    await fallacies(root, 'baseline');
    expect(await output(root)).not.toContain('Fix first');
  });
});

describe('the callers of one lock helper', () => {
  it('are one entry in the terminal, and separate findings in JSON', async () => {
    const root = project({ 'src/lock.js': LOCK_HELPER, ...copies('note', 4, LOCK_CALLER) });
    const text = await output(root);
    expect(text.match(/^src\/.*require-fencing$/gm)).toHaveLength(1);
    expect(text).toMatch(/also src\/note1.js:2:.*\n +src\/note2.js:2:.*\n +src\/note3.js:2:.*\n +All of them go through src\/lock.js:6:/);
    expect(new Set((await checkJson(root)).findings.map(({ fingerprint }) => fingerprint)).size).toBe(4);
  });
});

describe('hotspots without --show', () => {
  it('are listed, three at most, when there is no finding', async () => {
    const root = project(Object.fromEntries(['a', 'b', 'c', 'd'].map((name) => [`src/${name}.js`, HOTSPOT.replaceAll('store', name)])));
    const text = await output(root);
    expect(text.match(/ {2}hotspot {2}/g)).toHaveLength(3);
    expect(text).toContain('4 open hotspots for a person to judge: --show hotspots');
    expect(await output(root, '--quiet')).toBe('');
  });
});

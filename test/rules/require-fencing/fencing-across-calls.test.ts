import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/index.ts';
import { scratch } from '../../support/scratch.ts';

/** The verdict on a 60 s lock on `id` around `section`. */
async function verdictOn(section: string, helpers = '', files: Record<string, string> = {}): Promise<string | undefined> {
  const code = `export async function run(id: string, reference: string) { const lock = await redlock.acquire([id], 60000);
      try { ${section} } finally { await lock.release(); }
    }
    import { PutObjectCommand, S3Client } from '@aws-sdk/client-s3';
    import { PrismaClient } from '@prisma/client';
    import nodemailer from 'nodemailer';
    import { Pool } from 'pg';
    import Redlock from 'redlock';
    const redlock = new Redlock([]), pool = new Pool(), prisma = new PrismaClient(), s3 = new S3Client({});
    const mailer = nodemailer.createTransport({});
    ${helpers}`;
  const { judgements } = await analyse({ root: scratch({ 'lib/run.ts': code, ...files }), rules: ['require-fencing'] });
  return judgements.find(({ location }) => location.start.line === 1)?.verdict;
}

const SEND = "await mailer.sendMail({ to: 'team@acme.dev' });";
const UPDATE = "await pool.query('UPDATE cards SET note = $2 WHERE id = $1', [id, reference]);";

describe('a cache fill behind helpers', () => {
  const helpers = `
    const put = (Key, Body) => s3.send(new PutObjectCommand({ Bucket: 'media', Key, Body }));
    const upload = (key, body) => put(key, body);
    const store = (key, body) => upload(key, body);
    const saveToCache = (key, body) => store(key, body);
    const saveAndCache = (key, body) => store(key, body);
    async function writeThroughCache(id, reference) { ${UPDATE} await store(id, reference); }`;
  it.each([
    ['await saveToCache(id, reference);', 'holds'],
    ['await store(id, reference);', 'breaks'],
    ['await saveAndCache(id, reference);', 'breaks'],
    ['await writeThroughCache(id, reference);', 'breaks'],
    ['await saveToCache(id, reference); await store(reference, id);', 'breaks'],
  ])('%s %s', async (section, verdict) => {
    expect(await verdictOn(section, helpers)).toBe(verdict);
  });
});

describe('a row lock behind helpers', () => {
  const helpers = `
    const select = (client, id) => client.query('SELECT * FROM cards WHERE id = $1 FOR UPDATE', [id]);
    const load = (client, id) => select(client, id);
    const count = (client, name) => client.query('UPDATE totals SET points = points + 5 WHERE name = $1', [name]);`;
  const BEGIN = "await client.query('BEGIN');";
  const LOAD = 'await load(client, id);';
  it.each([
    ['protects its transaction', `${BEGIN} ${LOAD} await count(client, reference);`, 'holds'],
    ['may protect a request', `${BEGIN} ${LOAD} ${SEND}`, 'unknown'],
    ['needs a transaction', `${LOAD} ${SEND}`, 'breaks'],
    ['ends at the commit', `${BEGIN} ${LOAD} await client.query('COMMIT'); ${SEND}`, 'breaks'],
    ['must be on the row of the lease', `${BEGIN} await load(client, reference); ${SEND}`, 'breaks'],
    ['must precede the reads', `await pool.query('SELECT * FROM cards'); ${BEGIN} ${LOAD} ${SEND}`, 'breaks'],
    ['proves nothing on some paths', `${BEGIN} if (reference) ${LOAD} await count(client, reference);`, 'unknown'],
    ['does not cover another connection', `${BEGIN} ${LOAD} await count(pool, reference);`, 'breaks'],
  ])('%s', async (_name, section, verdict) => {
    expect(await verdictOn(`const client = await pool.connect(); ${section}`, helpers)).toBe(verdict);
  });
});

describe('a row lock on an unresolved repository', () => {
  it.each([
    ['pessimistic_write', 'unknown'],
    ['pessimistic_read', 'breaks'],
  ])('%s in the transaction of a caller is %s', async (mode, verdict) => {
    const helpers = `import { Transactional } from 'typeorm-transactional'; import { cards } from 'repositories';
      const select = (id) => cards.builder().setLock('${mode}').where({ id }).getOne();
      const load = (id) => select(id);
      export class Cards { @Transactional() async close(id) { await run(id, id); } }`;
    expect(await verdictOn(`await load(id); ${SEND}`, helpers)).toBe(verdict);
  });
});

describe('a fenced write behind helpers', () => {
  const helpers = `
    const update = (where, data) => prisma.card.updateMany({ where, data });
    const move = (id, from, to) => update({ id, status: from }, { status: to });`;
  it.each([
    ["await move(id, 'open', 'paid');", 'holds'],
    ["await update({ id }, { status: 'open' });", 'breaks'],
  ])('%s %s', async (section, verdict) => {
    expect(await verdictOn(section, helpers)).toBe(verdict);
  });
});

describe('a platform limit at the callers', () => {
  const route = (limit: string): string =>
    `import { sync } from '../../../lib/sync'; ${limit} export async function POST() { await sync(); }`;
  const files = {
    'package.json': '{ "dependencies": { "next": "15.0.0" } }',
    'lib/sync.ts': "import { run } from './run'; export async function sync() { await Promise.all(['a'].map((id) => run(id, id))); }",
    'app/api/a/route.ts': route('export const maxDuration = 30;'),
  };
  it.each([
    ['a short limit', 'app/api/b/route.ts', route('export const maxDuration = 59;'), 'not-applicable'],
    ['an equal limit', 'app/api/b/route.ts', route('export const maxDuration = 60;'), 'unknown'],
    ['a long limit', 'app/api/b/route.ts', route('export const maxDuration = 61;'), 'breaks'],
    ['no limit', 'app/api/b/route.ts', route(''), 'breaks'],
    ['a re-export', 'app/api/b/route.ts', "export { sync as POST } from '../../../lib/sync';", 'breaks'],
    ['a timer', 'worker.ts', "import { sync } from './lib/sync'; setInterval(sync, 1000);", 'breaks'],
    ['a job table', 'worker.ts', "import { sync } from './lib/sync'; import start from 'jobs'; start({ onTick: sync });", 'breaks'],
    ['a renamed import', 'worker.ts', "import { sync as go } from './lib/sync'; await go();", 'breaks'],
    [
      'a test',
      'lib/sync.test.ts',
      "import { it } from 'vitest'; import { sync } from './sync'; it('runs', () => sync());",
      'not-applicable',
    ],
  ])('with %s as the second caller', async (_name, path, text, verdict) => {
    expect(await verdictOn(UPDATE, '', { ...files, [path]: text })).toBe(verdict);
  });
});

describe('a unique key', () => {
  const schema = { 'prisma/schema.prisma': 'model Draw {\n id String @id\n ticket String @unique\n}\n' };
  const READ = 'const tank = await tx.tank.findUnique({ where: { id } }); if (tank.litres < 5) throw new Error(id);';
  const TAKE = 'await tx.tank.update({ where: { id }, data: { litres: { decrement: 5 } } });';
  const insert = (key: string): string => `await tx.draw.create({ data: { ticket: ${key} } });`;
  it.each([
    ['of the request, after the write', READ + TAKE + insert('reference'), 'breaks'],
    ['of the request, before the write', READ + insert('reference') + TAKE, 'breaks'],
    ['of the request, after a quota', `if (await tx.draw.count({ where: { tank: id } })) return; ${insert('reference')}`, 'unknown'],
    [
      'of the request, after a lookup',
      `if (await tx.draw.count({ where: { ticket: reference } })) return; ${insert('reference')}`,
      'holds',
    ],
    ['of the request, before its mail', READ + insert('reference') + SEND, 'holds'],
    ['of the lock', READ + TAKE + insert('id'), 'holds'],
    ['of the data', READ + TAKE + insert('id + tank.litres'), 'holds'],
  ])('%s', async (_name, section, verdict) => {
    expect(await verdictOn(`await prisma.$transaction(async (tx) => { ${section} });`, '', schema)).toBe(verdict);
  });
});

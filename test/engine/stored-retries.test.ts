import { describe, expect, it } from 'vitest';
import { analyse } from '../../src/api/index.ts';
import { scratch } from '../support/scratch.ts';

const RULES = ['require-backoff', 'require-jitter', 'require-retry-limit', 'require-idempotency-key'];
const DEPENDENCIES = [
  'axios',
  '@prisma/client',
  'pg',
  'bullmq',
  'mongoose',
  'knex',
  'drizzle-orm',
  'sequelize',
  'typeorm',
  '@supabase/supabase-js',
];

/** A finding is given by its first sentence, and a hotspot by its rule. */
async function reported(code: string, edits: Record<string, string> = {}) {
  const edited = Object.entries(edits).reduce((text, [from, to]) => {
    expect(text).toContain(from);
    return text.replace(from, () => to);
  }, code);
  const root = scratch({
    'package.json': JSON.stringify({
      private: true,
      main: 'src/main.ts',
      dependencies: Object.fromEntries(DEPENDENCIES.map((name) => [name, '*'])),
    }),
    'src/main.ts': `import axios from 'axios';\n${edited}`,
  });
  const { findings, hotspots = [] } = await analyse({ root, hotspots: true });
  const isRetryRule = ({ rule }: { rule: string }) => RULES.includes(rule);
  return [
    ...findings.filter(isRetryRule).map(({ message }) => message.split('. ')[0]),
    ...hotspots.filter((one) => isRetryRule(one) && one.source !== 'consumer-write').map(({ rule }) => rule),
  ];
}

const spent = (time: string, attempts = 5, item = 'row') => `A failed ${item} is given up after only ${time} (up to ${attempts} attempts)`;

const SEND = 'await axios.put(`${process.env.DEPOT}/messages`, { text: row.text });';
const poller = (client: string, poll: string, onFailure: string) => `${client}
  async function run() {
    for (const row of ${poll}) {
      try { ${SEND} } catch (error) { ${onFailure}; }
    }
  }
  setInterval(run, 1000);`;

const PRISMA = poller(
  "import { PrismaClient } from '@prisma/client'; const db = new PrismaClient();",
  "await db.task.findMany({ where: { status: 'pending', attempts: { lt: 5 } } })",
  'await db.task.update({ where: { id: row.id }, data: { attempts: { increment: 1 } } })',
);
const PG = "import pg from 'pg'; const db = new pg.Pool();";
const PG_POLL = `(await db.query("SELECT * FROM tasks WHERE status = 'pending'")).rows`;
const UNLIMITED = { ', attempts: { lt: 5 }': '' };
const dueIn = (ms: string) => ({
  'where: { status': 'where: { runAt: { lte: new Date() }, status',
  'data: {': `data: { runAt: new Date(Date.now() + ${ms}),`,
});

type Case = [string, Record<string, string>, string[]];

describe('a row retry', () => {
  it.each<Case>([
    ['five attempts a second apart', {}, [spent('4 s')]],
    ['a slow poll', { 'run, 1000': 'run, 60000' }, []],
    ['an unresolved period', { 'run, 1000': 'run, Number(process.env.POLL_MS)' }, ['require-backoff']],
    ['a default limit', { 'lt: 5': "lte: parseInt(process.env.MAX_TRIES || '3', 10)" }, [spent('3 s', 4)]],
    [
      'a default in a schema',
      {
        'lt: 5': 'lt: env.MAX_TRIES',
        'async function':
          "import { z } from 'zod'; const env = z.object({ MAX_TRIES: z.number().default(3) }).parse(process.env); async function",
      },
      [spent('2 s', 3)],
    ],
    ['a short backoff', dueIn('500 * 2 ** row.attempts'), [spent('8 s')]],
    ['a long backoff', dueIn('Math.min(600000, 30000 * 2 ** row.attempts)'), []],
    ['a table of delays', dueIn('[1000, 2000, 3000][Math.min(row.attempts, 2)]'), [spent('9 s')]],
    ['an unresolved delay', dueIn('error.pause'), []],
    [
      'a date that is changed in place',
      {
        ...dueIn('0'),
        'new Date(Date.now() + 0)': 'due',
        '(error) {': '(error) { const due = new Date(); due.setMinutes(due.getMinutes() + 5);',
      },
      [],
    ],
    ['a delay that the code tests', { 'try {': 'if (Date.now() - row.updatedAt < 60000) continue; try {' }, []],
    ['no limit', UNLIMITED, ['require-retry-limit']],
    ['a limit before the work', { ...UNLIMITED, 'try {': 'if (row.attempts >= 5) continue; try {' }, [spent('4 s')]],
    [
      'a counted loop but no limit',
      { ...UNLIMITED, 'try {': 'for (let attempt = 0; attempt < 3; attempt++) console.log(attempt); try {' },
      ['require-retry-limit'],
    ],
    [
      'a second counter',
      {
        'try {':
          'if (row.hookAttempts < 9) await db.task.update({ where: { id: row.id }, data: { hookAttempts: { increment: 1 } } }); try {',
      },
      [spent('4 s')],
    ],
    ['a row that stays claimed', { 'try {': "await db.task.update({ where: { id: row.id }, data: { status: 'running' } }); try {" }, []],
    ['a limit on the age', { 'attempts: { lt: 5 }': 'createdAt: { gt: new Date(Date.now() - 1e7) }' }, []],
    ['a failure that is final', { 'data: {': "data: { status: 'failed'," }, []],
    ['a due time that no poll sees', { ...dueIn('60000'), 'attempts: { inc': "status: 'failed', attempts: { inc" }, ['require-backoff']],
    ['work in its own database', { [SEND]: 'await db.total.deleteMany({ where: { id: row.id } });' }, []],
    ['a table of handlers', { [SEND]: 'await Promise.all([handlers[row.type](row)]);' }, [spent('4 s')]],
    ['a POST without a key', { ...dueIn('60000'), '.put': '.post' }, ['require-idempotency-key']],
    [
      'a POST with a key',
      { ...dueIn('60000'), '.put': '.post', 'row.text }': "row.text }, { headers: { 'Idempotency-Key': row.key } }" },
      [],
    ],
  ])('with %s', async (_name, edits, expected) => {
    expect(await reported(PRISMA, edits)).toEqual(expected);
  });

  it.each([
    [
      'SQL',
      PG,
      PG_POLL,
      `await db.query("UPDATE tasks SET attempts = attempts + 1, status = CASE WHEN attempts + 1 >= $2 THEN 'dead' ELSE 'pending' END WHERE id = $1", [row.id, 5])`,
    ],
    [
      'Mongoose',
      "import mongoose from 'mongoose'; const Task = mongoose.model('Task', new mongoose.Schema({}));",
      "await Task.find({ status: 'pending' })",
      "row.attempts += 1; if (row.attempts >= 5) row.status = 'dead'; await row.save()",
    ],
    [
      'Mongoose operators',
      "import mongoose from 'mongoose'; const Task = mongoose.model('Task', new mongoose.Schema({}));",
      "await Task.find({ status: 'pending', retries: { $lt: 5 } })",
      'await Task.updateOne({ _id: row._id }, { $inc: { retries: 1 } })',
    ],
    [
      'Knex',
      "import knex from 'knex'; const db = knex({ client: 'pg', connection: process.env.DB });",
      "await db('tasks').whereNull('sent_at').where('attempts', '<', 5)",
      "await db('tasks').where({ id: row.id }).increment('attempts', 1)",
    ],
    [
      'Sequelize',
      "import { Sequelize } from 'sequelize'; const Task = new Sequelize().define('Task', {});",
      "await Task.findAll({ where: { status: 'pending' } })",
      "const tries = (row.tries || 0) + 1; await row.update({ tries, status: tries < 5 ? 'pending' : 'dead' })",
    ],
    [
      'TypeORM',
      "import { DataSource } from 'typeorm'; class Task {} const tasks = new DataSource({}).getRepository(Task);",
      "await tasks.find({ where: { status: 'pending' } })",
      "row.retryCount++; if (row.retryCount < 5) row.status = 'pending'; else row.status = 'dead'; await tasks.save(row)",
    ],
    [
      'Drizzle',
      "import { eq } from 'drizzle-orm'; import { pgTable } from 'drizzle-orm/pg-core'; import { drizzle } from 'drizzle-orm/node-postgres'; const db = drizzle(); const tasks = pgTable('tasks', {});",
      "await db.select().from(tasks).where(eq(tasks.status, 'pending'))",
      "await db.update(tasks).set({ attempts: row.attempts + 1, ...(row.attempts >= 4 && { status: 'dead' }) }).where(eq(tasks.id, row.id))",
    ],
    [
      'Supabase',
      "import { createClient } from '@supabase/supabase-js'; const db = createClient('', '');",
      "(await db.from('tasks').select().in('status', ['pending', 'failed']).lt('attempts', 5)).data",
      "await db.from('tasks').update({ status: 'failed', attempts: row.attempts + 1 }).eq('id', row.id)",
    ],
  ])('is read from %s', async (_name, client, poll, onFailure) => {
    expect(await reported(poller(client, poll, onFailure))).toEqual([spent('4 s')]);
  });

  it('counts attempts that the claim raises, and takes no lease for a delay', async () => {
    const claim = `(await db.query("UPDATE tasks SET status = 'running', attempts = attempts + 1, locked_until = now() + interval '2 minutes' WHERE (status = 'queued' AND run_at <= now()) OR (status = 'running' AND locked_until < now()) RETURNING *")).rows`;
    const code = poller(PG, claim, `await db.query("UPDATE tasks SET status = 'queued' WHERE id = $1", [row.id])`);
    const limit = { 'try {': 'if (row.attempts > 5) continue; try {' };
    expect(await reported(code, limit)).toEqual([spent('4 s')]);
    expect(await reported(code, { ...limit, ' WHERE id': ", run_at = now() + interval '3 seconds' WHERE id" })).toEqual([spent('12 s')]);
  });

  const FINISH = `await db.query("UPDATE tasks SET status = 'done' WHERE id = $1", [row.id]);`;
  it.each<Case>([
    ['after the work', { [SEND]: SEND + FINISH }, ['require-retry-limit']],
    ['before the work', { [SEND]: FINISH + SEND }, []],
    ['even after a failure', { 'log(error); }': `log(error); } ${FINISH}` }, []],
  ])('that is only marked as done %s', async (_name, edits, expected) => {
    expect(await reported(poller(PG, PG_POLL, 'console.log(error)'), edits)).toEqual(expected);
  });
});

describe('a job retry', () => {
  const JOB = `import { Queue, Worker } from 'bullmq';
    const queue = new Queue('tasks');
    const requeue = (row, tries) => queue.add('run', { row, tries }, { delay: 30000 * 2 ** tries });
    new Worker('tasks', async (job) => {
      const { row, tries = 0 } = job.data;
      try { ${SEND} } catch { if (tries < 4) await requeue(row, tries + 1); }
    });`;
  it.each<Case>([
    ['a long backoff', {}, []],
    ['a short first delay', { 30000: '1000' }, ['require-jitter']],
    ['only short delays', { 30000: 'Math.random() * 100' }, [spent('3 s', 5, 'job')]],
    ['no limit', { 'if (tries < 4)': '' }, ['require-retry-limit']],
    ['another queue', { 'if (tries < 4)': '', "Queue('tasks')": "Queue('parked')" }, []],
    ['the id of the running job', { '{ delay': '{ jobId: row.key, delay' }, ['require-backoff']],
    ['a new id for each attempt', { '{ delay': '{ jobId: `${row.key}-${tries}`, delay' }, []],
  ])('with %s', async (_name, edits, expected) => {
    expect(await reported(JOB, edits)).toEqual(expected);
  });
});

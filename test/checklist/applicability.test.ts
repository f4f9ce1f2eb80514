import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { get, itemOf, reviewOf, route, server, type Files } from '../system/support.ts';

const DB = "import pg from 'pg';\nconst db = new pg.Pool({ query_timeout: 1000 });\n";
const S3 = `import { S3Client, GetObjectCommand } from '@aws-sdk/client-s3';\nconst s3 = new S3Client({});
${route('/file', "s3.send(new GetObjectCommand({ Bucket: 'files', Key: 'a' }))")}`;
const WRITE = "await db.query('UPDATE rooms SET name = $1', ['a']);";
const CREATE = "await fetch('https://video.acme.dev/meetings', { method: 'POST', signal: AbortSignal.timeout(900) });";
const POLLER = `setInterval(async () => {
  for (const row of (await db.query("SELECT * FROM jobs WHERE status = 'pending'")).rows)
    await db.query("UPDATE jobs SET status = 'done' WHERE id = $1", [row.id]);
}, 1000);\n`;
const WORKER = `import { Worker } from 'bullmq';\nnew Worker('mail', async () => { ${WRITE} });\n`;
const REDLOCK = `import Redis from 'ioredis'; import Redlock from 'redlock'; const redlock = new Redlock([new Redis()]);
app.post('/once', () => redlock.using(['a'], 5000, async () => {}));\n`;

const post = (path: string, body = WRITE) => `app.post('${path}', async (req, res) => { ${body} res.end(); });\n`;
const api = (code: string): Files => server('api', DB + code);

describe('a vendor', () => {
  const supabase = "import { createClient } from '@supabase/supabase-js'; const db = createClient(process.env.URL, process.env.KEY);";
  const notion = "import { Client } from '@notionhq/client'; const notion = new Client({});";

  it.each([
    [supabase, "await db.from('clubs').update({ plan: 1 }).eq('id', 1);", 'review'],
    [supabase, "await db.from('clubs').select();", 'n/a'],
    [supabase, 'await db.auth.signUp(req.body);', 'n/a'],
    [notion, 'await notion.pages.create(req.body);', 'review'],
  ])('is a store where it may keep records: %s %s', async (client, body, verdict) => {
    expect(itemOf(await reviewOf(server('api', client + post('/a', body))), '6.5').verdict).toBe(verdict);
  });
});

describe('an item without a recognised site', () => {
  it('is n/a in a service with only routes and outbound reads, and says what is absent', async () => {
    const review = await reviewOf(server('api', route('/rates', get('https://rates.acme.dev'))));
    const ids = ['3.1', '3.8', '3.9', '6.1', '6.2', '6.5', '7.1', '7.2', '7.3', '7.7', '8.1'];
    expect(ids.filter((id) => itemOf(review, id).verdict !== 'n/a')).toEqual([]);
    expect(itemOf(review, '3.8').because).toBe(
      'No consumer, broker, poller, webhook, event handler or write that outlives its request was seen.',
    );
  });

  it.each([
    ['2.3', 'loop that awaits', post('/a', `${WRITE} for (const one of req.body) await req.app.locals.sync(one);`)],
    ['2.6', 'transaction', post('/a', `${WRITE} await req.unit.begin();`)],
    ['3.1', 'repeated work', `async function sync() { ${WRITE} }\nsetInterval(sync, 1000);`],
    ['3.1', 'repeated work', post('/a', "await db.query('UPDATE mails SET retry_count = $1', [req.body.n]);")],
    ['3.4', 'unverified webhook', post('/webhook/done')],
    ['3.8', 'webhook', post('/webhook/done')],
    ['3.8', 'webhook', post('/payments/callback')],
    ['3.8', 'table poller', POLLER],
    ['3.8', 'event handler', "export default (bot) => bot.on('order.paid', async (event) => { await event.reply(); });"],
    ['3.8', 'write that outlives its request', post('/a', WRITE.replace('await', 'void'))],
    [
      '7.1',
      'periodic work beside a store',
      `${post('/a')}async function run() { await app.locals.sweep(); setTimeout(run, 1000); }\nrun();`,
    ],
    ['3.9', 'handler that writes to two systems', post('/a', CREATE + WRITE)],
    ['3.9', 'write to a second system', post('/a', CREATE) + post('/b')],
    ['4.2', 'incoming event', post('/webhook/done')],
    ['4.3', 'clock reading in a name', post('/a', `${WRITE} req.keep(\`file-\${Date.now()}\`);`)],
    ['4.5', 'stored lease', post('/a', `${WRITE} res.json(req.job.leaseExpiresAt);`)],
    ['6.5', 'write to a store', post('/a')],
    ['7.1', 'poller without a claim', POLLER],
    ['7.1', 'working status without a claim', post('/a', `${WRITE} req.job.phase = 'processing';`)],
    ['7.3', 'name of a lock', post('/a', `${WRITE} res.json(req.job.lockedBy);`)],
    ['7.3', 'name of a lock', post('/a', `${WRITE} await req.store.run('SELECT * FROM queue FOR UPDATE SKIP LOCKED');`)],
    ['4.5', 'stored lease', post('/a', `${WRITE} await req.store.run('SELECT * FROM queue FOR UPDATE SKIP LOCKED');`)],
  ])('%s is left to review beside a %s', async (id, feature, code) => {
    expect(itemOf(await reviewOf(api(code)), id)).toMatchObject({
      verdict: 'review',
      because: expect.stringContaining('Looked for') as string,
      appliesBecause: { feature },
    });
  });

  it.each([
    ['2.3', post('/a', `${WRITE} for (const one of req.body) console.log(one);`)],
    ['3.1', 'setInterval(() => console.log(process.uptime()), 1000);'],
    ['3.1', post('/a', `${WRITE} res.json(req.limit.retryAfter);`)],
    ['3.8', post('/auth/callback') + post('/webhooks/:id')],
    ['3.9', post('/a', `await ${get('https://rates.acme.dev')}; ${WRITE}`)],
    ['4.3', post('/a', `${WRITE} console.log(\`saved at \${Date.now()}\`);`)],
    ['6.5', route('/a', "db.query('SELECT 1')")],
    ['3.8', "process.on('SIGTERM', async () => { await db.end(); });"],
    ['7.1', post('/a')],
    ['7.3', POLLER],
  ])('%s stays n/a: %s', async (id, code) => {
    expect(itemOf(await reviewOf(api(code)), id).verdict).toBe('n/a');
  });

  it('shares one question with the others of its guideline, after all other questions', async () => {
    const { questions } = await reviewOf(api(POLLER));
    const shared = questions.filter(({ items }) => items);
    expect(shared.map(({ items }) => items)).toContainEqual(['7.1', '7.2']);
    expect(shared.filter(({ item }) => item.startsWith('3.'))).toHaveLength(1);
    expect(questions.slice(-shared.length)).toEqual(shared);
  });
});

describe('an item whose sites all pass', () => {
  it.each([
    ['3.1', S3, POLLER],
    ['3.2', S3, WORKER],
    ['3.3', S3, `import cron from 'node-cron';\ncron.schedule('* * * * *', async () => { ${WRITE} });`],
    ['7.1', REDLOCK, POLLER],
    ['9.3', "process.on('SIGTERM', () => server.close(() => process.exit(0)));\n", POLLER],
  ])('%s does not pass beside work that it concerns and does not judge', async (id, passing, work) => {
    expect(itemOf(await reviewOf(api(passing)), id).verdict).toBe('pass');
    expect(itemOf(await reviewOf(api(passing + work)), id).verdict).toBe('review');
  });
});

describe('hotspots that are answered n/a', () => {
  const files = api(
    ['a', 'b'].map((name) => post(`/${name}`, `await db.query('INSERT INTO ${name}_locks (lock_key) VALUES ($1)', [req.id]);`)).join(''),
  );

  it.each([
    [['n/a', 'n/a'], 'n/a', 0],
    [['n/a', 'yes'], 'pass', 1],
    [['n/a'], 'partial', 0],
  ])('do not hold: %j gives %s', async (answers, verdict, holds) => {
    const { hotspots: open = [] } = itemOf(await reviewOf(files), '7.2');
    expect(open).toHaveLength(2);
    const hotspots = Object.fromEntries(
      answers.map(
        (answer, index) =>
          [open[index]?.fingerprint ?? '', { answer, why: 'Read.', by: 'platform team', on: '2026-01-15', expires: '2999-01-01' }] as const,
      ),
    );
    const review = await reviewOf({ ...files, 'design-review.yml': stringify({ version: 1, hotspots }) });
    expect(itemOf(review, '7.2')).toMatchObject({ verdict, sites: { holds } });
    expect(itemOf(review, '7.2').hotspots?.[0]).toMatchObject({ status: 'settled', notApplicable: true });
  });
});

it('passes no retry item beside an HTTP client that was not read', async () => {
  const retry = `import pRetry from 'p-retry';\n${route('/a', `pRetry(() => ${get('https://a.acme.dev')}, { retries: 2, randomize: true })`)}`;
  const client = `import { HttpClient } from '@acme/http';\nconst press = new HttpClient({});\n${route('/b', "press.get('/runs')")}`;
  const verdicts = async (code: string) => {
    const review = await reviewOf(server('api', code));
    return ['3.1', '3.2', '3.3'].map((id) => itemOf(review, id).verdict);
  };
  expect(await verdicts(retry)).toEqual(['pass', 'pass', 'pass']);
  expect(await verdicts(retry + client)).toEqual(['partial', 'partial', 'partial']);
});

it.each([
  "trx.raw('SELECT * FROM rooms FOR UPDATE')",
  "trx('rooms').where({ id: 1 }).forUpdate()",
  "trx('rooms').forUpdate().first()",
  "trx('rooms').select('id').forUpdate().skipLocked()",
])('counts %s as one lock', async (query) => {
  const client = "import knex from 'knex';\nconst db = knex({ client: 'pg', connection: process.env.DB });\n";
  const review = await reviewOf(server('api', client + post('/a', `await db.transaction(async (trx) => { await ${query}; });`)));
  expect(itemOf(review, '6.1').verdict).toBe('review');
  expect(itemOf(review, '7.3').because).toContain('1 of 1 passes');
});

import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { openStoredReview } from '../../checklist/stored/stored-review.ts';
import { analyse, buildReview } from '../../src/index.ts';
import { blocks } from '../support/page.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';
import { get, route, sam, server, workload } from '../system/support.ts';

const DATE = '2026-03-01';
const REPOSITORY = path.join(import.meta.dirname, '../..');
const GOOD = path.join(REPOSITORY, 'fixtures/good-service');
const FILES = Object.fromEntries(
  readdirSync(GOOD, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => path.join(parentPath, name))
    .map((file) => [path.relative(GOOD, file), readFileSync(file, 'utf8')]),
);

const reviewOf = async (files: Record<string, string>): Promise<Review> =>
  buildReview(await analyse({ root: scratch({ '.git/': '', ...files }), preset: 'all' }), { date: DATE });
const creditsOf = ({ guidelines }: Review) => guidelines.flatMap(({ standing }) => standing.inPlace ?? []);
const saidBy = (review: Review) => creditsOf(review).map(({ name, where }) => `${name} ${where}`);

function edited(file: string, from: string | RegExp, to: string): Record<string, string> {
  const text = FILES[file].replace(from, to);
  expect(text).not.toBe(FILES[file]);
  return { ...FILES, [file]: text };
}

describe('a well-built service', () => {
  it('fails no guideline, and has credit in seven rows', async () => {
    const review = await reviewOf(FILES);
    expect(violations('review', review)).toEqual([]);
    expect(review.openWork).toEqual([]);
    expect(review.guidelines.map(({ standing }) => standing.label).join()).not.toMatch(/Fails|Has gaps/);
    expect(review.guidelines.flatMap(({ number, standing }) => (standing.inPlace ? number : []))).toEqual([1, 2, 3, 5, 7, 9, 10]);
    expect(saidBy(review)).toEqual([
      'timeouts on PostgreSQL and bank.example',
      'a circuit breaker on bank.example',
      'a retry limit at bank.ts:9',
      'backoff at bank.ts:9 and 1 more',
      'jitter at bank.ts:9 and 1 more',
      'an idempotency key at bank.ts:17',
      'a readiness probe that can fail in payouts',
      'a liveness probe without dependencies in payouts',
      'a pause before shutdown in payouts',
      'an expiry on the lock at worker.ts:22',
      'a fenced or conditional write at worker.ts:17',
      'a shutdown handler in payouts',
      'a memory limit in payouts',
      'several replicas in payouts',
      'a recent decision record at 0001-delivery.md:1',
    ]);
  });

  it.each<[RegExp, string, string | RegExp, string]>([
    [/timeouts on .*bank/, 'src/bank.ts', 'signal: AbortSignal.timeout(3000),', ''],
    [/timeout.*PostgreSQL/, 'src/db.ts', /statement_timeout: 2000,\s+query_timeout: 3000,/, ''],
    [/circuit breaker/, 'src/bank.ts', 'retries, breaker, ', 'retries, '],
    [/retry limit/, 'src/bank.ts', 'maxAttempts: 2, ', ''],
    [/(?:backoff|jitter) at bank/, 'src/bank.ts', /, backoff: new ExponentialBackoff\(.+?\)/, ''],
    [/jitter at .+ more/, 'src/worker.ts', 'Math.random() * Math.min', 'Math.min'],
    [/idempotency key/, 'src/bank.ts', ", 'Idempotency-Key': payout.id", ''],
    [/idempotency key/, 'src/bank.ts', "'Idempotency-Key': payout.id", "'Idempotency-Key': crypto.randomUUID()"],
    [/readiness/, 'k8s/payouts.yaml', /readinessProbe.+/, ''],
    [/readiness/, 'src/main.ts', "await pool.query('SELECT 1');", ''],
    [/liveness/, 'k8s/payouts.yaml', 'path: /livez', 'path: /readyz'],
    [/pause before shutdown/, 'k8s/payouts.yaml', /lifecycle.+/, ''],
    [/expiry on the lock/, 'src/worker.ts', ' AND lease_until <= now()', ' AND lease_until IS NULL'],
    [/fenced/, 'src/worker.ts', ' AND fence = $2', ''],
    [/shutdown handler/, 'src/main.ts', /process.once[^]+/, ''],
    [/shutdown handler/, 'src/main.ts', 'stop.abort();', 'process.exit(0);'],
    [/memory limit/, 'k8s/payouts.yaml', ', limits: { memory: 256Mi }', ''],
    [/several replicas/, 'k8s/payouts.yaml', 'replicas: 3', 'replicas: 1'],
    [/decision record/, 'docs/adr/0001-delivery.md', '2026-02-20', '2019-02-20'],
  ])('loses the credit %s with a change in %s: %s', async (credit, file, from, to) => {
    const said = saidBy(await reviewOf(edited(file, from, to)));
    expect(said.length).toBeGreaterThan(10);
    expect(said.join('\n')).not.toMatch(credit);
  });
});

describe('a dependency has no credit for timeouts', () => {
  const timeouts = (review: Review) => creditsOf(review).find(({ id }) => id === 'timeout')?.where;
  const withRoute = (call: string) => edited('src/main.ts', 'await app.listen', `app.get('/rate', (request) => ${call});\n$&`);

  it('if one of its calls lacks one, or the rule cannot tell', async () => {
    for (const options of ['{}', 'globalThis.options'])
      expect(timeouts(await reviewOf(withRoute(`fetch(\`\${process.env.BANK_URL}/rate\`, ${options})`)))).toBe('on PostgreSQL');
  });

  it('if only the call that asks for its health lacks one', async () => {
    expect(timeouts(await reviewOf(withRoute('fetch(`${process.env.BANK_URL}/health`)')))).toBe('on PostgreSQL');
  });

  it('if the rule is off', async () => {
    expect(
      timeouts(await reviewOf({ ...FILES, 'fallacies.config.json': JSON.stringify({ rules: { 'require-timeout': 'off' } }) })),
    ).toBeUndefined();
  });

  it('if a file of the service could not be read', async () => {
    const files = { ...edited('src/main.ts', 'import Fastify', "import './more.ts';\n$&"), 'src/more.ts': 'function (' };
    expect(timeouts(await reviewOf(files))).toBeUndefined();
  });
});

it.each([
  ['globalThis.options', ['timeouts on rates.example.com (from shop)']],
  ['{}', []],
])('where another service calls the same dependency with %s, credits %j', async (other, credits) => {
  const service = (name: string, options: string) => ({
    [`${name}/package.json`]: JSON.stringify({ name, scripts: { start: 'node main.js' }, dependencies: { express: '5' } }),
    [`${name}/main.js`]: `require('express')().get('/', () => fetch('https://rates.example.com', ${options})).listen(80);`,
  });
  const review = await reviewOf({ ...service('shop', '{ signal: AbortSignal.timeout(900) }'), ...service('till', other) });
  expect(saidBy(review)).toEqual(credits);
});

const read = (file: string): string => readFileSync(path.join(REPOSITORY, file), 'utf8');
const idsIn = async (files: Record<string, string>) => creditsOf(await reviewOf(files)).map(({ id }) => id);
const idsFor = (code: string) => idsIn({ 'package.json': '{}', 'src/server/main.ts': code });

// Where the right example of a rule's page leaves the rule nothing to judge, a fixture stands in for it.
it.each<[string, string, string?]>([
  ['passed-deadline', 'propagate-deadline'],
  ['bounded-fanout', 'no-unbounded-fanout'],
  ['batches', 'no-remote-call-in-loop', 'orders.ts'],
  ['late-ack', 'no-early-ack'],
  ['outbox', 'no-dual-write', 'orders.ts'],
  ['store-clock', 'no-wall-clock-lease', 'harmless.ts'],
  ['monotonic-clock', 'no-wall-clock-duration'],
  ['random-id', 'no-wall-clock-id', 'idempotency.ts'],
  ['event-guard', 'no-stale-event-write'],
  ['healthy-discovery', 'require-healthy-discovery'],
  ['deregistration', 'require-deregistration'],
  ['resumed-watch', 'no-one-shot-watch'],
  ['guarded-check', 'no-check-then-act', 'sequelize.ts'],
  ['guarded-update', 'no-lost-update', 'drizzle.ts'],
  ['lock-outlasts-work', 'no-lease-shorter-than-work'],
  ['owner-check', 'require-lock-owner-check'],
  ['election', 'no-homegrown-leader-election', 'sessions.ts'],
])('credits %s where %s sees it, and not in the wrong example of that rule', async (id, rule, fixture) => {
  const page = read(`rules/${rule}/index.md`);
  expect(await idsFor(blocks(page, 'Wrong')[0])).not.toContain(id);
  expect(await idsFor(fixture ? read(`fixtures/rules/${rule}/${fixture}`) : blocks(page, 'Right')[0])).toContain(id);
});

const SEND = get('https://rates.acme.io/today');
const loading = (code: string) => server('api', `${code}\n${route('/rates', 'load(req)')}`);
const limited = (limit: string) =>
  loading(`import pLimit from 'p-limit';\nconst limit = pLimit(${limit});\nconst load = () => limit(() => ${SEND});`);
const budgeted = (test: string) =>
  loading(`import pRetry from 'p-retry';\nlet left = 20; setInterval(() => { left = 20; }, 10000);
    const load = () => pRetry(() => ${SEND}, { retries: 3, shouldRetry: () => ${test} });`);
const clock = (other: string) => loading(`let clock = 0;\nfunction load(req) { clock = Math.max(clock, ${other}) + 1; }`);
const etcd = (replicas: number) => ({ ...server('api'), ...workload('etcd', { replicas, container: { image: 'quay.io/coreos/etcd' } }) });
const bucket = (options: string) =>
  loading(
    `import { S3 } from '@aws-sdk/client-s3';\nconst s3 = new S3({ ${options} });\nconst load = () => s3.getObject({ Bucket: 'a', Key: 'b' });`,
  );
const schedule = (options: string) =>
  loading(
    `import cron from 'node-cron';\nconst load = () => fetch('https://mail.acme.io/send', { method: 'POST' });\ncron.schedule('0 * * * *', load, { ${options} });`,
  );
const locking = (lock: string) =>
  loading(`import Redis from 'ioredis';\nimport Redlock from 'redlock';\nconst redis = new Redis(), redlock = new Redlock([redis]);
    async function load() { ${lock} }`);
const REDRIVE = { RedrivePolicy: { deadLetterTargetArn: 'arn:aws:sqs:eu-west-1:1:dead', maxReceiveCount: 5 } };

it.each([
  ['bulkhead', limited('5'), limited('Infinity')],
  ['retry-budget', budgeted('left-- > 0'), budgeted('left > 0')],
  ['dead-letters', sam(REDRIVE), sam({})],
  ['library-backoff', bucket(''), bucket('maxAttempts: 1')],
  ['logical-clock', clock('req.body.clock'), clock('Date.now()')],
  ['single-schedule', schedule('distributed: true'), schedule('')],
  ['quorum', etcd(3), etcd(4)],
  [
    'proven-lock',
    locking(`await redlock.using(['a'], 900, () => ${SEND});`),
    locking(`if (await redis.set('lock:a', '1', 'PX', 900, 'NX')) try { await ${SEND}; } finally { await redis.del('lock:a'); }`),
  ],
])('credits %s, and not its near miss', async (id, right, wrong) => {
  expect(await idsIn(right)).toContain(id);
  expect(await idsIn(wrong)).not.toContain(id);
});

it('gives no credit for the default timeout of a library', async () => {
  const code = `import { Kafka } from 'kafkajs';\nconst producer = new Kafka({ brokers: [process.env.BROKER] }).producer();
    const load = () => producer.send({ topic: 'a', messages: [] });`;
  expect((await idsIn(loading(code))).join()).not.toContain('timeout');
});

it.each([
  ['users', 'limit(() => send(user))', true],
  ['users', 'send(user)', false],
  ['batch', 'send(user)', false],
])('credits a bound on concurrent calls over %s for %s: %s', async (list, call, isCredited) => {
  const code = `import pLimit from 'p-limit';\nconst limit = pLimit(5), send = (user) => ${SEND};
    const notify = (${list}) => Promise.all(${list}.map((user) => ${call})), load = (req) => notify(req.body.ids);`;
  expect((await idsIn(loading(code))).includes('bounded-fanout')).toBe(isCredited);
});

it('gives no credit for a deadline that only some callers pass', async () => {
  const code = `import axios from 'axios';
    function send(options) { const config = { url: process.env.MAIL_URL }; if (options?.timeoutMs) config.timeout = options.timeoutMs; return axios.request(config); }
    const load = (req) => send(req.body.sync ? { timeoutMs: 900 } : undefined);`;
  expect(await idsIn(loading(code))).not.toContain('passed-deadline');
});

it('gives no credit for a timeout that Octokit ignores', async () => {
  const files = (version: string) => ({
    'package.json': JSON.stringify({ scripts: { start: 'node main.js' }, dependencies: { express: '5', '@octokit/rest': version } }),
    'main.js': `const github = new (require('@octokit/rest').Octokit)({ request: { timeout: 9000 } });
      require('express')().get('/', () => github.rest.repos.get({ owner: 'a', repo: 'b' })).listen(80);`,
  });
  expect(await idsIn(files('^18.0.0'))).toContain('timeout');
  const review = await reviewOf(files('^22.0.0'));
  expect([creditsOf(review), review.findings.filter(({ rule }) => rule.endsWith('-timeout')).length]).toEqual([[], 1]);
});

it('gives no credit for code that no service loads', async () => {
  const retried = `import pRetry from 'p-retry';\nexport const load = () => pRetry(() => ${SEND}, { retries: 3 });`;
  expect(await idsIn(loading(retried))).toContain('retry-limit');
  expect(await idsIn({ ...server('api', route('/', '0')), 'api/src/importer.js': retried })).not.toContain('retry-limit');
});

it('names the retry of a payment before another', async () => {
  const retried = (call) => `pRetry(() => ${call}, { retries: 3 })`;
  const review = await reviewOf(
    loading(`import Stripe from 'stripe';\nimport pRetry from 'p-retry';\nconst stripe = new Stripe(process.env.KEY);
      const note = (id) => ${retried("fetch('https://mail.acme.io/send', { method: 'POST', headers: { 'Idempotency-Key': id } })")};
      const pay = (id) => ${retried('stripe.charges.create({ amount: 1 }, { idempotencyKey: id })')};
      const load = (req) => note(req.body.id).then(() => pay(req.body.id));`),
  );
  const [first, second] = creditsOf(review).find(({ id }) => id === 'idempotency-key').places;
  expect(first.line).toBe(second.line + 1);
});

it('credits no late acknowledgement beside an early one', async () => {
  const consumer = (first: string) =>
    idsFor(`import amqp from 'amqplib';\nconst channel = await (await amqp.connect(process.env.AMQP_URL)).createChannel();
      const send = () => fetch('https://mail.acme.io/send', { method: 'POST' });
      await channel.consume('mail', async (message) => {
        if (message.fields.redelivered) { ${first} return; }
        await send();
        channel.ack(message);
      });`);
  expect(await consumer('await send(); channel.ack(message);')).toContain('late-ack');
  expect(await consumer('channel.ack(message); await send();')).not.toContain('late-ack');
});

it('does not say that a lock outlasts work that was not followed', async () => {
  const ids = await idsIn(
    loading(`import Redis from 'ioredis';\nconst redis = new Redis(), load = () => 0;
      globalThis.cache = { async lock(key) {
        if (!(await redis.set('lock:' + key, '1', 'PX', 60000, 'NX'))) throw new Error('busy');
        return { unlock: () => redis.del('lock:' + key) };
      } };`),
  );
  expect(ids).toContain('lock-expiry');
  expect(ids).not.toContain('lock-outlasts-work');
});

it('takes a row lock in a retried transaction for no lease, fence or idempotency key', async () => {
  const ids = await idsIn(
    loading(`import { PrismaClient } from '@prisma/client';\nimport pRetry from 'p-retry';\nconst prisma = new PrismaClient();
      const load = (req) => pRetry(() => prisma.$transaction(async (tx) => {
        await tx.$queryRaw\`SELECT * FROM events WHERE id = \${req.params.id} FOR UPDATE\`;
        await tx.booking.deleteMany({ where: { eventId: req.params.id, status: 'CANCELLED' } });
        await tx.booking.create({ data: { id: req.body.id } });
      }), { retries: 3 });`),
  );
  expect(ids).toContain('proven-lock');
  expect(ids.join()).not.toMatch(/lock-expiry|store-clock|owner-check|fence|idempotency-key/);
});

it('a stored review keeps the credit that it recorded, and claims no other', async () => {
  const review = await reviewOf(FILES);
  const opened = (stored: object) => openStoredReview(JSON.parse(JSON.stringify(stored)), 'review.json');
  expect(opened(review).guidelines).toEqual(review.guidelines);
  const guidelines = review.guidelines.map(({ standing, ...rest }) => ({
    ...rest,
    standing: { verdict: standing.verdict, reason: 'the rules could not tell', question: standing.question },
  }));
  const earlier = opened({ ...review, guidelines });
  expect(creditsOf(earlier)).toEqual([]);
  expect(earlier.guidelines[0].standing.label).toBe('For the team');
});

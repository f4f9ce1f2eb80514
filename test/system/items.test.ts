import { describe, expect, it } from 'vitest';
import type { ItemVerdict } from '../../checklist/index.ts';
import { get, ingress, istio, itemOf, resource, retrying, reviewOf, route, sam, server, service, workload, type Files } from './support.ts';

const stock = { ...server('stock'), ...workload('stock') };
const askStock = get('${process.env.STOCK_URL}/about', 5000);
const orders = (code = route('/orders', askStock), url = 'http://stock'): Files => ({
  ...stock,
  ...server('orders', code, { opossum: '9.0.0' }),
  ...workload('orders', { env: { STOCK_URL: url } }),
});
const api = (code: string, options?: Parameters<typeof workload>[1]): Files => ({ ...server('api', code), ...workload('api', options) });
const calling = (from: string, to: string): Files => server(from, route('/next', get(`http://${to}/next`)));

const breaker = "import CircuitBreaker from 'opossum';\nconst breaker = new CircuitBreaker(load);\n";
const checkedStock = `async () => { if ((await ${askStock}).status >= 500) throw new Error('down'); }`;
const guarded = `const load = ${checkedStock};\n${breaker}${route('/orders', 'breaker.fire()')}`;
const retried = retrying(askStock) + route('/orders', 'load()');
const meshRetries = (attempts: number): Files =>
  istio('VirtualService', 'stock', { hosts: ['stock'], http: [{ route: [{ destination: { host: 'stock' } }], retries: { attempts } }] });
const outliers = (host: string): Files =>
  istio('DestinationRule', host, { host, trafficPolicy: { outlierDetection: { consecutive5xxErrors: 5 } } });
const redrive = { RedrivePolicy: { deadLetterTargetArn: { 'Fn::GetAtt': ['DeadLetters', 'Arn'] }, maxReceiveCount: 3 } };

const db = "import pg from 'pg';\nconst db = new pg.Pool({ query_timeout: 1000 });\n";
const kafka = "import { Kafka } from 'kafkajs';\nconst producer = new Kafka({ brokers: [process.env.KAFKA] }).producer();\n";
const takeOne = (column: string, bound = '') => `const { rows } = await db.query('SELECT * FROM items WHERE id = $1', [req.body.id]);
  if (rows[0].${column} < 1) return;
  const taken = await db.query('UPDATE items SET ${column} = ${column} - 1 WHERE id = $1 ${bound}', [req.body.id]);
  if (taken.rowCount === 0) return;`;
const publish = "await producer.send({ topic: 'orders', messages: [{ value: req.body.id }] });";
const posting = (head: string, body: string): Files =>
  server('api', `${head}app.post('/orders', async (req, res) => { ${body} res.end(); });`);
const redis = "import Redis from 'ioredis';\nconst redis = new Redis(process.env.REDIS_URL);\n";
const redisLock = `if (!(await redis.set('lock:orders', req.id, 'PX', 5000, 'NX'))) return;
  try { await db.query('INSERT INTO orders VALUES (1)'); } finally { await redis.del('lock:orders'); }`;
const redlock = `${redis}import Redlock from 'redlock';\nconst redlock = new Redlock([redis]);\n`;
const locked = (work: string): string => `await redlock.using(['orders'], 5000, async () => { await ${work}; });`;
const stripe = "import Stripe from 'stripe';\nconst stripe = new Stripe(process.env.STRIPE_KEY);\n";

const probes = (live: string, ready: string): object => ({
  livenessProbe: { httpGet: { path: live, port: 3000 } },
  readinessProbe: { httpGet: { path: ready, port: 3000 } },
});
const health = `${db}app.get('/up', (req, res) => res.json({ ok: true }));\n${route('/check', "db.query('SELECT 1')")}`;
const drain = "process.on('SIGTERM', () => server.close(() => process.exit(0)));";
const drainWithin = (ms: number): string =>
  `function stop() { server.close(); setTimeout(() => process.exit(1), ${ms}); }\nfor (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, stop);`;
const preStop = { lifecycle: { preStop: { exec: { command: ['sleep', '10'] } } } };
const limited = { resources: { limits: { memory: '256Mi' } } };
const budget = (app: string): Files =>
  resource('policy/v1', 'PodDisruptionBudget', app, { minAvailable: 1, selector: { matchLabels: { app } } });
const etcd = (replicas: number): Files => ({
  ...api(''),
  ...workload('etcd', { replicas, container: { image: 'quay.io/coreos/etcd:v3.5.0' } }),
});
const record = (text: string): Files => ({ ...server('api'), 'docs/adr/0001-queues.md': text });

/** A decoy looks like one verdict and deserves another. */
const cases: Readonly<Record<string, readonly (readonly [ItemVerdict, string, Files])[]>> = {
  '1.2': [
    ['pass', 'the handler fits the gateway timeout', { ...orders(), ...ingress('orders', '/', 10) }],
    ['fail', 'the handler outlasts it', { ...orders(), ...ingress('orders', '/', 2) }],
    ['fail', 'decoy: one attempt fits, but three do not', { ...orders(retried), ...ingress('orders', '/', 10) }],
    ['partial', 'decoy: the short timeout is for another path', { ...orders(), ...ingress('orders', '/admin', 2) }],
  ],
  '1.4': [
    ['pass', 'the call fits the Lambda timeout', sam({})],
    [
      'fail',
      'a service outlasts the timeout of its caller',
      { ...calling('a', 'b'), ...server('b', route('/next', get('https://acme.dev', 9000))) },
    ],
    [
      'partial',
      'decoy: the slow route is not the one called',
      { ...calling('a', 'b'), ...server('b', route('/slow', get('https://acme.dev', 9000))) },
    ],
  ],
  '1.6': [
    ['pass', 'the manifest gives an https URL', orders(undefined, 'https://stock')],
    ['pass', 'the mesh enforces mTLS', { ...orders(), ...istio('PeerAuthentication', 'default', { mtls: { mode: 'STRICT' } }) }],
    ['pass', 'a producer inherits TLS', posting(kafka.replace('brokers', 'ssl: true, brokers'), publish)],
    ['fail', 'the manifest gives an http URL', orders()],
    ['partial', 'decoy: permissive mTLS', { ...orders(), ...istio('PeerAuthentication', 'default', { mtls: { mode: 'PERMISSIVE' } }) }],
    [
      'fail',
      'decoy: the manifest overrides an https default',
      orders(route('/orders', get("${process.env.STOCK_URL ?? 'https://stock'}/about"))),
    ],
  ],
  '2.1': [
    ['pass', 'the call goes through a breaker', orders(guarded)],
    [
      'pass',
      'a policy includes a breaker',
      orders(`import { circuitBreaker, handleAll, wrap } from 'cockatiel';
      const policy = wrap(circuitBreaker(handleAll, {}));\n${route('/orders', `policy.execute(${checkedStock})`)}`),
    ],
    ['pass', 'the mesh detects outliers', { ...orders(), ...outliers('stock') }],
    ['fail', 'the breaker package is only installed', orders()],
    ['partial', 'decoy: a second route bypasses the breaker', orders(guarded + route('/direct', 'load()'))],
    [
      'fail',
      'decoy: a DestinationRule with subsets only',
      { ...orders(), ...istio('DestinationRule', 'stock', { host: 'stock', subsets: [{ name: 'v1' }] }) },
    ],
  ],
  '2.3': [
    ['fail', 'one request for each element', posting('', `for (const id of req.body.ids) await ${get('https://acme.dev/${id}')};`)],
    ['pass', 'a short fixed list', posting('', `for (const id of ['eu', 'us']) await ${get('https://acme.dev/${id}')};`)],
    [
      'n/a',
      'decoy: the request follows the loop',
      posting('', `for (const id of req.body.ids) console.log(id); await ${get('https://acme.dev')};`),
    ],
  ],
  '2.4': [
    ['pass', 'a chain of two calls', { ...calling('a', 'b'), ...calling('b', 'c'), ...server('c') }],
    ['fail', 'a cycle', { ...calling('a', 'b'), ...calling('b', 'a') }],
    [
      'fail',
      'a chain of four calls',
      { ...calling('a', 'b'), ...calling('b', 'c'), ...calling('c', 'd'), ...calling('d', 'e'), ...server('e') },
    ],
    [
      'pass',
      'decoy: the call back is made by a schedule',
      {
        ...calling('a', 'b'),
        ...server('b', `import cron from 'node-cron';\ncron.schedule('* * * * *', async () => { await ${get('http://a/about')}; });`),
      },
    ],
    [
      'partial',
      'decoy: the chain goes on in Python',
      { ...calling('a', 'b'), 'b/Dockerfile': 'FROM python:3\nCMD ["python", "main.py"]', 'b/main.py': '' },
    ],
  ],
  '2.6': [
    ['pass', 'only a query runs under the lock', posting(db + redlock, locked("db.query('SELECT 1')"))],
    ['fail', 'a request runs under the lock', posting(redlock, locked(askStock))],
    ['pass', 'decoy: the request follows the lock', posting(db + redlock, `${locked("db.query('SELECT 1')")} await ${askStock};`)],
  ],
  '3.1': [
    [
      'pass',
      'only an SDK retries',
      posting("import { S3 } from '@aws-sdk/client-s3';\nconst s3 = new S3({});\n", 'await s3.listBuckets({});'),
    ],
    ['fail', 'a queue redelivers without limit', sam({})],
    [
      'partial',
      'decoy: the handler swallows its failures',
      service(
        'mail',
        `${kafka}await new Kafka({}).consumer({}).run({ eachMessage: async () => {
      try { await fetch('https://mail.acme.dev/send', { method: 'POST' }); } catch (error) { console.error(error); }
    } });`,
      ),
    ],
  ],
  '3.4': [
    ['pass', 'a payment has a key', posting(stripe, 'await stripe.charges.create({ amount: 1 }, { idempotencyKey: req.body.orderId });')],
    ['partial', 'a payment has none', posting(stripe, 'await stripe.charges.create({ amount: 1 });')],
    [
      'partial',
      'decoy: its key is random',
      posting(stripe, 'await stripe.charges.create({ amount: 1 }, { idempotencyKey: crypto.randomUUID() });'),
    ],
    [
      'partial',
      'decoy: a full refund is not paid twice, but its SDK retries are not judged',
      posting(stripe, 'await stripe.refunds.create({ payment_intent: req.body.id });'),
    ],
    ['partial', 'a refund is partial', posting(stripe, 'await stripe.refunds.create({ payment_intent: req.body.id, amount: 1 });')],
    ['partial', 'a refund may be partial', posting(stripe, 'await stripe.refunds.create({ charge: req.body.id, ...req.body.rest });')],
    ['pass', 'decoy: charges are only listed', posting(stripe, 'await stripe.charges.list();')],
  ],
  '3.6': [
    ['pass', 'only the mesh retries', { ...orders(), ...meshRetries(3) }],
    ['fail', 'the code and the mesh retry', { ...orders(retried), ...meshRetries(3) }],
    ['pass', 'decoy: mesh retries are turned off', { ...orders(retried), ...meshRetries(0) }],
  ],
  '3.7': [
    ['pass', 'the retry runs inside a breaker', orders(retrying(askStock) + breaker + route('/orders', 'breaker.fire()'))],
    ['fail', 'nothing stops the retry', orders(retried)],
    ['fail', 'decoy: outlier detection for another host', { ...orders(retried), ...outliers('orders') }],
  ],
  '3.8': [
    ['pass', 'the queue has a dead-letter queue', sam(redrive)],
    ['fail', 'the function can outlast the visibility timeout', sam(redrive, 60)],
    ['fail', 'decoy: the dead-letter queue is not attached', sam({})],
    [
      'partial',
      'decoy: the handler has a dead-letter topic of its own',
      service(
        'mail',
        `${kafka}const consumer = new Kafka({}).consumer({});
      await consumer.run({ eachMessage: async ({ message }) => {
        try { await ${askStock}; } catch { await producer.send({ topic: 'mail.dlq', messages: [message] }); }
      } });`,
      ),
    ],
    ['review', 'decoy: the service has a broker, and no consumer was recognised', posting(kafka, publish)],
  ],
  '3.9': [
    [
      'pass',
      'the event goes to an outbox first',
      posting(db + kafka, `await db.query('INSERT INTO outbox VALUES ($1)', [req.body.id]); ${publish}`),
    ],
    ['fail', 'a write, then a publish', posting(db + kafka, `await db.query('INSERT INTO orders VALUES ($1)', [req.body.id]); ${publish}`)],
    ['n/a', 'decoy: a read, then a publish', posting(db + kafka, `await db.query('SELECT 1'); ${publish}`)],
  ],
  '6.5': [
    ['pass', 'the update repeats the limit', posting(db, takeOne('stock', 'AND stock > 0'))],
    ['fail', 'only the read tests the limit', posting(db, takeOne('stock'))],
    ['review', 'decoy: the counter holds no value', posting(db, takeOne('reminders'))],
    [
      'fail',
      'read, change, write back',
      posting(redis, 'const total = await redis.get(req.body.id); await redis.set(req.body.id, Number(total) + 1);'),
    ],
    [
      'review',
      'decoy: a copy to another key',
      posting(redis, 'const total = await redis.get(req.body.id); await redis.set(req.body.to, total);'),
    ],
    [
      'review',
      'decoy: filling a cache',
      posting(
        redis + db,
        `let page = await redis.get(req.body.id);
      if (!page) { page = await db.query('SELECT 1'); await redis.set(req.body.id, page); }`,
      ),
    ],
  ],
  '5.3': [
    ['pass', 'only readiness checks the database', api(health, { container: probes('/up', '/check') })],
    ['fail', 'there is no probe', api(health)],
    ['fail', 'decoy: readiness always succeeds', api(health, { container: probes('/up', '/up') })],
    ['fail', 'decoy: liveness checks the database too', api(health, { container: probes('/check', '/check') })],
    ['partial', 'decoy: no route serves the probe', api(health, { container: probes('/up', '/ready') })],
    ['n/a', 'there are only functions', sam({})],
  ],
  '5.4': [
    ['pass', 'a preStop sleep, then a drain', api(drain, { container: preStop })],
    ['pass', 'a delay in code, then a drain', api("process.on('SIGTERM', () => setTimeout(() => server.close(), 5000));")],
    ['fail', 'a drain with no delay', api(drain)],
    ['partial', 'decoy: the handler closes only the database', api(`${db}process.on('SIGTERM', () => db.end());`, { container: preStop })],
  ],
  '7.7': [
    ['pass', 'three etcd members', etcd(3)],
    ['fail', 'a single Redis guards a write', posting(db + redis, redisLock)],
    ['fail', 'decoy: four etcd members', etcd(4)],
    [
      'n/a',
      'decoy: a single Redis is only a cache',
      { ...posting(redis, "await redis.get('a');"), ...workload('redis', { replicas: 1, container: { image: 'redis' } }) },
    ],
  ],
  '8.1': [
    ['pass', 'a lock library', posting(db + redlock, locked("db.query('SELECT 1')"))],
    ['fail', 'SET NX by hand', posting(db + redis, redisLock)],
    ['fail', 'decoy: the library is set up and not used', posting(db + redlock, redisLock)],
  ],
  '8.3': [
    ['pass', 'one client and one timeout', orders()],
    [
      'fail',
      'two HTTP clients',
      orders(`import axios from 'axios';\n${route('/a', askStock)}${route('/b', "axios.get('https://acme.dev', { timeout: 1000 })")}`),
    ],
    ['partial', 'decoy: no timeouts differ because none is set', orders(route('/a', "fetch('https://acme.dev')"))],
  ],
  '9.2': [
    ['pass', 'a health route', server('api', route('/healthz', 'true'))],
    ['fail', 'a health package is only installed', server('api', '', { '@godaddy/terminus': '4.12.1' })],
    ['fail', 'decoy: the status of an order', server('api', route('/orders/:id/status', 'true'))],
  ],
  '9.3': [
    ['pass', 'the drain fits the grace period', api(drainWithin(25_000))],
    [
      'pass',
      'a worker is closed',
      service(
        'jobs',
        `import { Worker } from 'bullmq';
      const mail = new Worker('mail', async () => {}); process.on('SIGTERM', async () => { await mail.close(); process.exit(0); });`,
      ),
    ],
    [
      'partial',
      'decoy: the server drains and the worker does not',
      api(`import { Worker } from 'bullmq';\nnew Worker('mail', async () => {});\n${drain}`),
    ],
    ['fail', 'only SIGINT is handled', api(drain.replace('SIGTERM', 'SIGINT'))],
    ['fail', 'decoy: it closes and exits at once', api("process.on('SIGTERM', () => { server.close(); process.exit(0); });")],
    ['fail', 'decoy: preStop and drain together exceed the grace period', api(drainWithin(25_000), { container: preStop })],
    [
      'partial',
      'decoy: the handler is in an unknown package',
      api("import { stop } from '@acme/runtime';\nprocess.on('SIGTERM', () => stop(server));"),
    ],
  ],
  '9.4': [
    ['pass', 'every peer is traced', orders()],
    ['partial', 'decoy: the address comes with the request', orders(route('/orders', 'fetch(req.query.url)'))],
  ],
  '9.5': [
    ['pass', 'replicas, a limit and a budget', { ...api('', { container: limited }), ...budget('api') }],
    ['fail', 'one replica', { ...api('', { replicas: 1, container: limited }), ...budget('api') }],
    ['fail', 'decoy: the budget selects another workload', { ...api('', { container: limited }), ...budget('web') }],
  ],
  '10.1': [
    ['pass', 'a recent record', record('\uFEFF# Queues\r\n\r\n* Date: 2026-01-15\r\n')],
    [
      'pass',
      'an older record that the settings allow',
      { ...record('Date: 2025-06-01'), 'fallacies.config.json': '{ "decisionRecordDays": 365 }' },
    ],
    ['fail', 'an old record that mentions a recent day', record('Date: 2025-06-01\n\nThe contract ends on 2026-02-01.')],
    ['fail', 'decoy: only a template', { ...server('api'), 'docs/adr/template.md': 'Date: 2026-01-15' }],
    ['partial', 'decoy: a record without a date', record('# Queues')],
  ],
};

describe.each(Object.entries(cases))('item %s', (id, examples) => {
  it.each(examples)('is %s: %s', async (verdict, _, files) => {
    const item = itemOf(await reviewOf(files), id);
    expect(item.verdict, [item.because, ...item.evidence.map(({ note }) => note)].join(' ')).toBe(verdict);
  });
});

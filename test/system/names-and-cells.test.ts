import { describe, expect, it } from 'vitest';
import { toMarkdown } from '../../src/report/index.ts';
import { failures, get, itemOf, reviewOf, route, server, service, workload, type Files } from './support.ts';

const riskOf = async (files: Files, id: string) => (await reviewOf(files)).systemRisks?.find((risk) => risk.id === id);

describe('a compose service that runs a tool', () => {
  const web = '  web:\n    build: api\n    command: node main.js\n';
  const compose = (name, command, others = '') => ({
    ...server('api'),
    'compose.yml': `services:\n  ${name}:\n    build: api\n    command: ${command}\n${others}`,
  });

  it.each([
    ['test', 'vitest run', web, 'web'],
    ['style', 'npm run lint', web, 'web'],
    ['ci', 'npm ci && npm test', '', 'api'],
  ])('does not name the service: %s', async (tool, command, others, name) => {
    expect((await reviewOf(compose(tool, command, others))).services).toMatchObject([{ name, aliases: [tool] }]);
  });

  it.each(['npm run migrate && ./serve', 'node build'])('is not one that runs %s', async (command) => {
    expect((await reviewOf(compose('shop', command))).services).toMatchObject([{ name: 'shop' }]);
  });

  it('brings no new failure since a review that used its name', async () => {
    const files = compose('test', 'npm test', web);
    const earlier = await reviewOf({ ...files, 'compose.yml': files['compose.yml'].replace('npm test', 'node main.js') });
    expect(earlier.services).toMatchObject([{ name: 'test' }]);
    const { changes } = await reviewOf({ ...files, 'before.json': JSON.stringify(earlier) }, '--since', 'before.json');
    expect(changes).toMatchObject({ new: [], fixed: [] });
    expect(changes?.unchanged).toBeGreaterThan(0);
  });
});

describe('a NestJS job', () => {
  const jobs = (registration, name = '') => ({
    'package.json': JSON.stringify({ name: 'shop', dependencies: { '@nestjs/bull': '10.0.0', bull: '4.12.0' } }),
    'main.ts': `import { BullModule, InjectQueue, Process, Processor } from '@nestjs/bull';
      import { Queue } from 'bull';
      export const queues = ${registration};
      export class Orders {
        constructor(@InjectQueue('labels') private readonly queue: Queue) {}
        async place() { await this.queue.add({ total: 5 }); }
      }
      @Processor('labels')
      export class Printer { @Process(${name}) async print() { await ${get('https://print.acme.dev')}; } }`,
  });
  const plain = "BullModule.registerQueue({ name: 'labels' })";

  it.each([
    ['', 'labels'],
    ['{ concurrency: 2 }', 'labels'],
    ["'reprint'", 'reprint'],
    ["{ name: 'reprint' }", 'reprint'],
  ])('with @Process(%s) is named %s', async (given, name) => {
    expect((await reviewOf(jobs(plain, given))).workers).toMatchObject([{ kind: 'job', name }]);
  });

  it.each([
    [plain, '1 (default of Bull)'],
    ['Object.keys(process.env).map((name) => BullModule.registerQueue({ name, defaultJobOptions: { attempts: 4 } }))', 'unknown'],
  ])('of %s has the attempts %s', async (registration, text) => {
    expect((await reviewOf(jobs(registration))).workers).toMatchObject([{ attempts: [{ text }] }]);
  });
});

describe('a health route', () => {
  const api = server('api', "app.get('/healthz', (req, res) => res.end());\n" + route('/a', get('https://a.acme.dev')));

  it('that always succeeds is no risk without a manifest', async () => {
    expect(await riskOf(api, 'no-health-check')).toBeUndefined();
  });

  it('is a practice while no readiness probe calls it', async () => {
    const review = await reviewOf({ ...api, ...workload('api') });
    expect(review.systemRisks?.find(({ id }) => id === 'no-health-check')).toMatchObject({ severity: 'low', practice: true });
    expect(toMarkdown(review)).toContain('has no readiness probe');
    expect(toMarkdown(review)).not.toContain('**No health check shows');
  });

  it('is a problem if a readiness probe calls it, also beside a service without a probe', async () => {
    const container = { readinessProbe: { httpGet: { path: '/healthz', port: 3000 } } };
    const review = await reviewOf({ ...api, ...workload('api', { container }), ...server('admin'), ...workload('admin') });
    const risk = review.systemRisks?.find(({ id }) => id === 'no-health-check');
    expect(risk).toMatchObject({ severity: 'high', service: 'api' });
    expect(risk).not.toHaveProperty('practice');
    expect(toMarkdown(review)).toContain('**No health check shows when the service cannot work** (high');
  });

  it.each([
    ['post', false],
    ['head', true],
    ['all', true],
  ])('with the method %s counts: %s', async (method, counts) => {
    expect(itemOf(await reviewOf(server('api', route('/health/setup', 'true', method))), '9.2').verdict === 'pass').toBe(counts);
  });
});

it('does not take the timeouts of a request for the time of a shutdown', async () => {
  const code = `${route('/a', get('https://a.acme.dev', 60_000))}process.on('SIGTERM', () => server.close(() => process.exit(0)));`;
  const review = await reviewOf({ ...server('api', code), ...workload('api') });
  expect(failures(review, '9.3')).toEqual([]);
  expect(itemOf(review, '9.3').evidence.find(({ verdict }) => verdict === 'unknown')?.note).toContain('is killed after 30 s');
});

it.each([
  ["redis.publish('refresh', to)", false],
  ["next.add('refresh', { to })", false],
  ['mail.sendMail({ to })', true],
])('%s in a loop sends to a list: %s', async (call, isList) => {
  const code = `import { Queue, Worker } from 'bullmq';\nimport Redis from 'ioredis';\nimport nodemailer from 'nodemailer';
    const redis = new Redis();\nconst next = new Queue('screens');\nconst mail = nodemailer.createTransport({});
    new Worker('prices', async (job) => { for (const to of job.data.list) await ${call}; });`;
  const { workers = [] } = await reviewOf(service('jobs', code));
  expect(workers.map(({ repeats }) => JSON.stringify(repeats).includes('messages to a list'))).toEqual([isList]);
});

it.each(['stub', 'fake', 'mock'])('judges a file named %s-… only if the server loads it', async (prefix) => {
  const file = { [`api/${prefix}-rates.js`]: "export const rates = () => fetch('https://rates.acme.dev');" };
  const pathsWith = async (code: string) =>
    (await reviewOf({ ...server('api', code), ...file })).findings.map(({ location }) => location.path);
  expect(await pathsWith('')).toEqual([]);
  expect(await pathsWith(`import { rates } from './${prefix}-rates.js';\n${route('/a', 'rates()')}`)).toContain(`api/${prefix}-rates.js`);
});

it.each([
  ['got.post(url)', false],
  ['got.get(url)', true],
  ['got.extend({ timeout: 900 }).post(url)', false],
])('%s is retried by its library: %s', async (call, isRetried) => {
  const code = `import got from 'got';\nconst url = 'https://a.acme.dev';\n${route('/a', call)}`;
  const { serviceDependencies = [] } = await reviewOf(server('api', code, { got: '11.8.6' }));
  expect(serviceDependencies.map(({ retries }) => retries.length > 0)).toEqual([isRetried]);
});

it.each([
  ['authorizeUrl', false],
  ['token', true],
])("Stripe's oauth.%s is a remote call: %s", async (method, isRemote) => {
  const code = `import Stripe from 'stripe';\nconst stripe = new Stripe('key');\n${route('/a', `stripe.oauth.${method}({})`)}`;
  expect((await riskOf(server('api', code, { stripe: '16.0.0' }), 'no-breaker')) !== undefined).toBe(isRemote);
});

import { describe, expect, it } from 'vitest';
import type { Review } from '../../src/index.ts';
import { failures, get, istio, itemOf, reviewOf, route, sam, server, workload, type Files } from './support.ts';

const verdicts = (review: Review, ...ids: string[]): string[] => ids.map((id) => itemOf(review, id).verdict);
const importing = (name: string): Files => server('api', `import thing from '${name}';\nthing();`, { [name]: '1.0.0' });
const drain = "process.on('SIGTERM', () => server.close());";

describe('a package that is not in the catalog', () => {
  it.each([
    ['liteque', 'partial', 'n/a'],
    ['node-rdkafka', 'partial', 'n/a'],
    ['@acme/locks', 'n/a', 'partial'],
    ['yocto-queue', 'n/a', 'n/a'],
    ['await-semaphore', 'n/a', 'n/a'],
    ['query-string', 'n/a', 'n/a'],
  ])('%s leaves consumers %s and locks %s', async (name, consumers, locks) => {
    expect(verdicts(await reviewOf(importing(name)), '3.8', '7.1', '4.1')).toEqual([consumers, locks, 'n/a']);
  });

  it.each([
    ['sdk.extendLease({ name, years: 1 })', []],
    ['sdk.renewLease({ leaseId: name, duration: 12 })', []],
    ['sdk.lockRate(name)', []],
    ['sdk.getTeamLeader(name)', []],
    ['sdk.getTopic(name)', []],
    ['sdk.createSubscriber({ name })', []],
    ['sdk.publishArticle(name)', []],
    ['sdk.retryPayment(name)', []],
    ['sdk.invoices.retry(name)', []],
    ['sdk.transaction(name)', []],
    ['sdk.lock(name)', ['lock']],
    ['sdk.acquireLease(name)', ['lock']],
    ['sdk.extendLease({ name, ttlMs: 1000 })', ['lock']],
    ['sdk.underOrderLock(name, async () => {})', ['lock']],
    ['sdk.locks.extendLease(name)', ['lock']],
    ['sdk.publish(name, {})', ['queue']],
    ['sdk.sendToQueue(name, {})', ['queue']],
    ['sdk.events.publishOrderPaid(name)', ['queue']],
    ['sdk.onTopic(name, async () => {})', ['queue']],
    ['sdk.retry(req.work)', ['retry']],
    ['sdk.withRetry(req.work)', ['retry']],
    ['sdk.retryPayment(name, { maxAttempts: 3 })', ['retry']],
    ['sdk.transaction(async () => {})', ['store']],
  ])('with the call %s is a blind spot for %j', async (call, kinds) => {
    const code = `import sdk from '@acme/estate';\napp.post('/a', async (req, res) => { const { name } = req.body; res.json(await ${call}); });`;
    const { blindSpots } = await reviewOf(server('api', code, { '@acme/estate': '1.0.0' }));
    expect(blindSpots.map(({ kind }) => kind)).toEqual(kinds.map((kind) => `unknown ${kind} package`));
  });

  it('is named, but not in the review of another service', async () => {
    const files = { ...importing('rsmq'), ...server('web', '', { rsmq: '1.0.0' }) };
    const review = await reviewOf(files);
    expect(itemOf(review, '3.8').because).toContain('rsmq');
    expect(review.blindSpots).toMatchObject([{ kind: 'unknown queue package', path: 'api/main.js', line: 5 }]);
    expect((await reviewOf(files, '--service', 'web')).blindSpots).toEqual([]);
  });
});

describe('code that no service reaches', () => {
  const api = server('api', drain + route('/rates', get('https://rates.acme.dev')));

  it('blocks only the items that need the service of its sites', async () => {
    const review = await reviewOf({ ...api, 'api/tax.js': "export const tax = () => fetch('https://tax.acme.dev');" });
    expect(review.blindSpots).toMatchObject([{ kind: 'unreached code', path: 'api/tax.js' }]);
    expect(verdicts(review, '1.1', '8.3', '9.3', '3.8', '7.1')).toEqual(['fail', 'partial', 'pass', 'n/a', 'n/a']);
  });

  it('takes a server beside Lambda handlers for a development tool', async () => {
    const local = "import express from 'express';\nimport { run } from './send.js';\nconst app = express();\napp.use(run);\napp.listen(1);";
    expect(verdicts(await reviewOf({ ...sam({}), 'src/local.js': local }), '9.3', '5.3')).toEqual(['n/a', 'n/a']);
  });

  it('blocks nothing when it holds no site', async () => {
    expect(verdicts(await reviewOf({ ...api, 'api/sum.js': 'export const sum = (a, b) => a + b;' }), '8.3')).toEqual(['pass']);
  });
});

describe('a claim of absence', () => {
  const two = { ...server('api'), ...server('web'), ...workload('api', { replicas: 1 }), ...workload('web', { replicas: 1 }) };
  const broken = 'apiVersion: apps/v1\nkind: Deployment\nspec: a: b\n';

  it.each<[string, Files]>([
    ['an unreached handler', { 'api/stop.js': `export default (server) => { ${drain} };` }],
    ['an unresolved import', server('api', "import './lifecycle.js';")],
    ['a broken file', { ...server('api', "import './stop.js';"), 'api/stop.js': 'export function ( {' }],
  ])('is withdrawn for the service with %s', async (_, files) => {
    expect(failures(await reviewOf({ ...two, ...files }), '9.3')).toEqual(['No SIGTERM handler was seen in web.']);
  });

  it('does not include an exit that was seen', async () => {
    const review = await reviewOf(server('api', "import './lifecycle.js';\nprocess.on('SIGTERM', () => process.exit(0));"));
    expect(verdicts(review, '9.3', '9.2')).toEqual(['fail', 'partial']);
  });

  it('is no risk when an unread manifest could hold the thing', async () => {
    const review = await reviewOf({ ...two, 'k8s/production.yaml': broken });
    expect(verdicts(review, '9.5', '5.3', '9.3')).toEqual(['partial', 'partial', 'fail']);
    expect(review.systemRisks.map(({ id }) => id)).not.toContain('capacity');
  });

  it('stands when the unread file is of another service or tool', async () => {
    const review = await reviewOf({ ...two, 'k8s/api-scaling.yaml': broken, 'compose.yaml': 'services:\n  a: b: c\n' });
    expect(failures(review, '9.5')).toEqual([expect.stringMatching(/^web /)]);
  });

  it('covers dead letters', async () => {
    expect(verdicts(await reviewOf(sam({})), '3.1')).toEqual(['fail']);
    expect(verdicts(await reviewOf({ ...sam({}), 'Pulumi.yaml': 'name: infra\n' }), '3.1')).toEqual(['partial']);
  });

  it('covers breakers', async () => {
    const policy = istio('DestinationRule', 'web', { host: 'web', trafficPolicy: { portLevelSettings: [{ outlierDetection: {} }] } });
    const caller = server('api', route('/a', get('http://web/about')));
    expect(verdicts(await reviewOf({ ...two, ...caller, ...policy }), '2.1')).toEqual(['partial']);
  });
});

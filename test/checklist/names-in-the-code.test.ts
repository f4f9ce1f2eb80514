import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { listedOn, type Review } from '../../checklist/index.ts';
import { fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';

const TIMED = 'signal: AbortSignal.timeout(2000)';
const manifest = (fields: object = {}): string =>
  JSON.stringify({ name: 'shop', private: true, type: 'module', dependencies: { express: '5', pg: '8', axios: '1' }, ...fields });
const server = (code: string): string => `import express from 'express';\nconst app = express();\n${code}\napp.listen(3000);\n`;
const project = (files: Readonly<Record<string, string>>): string => scratch({ '.git/': '', 'package.json': manifest(), ...files });
const page = async (root: string, ...flags: string[]): Promise<string> => (await fallacies(root, 'review', ...flags)).stdout;
const json = async (root: string, ...flags: string[]): Promise<Review> => JSON.parse(await page(root, '--json', ...flags)) as Review;
const sentences = ({ pageAgenda }: Review): readonly string[] => pageAgenda.map(({ text }) => text);

const stack = (idOf: (part: string) => string, work: string): string =>
  project({
    'package.json': manifest({ dependencies: { 'aws-cdk-lib': '2', constructs: '10', pg: '8' } }),
    'cdk.json': '{ "app": "node infra/stack.js" }',
    'infra/stack.js': `import { App, Stack } from 'aws-cdk-lib';
import { NodejsFunction } from 'aws-cdk-lib/aws-lambda-nodejs';
import { SqsEventSource } from 'aws-cdk-lib/aws-lambda-event-sources';
import { Queue } from 'aws-cdk-lib/aws-sqs';
class ShopStack extends Stack {
  constructor(scope, id) {
    super(scope, id);
    new NodejsFunction(this, ${idOf('labels')}, { entry: 'src/labels.js' });
    const orders = new Queue(this, ${idOf('orders')});
    new NodejsFunction(this, ${idOf('packing')}, { entry: 'src/packer.js' }).addEventSource(new SqsEventSource(orders));
  }
}
new ShopStack(new App(), 'Shop');`,
    'src/labels.js': "export const handler = async () => (await fetch('https://labels.example.com/')).status;",
    'src/packer.js': `import pg from 'pg';
export const handler = async (event) => {
  const [{ body }] = event.Records;
  ${work}
};`,
  });
const computed = (part: string): string => `[this.stackName, '${part}'].join('')`;
const POST = `await fetch('https://depot.example.com/parcels', { method: 'POST', body, ${TIMED} });`;

describe('a construct whose id is computed', () => {
  it('is known by the file of its handler, and keeps the id of its place', async () => {
    const root = stack(computed, POST);
    const review = await json(root);
    expect(await page(root)).not.toMatch(/NodejsFunction|\bQueue\b/);
    expect(review.services[0]?.entryPoints.map(({ name }) => name)).toEqual(['handler (labels)', 'handler (packer)']);
    expect(sentences(review)).toContain(
      'In `handler`, the service `shop` calls labels.example.com with no timeout. That code can be reached from the handler in src/labels.js.',
    );
    // As 0.16.0 gives them.
    expect(review.workers?.map(({ id }) => id)).toEqual(['a8b733e5bccde4fdaaacbd0ed46afeef']);
    const notes = review.guidelines.flatMap(({ items }) => items.flatMap(({ evidence }) => evidence.map(({ note }) => note)));
    expect(notes).toContain('SQS redelivers a failing Queue message every 30 s, with no dead-letter queue.');
  });

  it('differs from one whose id is written, which is no consumer without a trigger', async () => {
    const root = stack((part) => `'${part}'`, POST);
    expect(await page(root)).toContain('a failing orders message');
    expect(sentences(await json(root)).join()).toContain('reached from the labels handler.');
  });
});

describe('"Start here"', () => {
  it('names the function, the route, and the folder of the client of an unknown host', async () => {
    const root = project({
      'src/parcelnet/client.js': `import axios from 'axios';
export class ParcelnetClient {
  track(account) { return axios.get(account.trackingUrl()); }
}`,
      'src/main.js': `import { ParcelnetClient } from './parcelnet/client.js';
${server("app.get('/parcels', async (req, res) => res.json((await new ParcelnetClient().track(req.account)).data));")}`,
    });
    const review = await json(root);
    const sentence = `In \`ParcelnetClient.track\`, the service \`${review.services[0]?.name ?? ''}\` calls the host behind parcelnet/client.js with no timeout. That code can be reached from GET /parcels.`;
    expect(sentences(review)).toEqual([sentence]);
    expect(review.pageDependencies.map(({ name }) => name)).toEqual(['Host called by parcelnet/client.js']);
    expect(await page(root)).toContain(sentence);
  });

  it('does not say that a function calls what it only creates a client of', async () => {
    const code = `import pg from 'pg';
function connect() { return new pg.Pool().on('error', console.error); }
const db = connect();
app.get('/count', async (req, res) => res.json(await db.query('SELECT count(*) FROM tickets')));`;
    expect(sentences(await json(project({ 'main.js': server(code) })))[0]).toMatch(
      /^Through the client that `connect` creates, the service `\S+` calls PostgreSQL/,
    );
  });

  it('names the route of a hotspot in an anonymous function', async () => {
    const code = `import Stripe from 'stripe';
const stripe = new Stripe(process.env.STRIPE_KEY, { timeout: 2000, maxNetworkRetries: 0 });
app.post('/pay', async (req, res) => res.json(await stripe.paymentIntents.create({ amount: req.body.amount, currency: 'eur', confirm: true })));`;
    const root = project({ 'package.json': manifest({ dependencies: { express: '5', stripe: '17' } }), 'main.js': server(code) });
    expect(sentences(await json(root))).toEqual([expect.stringMatching(/^`stripe\.paymentIntents\.create` .+ reached from POST \/pay\.$/)]);
  });

  it('is left out where only lesser problems were found', async () => {
    const code = `app.get('/rate', async (req, res) => res.json(await (await fetch('https://rates.example.com/', { ${TIMED} })).json()));`;
    const root = project({ 'main.js': server(code) });
    const { openWork, pageAgenda } = await json(root);
    expect(openWork.map(({ severity }) => severity)).toEqual(['medium']);
    expect(pageAgenda).toEqual([]);
    expect(await page(root)).not.toContain('Start here');
  });

  it('takes a hotspot that repeats an outside write, and none that repeats a write to the database', async () => {
    const hotspots = async (work: string): Promise<readonly string[]> =>
      (await json(stack(computed, work))).pageAgenda.flatMap(({ kind, text }) => (kind === 'place' ? text : []));
    expect(await hotspots(POST)).toEqual([
      'A redelivered message repeats `fetch` in `handler` (src/packer.js:4). The write goes to depot.example.com.',
    ]);
    expect(await hotspots("await new pg.Pool().query('INSERT INTO parcels (body) VALUES ($1)', [body]);")).toEqual([]);
  });
});

describe('twin services', () => {
  const backend = (team: string): Record<string, string> => ({
    [`packages/${team}/backend/package.json`]: manifest({ name: `@${team}/backend`, scripts: { start: 'node main.js' } }),
    [`packages/${team}/backend/main.js`]: server(
      `app.get('/', async (req, res) => res.json(await fetch('https://${team}.example.com/')));`,
    ),
  });
  const twins = (files: Record<string, string> = {}): string =>
    project({ 'package.json': manifest({ workspaces: ['packages/*/*'] }), ...backend('store'), ...backend('till'), ...files });
  const names = ({ services }: Review): readonly string[] => services.map(({ name }) => name);

  it('are both qualified, and the earlier name selects its service and keeps its rating', async () => {
    const root = twins();
    expect(names(await json(root))).toEqual(['packages-store-backend', 'packages-till-backend']);
    writeFileSync(
      path.join(root, 'design-review.yml'),
      'version: 1\nguidelines:\n  3 for backend: { rating: met, why: No retries, by: Ann, on: 2027-01-04 }\n',
    );
    const review = await json(root, '--service', 'backend');
    expect(review.pageDependencies.map(({ name }) => name)).toEqual(['store.example.com']);
    expect(review.guidelines[2]?.rating).toMatchObject({ rating: 'met' });
    expect(review.recordScope?.toConfirm).toBeUndefined();
  });

  it('leave the plain name to the first as a host, so a cycle through it is found', async () => {
    const calling = (host: string): string => server(`app.get('/', async (req, res) => res.json(await fetch('http://${host}:3000/')));`);
    const review = await json(
      twins({
        'packages/store/backend/main.js': calling('gateway'),
        'packages/store/gateway/package.json': manifest({ name: 'gateway', scripts: { start: 'node main.js' } }),
        'packages/store/gateway/main.js': calling('backend'),
      }),
    );
    expect(review.serviceDependencies.filter(({ service }) => service === 'gateway')).toMatchObject([{ peer: 'packages-store-backend' }]);
    expect(review.openWork.map(({ id }) => id)).toContain('call-cycle');
  });

  it('make no problem of a caller new since an outcome that has the plain name', async () => {
    const root = twins({
      'packages/store/gateway/package.json': manifest({ name: 'gateway', scripts: { start: 'node main.js' } }),
      'packages/store/gateway/main.js': server("app.get('/', async (req, res) => res.json(await fetch('http://backend:3000/')));"),
    });
    const asSigned = JSON.parse(JSON.stringify(await json(root)).replaceAll('packages-store-backend', 'backend')) as Review;
    expect(asSigned.pageProblems.map(({ id }) => id)).toContain('plaintext');
    const meeting = `{ verdict: approved, by: Ann, on: 2027-01-04, listed: ${listedOn(asSigned)} }`;
    writeFileSync(path.join(root, 'design-review.yml'), `version: 1\nconclusion:\n  meeting: ${meeting}\n`);
    expect((await json(root)).conclusion?.meeting?.since?.problems).toEqual([]);
  });

  it.each(['backend', 'packages-store-backend'])('take settings under the name %s', async (name) => {
    const review = await json(
      twins({ 'fallacies.config.json': JSON.stringify({ services: [{ name, entries: ['packages/store/backend/main.js'] }] }) }),
    );
    expect(names(review)).toEqual([name, 'packages-till-backend']);
  });

  it('are named by their files where they are workers of one package', async () => {
    const worker = (queue: string): string =>
      `import { Worker } from 'bullmq';\nnew Worker('${queue}', async () => { await fetch('https://${queue}.example.com/'); });`;
    const scripts = { 'start:indexing': 'node src/indexing.worker.js', 'start:mail': 'node src/mail.worker.js' };
    const root = project({
      'package.json': manifest({ workspaces: ['packages/*'] }),
      'packages/backend/package.json': manifest({ name: 'backend', scripts, dependencies: { bullmq: '5' } }),
      'packages/backend/src/indexing.worker.js': worker('indexing'),
      'packages/backend/src/mail.worker.js': worker('mail'),
    });
    expect(names(await json(root))).toEqual(['backend-indexing.worker', 'backend-mail.worker']);
    expect((await json(root, '--service', 'backend')).pageDependencies.map(({ name }) => name)).toContain('indexing.example.com');
  });
});

describe('the line "Not followed"', () => {
  const POOL = "import pg from 'pg';\nexport const db = new pg.Pool({ query_timeout: 3000, connectionTimeoutMillis: 3000 });\n";
  const repeat = (times: number, line: (index: number) => string): string =>
    Array.from({ length: times }, (_, index) => line(index)).join('\n');
  const desk = (lost: number, followed: number): string =>
    project({
      'main.js': server(`${POOL}const desk = globalThis.container.resolve('desk');
${repeat(lost, (index) => `app.post('/lost${index}', desk.action${index});`)}
${repeat(followed, (index) => `app.get('/count${index}', async (req, res) => res.json(await db.query('SELECT 1')));`)}`),
    });

  it('leads with the routes that have no known handler, where they are most', async () => {
    const root = desk(6, 1);
    expect(await page(root)).toMatch(/\*\*Not followed:\*\* 6 routes with no known handler \(.*main\.js:6/);
    expect(violations('review', await json(root))).toEqual([]);
    expect(await page(desk(2, 3))).not.toContain('Not followed');
  });

  it.each([
    [true, 'globalThis.table[req.params.id]()'],
    [false, 'load0()'],
  ])('says of a database that no route was traced to it: %s', async (isLost, call) => {
    const code = `${POOL}${repeat(10, (index) => `const load${index} = () => db.query('SELECT ${index}');\nglobalThis.register(load${index});`)}
app.get('/rate', async (req, res) => res.json(await fetch('https://rates.example.com/')));
app.get('/:id', async (req, res) => res.json(await ${call}));`;
    const text = await page(project({ 'main.js': server(code) }));
    expect(/Not followed:\*\* the way from the routes of \S+ to its 10 calls of PostgreSQL/.test(text)).toBe(isLost);
  });
});

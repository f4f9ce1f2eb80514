import { describe, expect, it } from 'vitest';
import type { Review } from '../../src/index.ts';
import { failures, get, ingress, itemOf, reviewOf, route, server, service, workload, type Files } from './support.ts';
import { waitingEntries } from '../support/system-model.ts';

const CALL = "fetch('https://stock.acme.dev')";
const HANDLER = `async (event) => { await ${CALL}; }`;

const namesOf = (entries: readonly { name: string }[] = []): readonly string[] => entries.map(({ name }) => name).sort();
const listed = ({ services }: Review): readonly string[] => namesOf(services[0]?.entryPoints);

describe('entry points of the same name', () => {
  const lambdas: Files = {
    'package.json': '{ "name": "shop" }',
    'src/stock.js': `export const load = () => ${CALL};`,
    ...Object.fromEntries(
      ['orders', 'users'].map((name) => [
        `src/${name}/create/index.js`,
        "import { load } from '../../stock.js'; export const handler = async (event) => { await load(); };",
      ]),
    ),
  };
  const manifest = `service: shop\nprovider: { name: aws }\nfunctions:
  addOrder: { handler: src/orders/create/index.handler }\n  addUser: { handler: src/users/create/index.handler }`;
  const hapi = ['GET', 'PUT'].map((method) => `server.route({ method: '${method}', path: '/a', handler: ${HANDLER} });`).join('\n');
  const express = (code: string): Files => service('api', `const app = require('express')(); app.listen(1);\n${code}`);

  it.each<[readonly string[], Files]>([
    [['handler (addOrder)', 'handler (addUser)'], { ...lambdas, 'serverless.yml': manifest }],
    [['handler (orders/create)', 'handler (users/create)'], lambdas],
    [['GET /a', 'PUT /a'], service('api', `const server = require('@hapi/hapi').server();\n${hapi}`)],
    [['app.use (audit)', 'app.use (auth)'], express(`const auth = ${HANDLER}, audit = ${HANDLER}; app.use(auth); app.use(audit);`)],
    [['app.use (api:2)', 'app.use (api:3)'], express(`app.use(${HANDLER});\napp.use(${HANDLER});`)],
    [['app.use (no. 1)', 'app.use (no. 2)'], express(`app.use(${HANDLER}); app.use(${HANDLER});`)],
    [
      ['default /api/a', 'default /api/b'],
      {
        'package.json': '{ "dependencies": { "next": "15" } }',
        'pages/api/a.js': `const handler = ${HANDLER}; export default handler;`,
        'pages/api/b.js': `const handler = ${HANDLER}; export default handler;`,
      },
    ],
  ])('become %j', async (names, files) => {
    const review = await reviewOf(files);
    expect(listed(review)).toEqual(names);
    expect(namesOf(waitingEntries(review))).toEqual(names);
  });

  it('do not carry the name of their service', async () => {
    const review = await reviewOf({ ...server('a', route('/x', CALL)), ...server('b', route('/x', CALL)) });
    expect(listed(review)).toContain('GET /x');
  });

  it('are no change since a review without qualifiers, even on another line', async () => {
    const api = (before: string): Files => ({
      ...server('api', before + route('/x', CALL)),
      ...workload('api'),
      ...ingress('api', '/', 3),
    });
    const earlier = JSON.stringify(await reviewOf(api('')));
    const review = await reviewOf({ ...api(route('/x', '1')), 'earlier.json': earlier }, '--since', 'earlier.json');
    expect(failures(review, '1.2')).toEqual([expect.stringContaining('GET /x (api:6) in api')]);
    expect(review.changes).toMatchObject({ new: [], fixed: [], notCompared: [] });
  });
});

describe('listener subclasses', () => {
  const AMQP = `import amqp from 'amqplib'; const channel = await (await amqp.connect('amqp://mq')).createChannel();
    export class Listener {
      async listen() { await channel.consume(this.queue, async (message) => { await this.onMessage(message); channel.ack(message); }); }
      async dispatch(message) { await this.onMessage(message); }
    }`;
  const BULL = `import { Worker } from 'bullmq';
    export class Listener { constructor(queue) { new Worker(queue, (job) => this.onMessage(job)); } }`;
  const DIRECT = 'new Paid().listen(); new Sent().listen();';
  const FIELD = "queue = '#';";
  const TOPICS = ['on Paid', 'on Sent'];

  function listeners(base: string, member: string, start: string): Files {
    const subclass = (name: string, ms: number): string => `import { Listener } from './base.js';
      export class ${name} extends Listener { ${member.replace('#', name)} async onMessage() { await ${get('https://a.acme.dev', ms)}; } }`;
    return {
      ...service('api', `import { Paid } from './paid.js'; import { Sent } from './sent.js'; ${start}`),
      'api/base.js': base,
      'api/paid.js': subclass('Paid', 2000),
      'api/sent.js': subclass('Sent', 1000),
    };
  }

  it.each([
    ['direct calls', listeners(AMQP, FIELD, DIRECT), TOPICS],
    ['a list', listeners(AMQP, FIELD, 'for (const one of [new Paid(), new Sent()]) one.listen();'), TOPICS],
    ['a container', listeners(AMQP, FIELD, 'register(Paid, Sent);'), TOPICS],
    ['a template method', listeners(AMQP.replace('onMessage', 'dispatch'), FIELD, DIRECT), TOPICS],
    [
      'a recursive method',
      listeners(AMQP.replace('onMessage', 'dispatch').replace('(message); }\n', '(message); this.dispatch(); }\n'), FIELD, DIRECT),
      TOPICS,
    ],
    ['a constructor', listeners(BULL, "constructor() { super('#'); }", 'new Paid(); new Sent();'), TOPICS],
    ['unresolved topics', listeners(AMQP, 'queue = lookUp();', DIRECT), ['Paid', 'Sent']],
    ['one topic', listeners(AMQP.replace('this.queue', "'all'"), '', DIRECT), ['on all (Paid)', 'on all (Sent)']],
  ])('each have an entry point with %s', async (_, files, names) => {
    const review = await reviewOf(files);
    expect(listed(review)).toEqual(names);
    expect(waitingEntries(review)).toMatchObject([
      { name: names[0], latency: { location: { path: 'api/paid.js' }, ms: 2000 } },
      { name: names[1], latency: { location: { path: 'api/sent.js' }, ms: 1000 } },
    ]);
  });

  it('reach the calls of their base class, and share its delivery', async () => {
    const review = await reviewOf(listeners(AMQP.replace('channel.ack', `await ${CALL}; channel.ack`), FIELD, 'register(Paid, Sent);'));
    expect(waitingEntries(review).map(({ latency }) => latency.end)).toEqual(['unbounded', 'unbounded']);
    expect(itemOf(review, '3.8').evidence.filter(({ note }) => note.startsWith('How messages'))).toEqual([]);
  });

  it('have no known latency where the base class adds to it', async () => {
    const base = AMQP.replace('channel.ack', `await ${get('https://b.acme.dev')}; channel.ack`);
    const entries = waitingEntries(await reviewOf(listeners(base, FIELD, 'register(Paid, Sent);')));
    expect(entries.map(({ latency }) => latency.end)).toEqual(['unknown', 'unknown']);
  });

  it('do not include a class with neither topic nor handler', async () => {
    const files = listeners(`${AMQP} export class Logged extends Listener {}`, FIELD, 'register(Paid, Sent);');
    expect(listed(await reviewOf(files))).toEqual(TOPICS);
  });
});

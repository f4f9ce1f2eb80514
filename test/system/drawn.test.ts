import { describe, expect, it } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import type { Review } from '../../src/index.ts';
import { runCli } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';
import { type Files, reviewOf, route, server } from './support.ts';

const rows = ({ pageDependencies }: Review) => pageDependencies.map(({ name }) => name).sort();
const peersOf = ({ serviceDependencies }: Review, name: string) =>
  serviceDependencies.flatMap(({ service, peer }) => (service === name ? peer : [])).sort();

async function printed(files: Files, format: string): Promise<string> {
  return (await runCli(['review', '--format', format], { cwd: scratch({ '.git/': '', ...files }), analyse })).stdout;
}

describe('a client whose uses are all local', () => {
  const CHECK = "webhooks.constructEvent(req.body, req.headers['stripe-signature'], process.env.SECRET)";
  const inVariable = `export const stripe = new Stripe(process.env.KEY);\n${route('/hook', `stripe.${CHECK}`, 'post')}`;
  const inField = (more = '') => `class Hooks {
  constructor() { this.stripe = new Stripe(process.env.KEY); }
  check(req) { return this.stripe.${CHECK}; }
  ${more}
}\n${route('/hook', 'new Hooks().check(req)', 'post')}`;
  const shop = (code: string, more: Files = {}): Files => ({
    ...server('shop', `import Stripe from 'stripe';\n${code}`, { stripe: '18', nodemailer: '6' }),
    ...more,
  });

  it.each([
    ['a variable', inVariable],
    ['a field', inField()],
  ])('is no dependency if it only checks signatures, and is held in %s', async (_, code) => {
    const review = await reviewOf(shop(code));
    expect(rows(review)).toEqual([]);
    expect(JSON.stringify(review.blindSpots)).not.toContain('Stripe');
  });

  it.each([
    ['also makes a call', shop(inVariable + route('/pay', 'stripe.charges.list()'))],
    ['is handed on', shop(`${inVariable}globalThis.register(stripe);`)],
    ['is returned from its field', shop(inField('client() { return this.stripe; }'))],
    [
      'is handed on by another file',
      shop(inVariable, { 'shop/b.js': "import { stripe } from './main.js';\nglobalThis.register(stripe);" }),
    ],
    ['is exported again under another name', shop(inVariable, { 'shop/b.js': "export { stripe as payments } from './main.js';" })],
    [
      'is in a namespace that is handed on',
      shop(inVariable, {
        'shop/b.js': "export * from './main.js';",
        'shop/c.js': "import * as all from './b.js';\nglobalThis.register(all);",
      }),
    ],
    ['is a default export', shop(`${inVariable}export default stripe;`)],
    ['has no known use', shop('export const stripe = new Stripe(process.env.KEY);')],
    ['can fetch the event that it parsed', shop(inVariable.replace('webhooks.constructEvent', 'parseEventNotification'))],
  ])('stays one if it %s', async (_, files) => {
    expect(rows(await reviewOf(files))).toEqual(['Stripe']);
  });

  it.each([
    ['nodemailer/lib/mail-composer/index.js', []],
    ['nodemailer/lib/addressparser', []],
    ['nodemailer/lib/smtp-connection/index.js', ['SMTP mail server']],
    ['nodemailer/lib/ses-transport', ['SMTP mail server']],
    ['pg/lib/native', ['PostgreSQL']],
  ])('takes %s for %j', async (file, expected) => {
    const code = `import Made from '${file}';\n${route('/mail', 'new Made({})')}`;
    expect(rows(await reviewOf(shop(code)))).toEqual(expected);
  });
});

describe('the arrows of a worker', () => {
  const product = (handler: string, start = ''): Files => ({
    'package.json': JSON.stringify({ name: 'archive', type: 'module', dependencies: { express: '5', bullmq: '5' } }),
    Procfile: 'web: node src/api.js\nworker: node src/worker.js\n',
    'src/api.js': `import express from 'express';\nimport { invite, index } from './tasks.js';
express().post('/', async (req, res) => res.json([await invite(), await index()])).listen(3000);`,
    'src/worker.js': `import { Worker } from 'bullmq';\nimport * as tasks from './tasks.js';\n${start}
new Worker('jobs', ${handler}, { connection: { host: 'redis' } });`,
    'src/tasks.js': `import { mail } from './mail.js';
export async function invite() { return mail(); }
export async function index() { return fetch('https://search.acme.dev/'); }`,
    'src/mail.js': "export async function mail() { return fetch('https://mail.acme.dev/'); }",
  });
  const INDEX = 'async () => { await tasks.index(); }';
  const holding = (held: string, use: string): Files => ({
    ...product(`async (job) => { await tasks.index(); await ${use}; }`, "import { held } from './held.js';"),
    'src/held.js': `import { mail } from './mail.js';\nexport const held = ${held};`,
  });
  const workerOf = ({ services }: Review) => services.find(({ kind }) => kind === 'worker')?.name ?? '';
  const hosts = (review: Review) => peersOf(review, workerOf(review)).filter((peer) => peer.endsWith('.acme.dev'));

  it('lead only to what its handlers reach, while the row and the finding stay', async () => {
    const review = await reviewOf(product(INDEX));
    expect(hosts(review)).toEqual(['search.acme.dev']);
    expect(review.pageDependencies.find(({ name }) => name === 'mail.acme.dev')?.users).toHaveLength(1);
    const own = await reviewOf(product(INDEX), '--service', workerOf(review));
    expect(rows(own)).not.toContain('mail.acme.dev');
    expect(own.findings.map(({ location }) => location.path)).toContain('src/mail.js');
    expect(JSON.stringify(own.systemRisks)).toContain('src/mail.js');
  });

  it('do not lead to the other members of an object that is used by name', async () => {
    const review = await reviewOf(holding('{ send() { return mail(); }, skip() {} }', 'held.skip()'));
    expect(hosts(review)).toEqual(['search.acme.dev']);
  });

  it.each([
    ['its start makes the call', product(INDEX, 'async function main() { await tasks.invite(); }\nawait main();')],
    ['a signal handler makes the call', product(INDEX, "process.on('SIGTERM', () => tasks.invite());")],
    ['it calls by a computed name', product('async (job) => { await tasks.index(); await globalThis.tasks[job.name](); }')],
    ['it picks a function with a fallback', product('async (job) => { const run = tasks[job.name] ?? tasks.index; await run(); }')],
    ['it runs all of a namespace', product('async () => { await Promise.all(Object.values(tasks).map((run) => run())); }')],
    ['it copies a namespace', product('async (job) => { await all.get(job.name)(); }', 'const all = new Map(Object.entries(tasks));')],
    ['it hands on a computed member', product('async (job) => { await globalThis.retry(tasks[job.name]); }')],
    ['it hands on a member of an imported object', holding('{ send() { return mail(); } }', 'globalThis.retry(held[job.name])')],
    ['it runs all of an imported object', holding('{ send() { return mail(); } }', 'Object.values(held).map((run) => run())')],
    ['it calls a method through `call`', holding('new (class { send() { return mail(); } })()', 'held[job.name].call(held)')],
    ['a handler is not known', product(INDEX, "new Worker('more', globalThis.handler, { connection: { host: 'redis' } });")],
    ['an import was not found', product(INDEX, "import { more } from './generated.js';\nmore();")],
  ])('stay if %s', async (_, files) => {
    expect(hosts(await reviewOf(files))).toEqual(['mail.acme.dev', 'search.acme.dev']);
  });
});

describe('the map and its table', () => {
  const FILES = {
    ...server(
      'shop',
      `import { CosmosClient } from '@azure/cosmos';\nglobalThis.db = new CosmosClient(process.env.DB);\n${route('/a', "fetch('https://stock.acme.dev/')")}`,
    ),
    'drivers/package.json': '{ "name": "drivers" }',
    'drivers/index.js': "await fetch('https://crm.acme.dev/');",
  };

  it('keep the row of code that was traced to no service, without a box or an arrow', async () => {
    expect(peersOf(await reviewOf(FILES), '(other code)')).toEqual(['crm.acme.dev']);
    const [markdown, html, summary] = [await printed(FILES, 'md'), await printed(FILES, 'html'), await printed(FILES, 'summary')];
    expect(/```mermaid[^`]*```/.exec(markdown)?.[0]).not.toMatch(/crm|other code|not traced/);
    expect(markdown).toMatch(/^\| crm\.acme\.dev /m);
    expect(summary).not.toMatch(/→.*crm/);
    expect(html.match(/<div data-from=/g)).toHaveLength(1);
    expect(html.match(/<path [^>]*data-from=/g)).toHaveLength(2);
    expect(html).toMatch(/<div role="row" class="peer"><div role="cell"><strong>crm\.acme\.dev.*?Not traced to a service/);
  });

  it('mark an unknown cell and explain the mark, but spell out a missing timeout', async () => {
    const { pageDependencies } = await reviewOf(FILES);
    expect(pageDependencies.find(({ name }) => name.includes('Cosmos'))?.unknownCells).toEqual(['timeout', 'retries', 'awaitedBy']);
    expect(pageDependencies.find(({ name }) => name === 'stock.acme.dev')?.unknownCells).toBeUndefined();
    const [markdown, html, summary] = [await printed(FILES, 'md'), await printed(FILES, 'html'), await printed(FILES, 'summary')];
    expect(markdown).toMatch(/Cosmos[^|]*\| \? +\| \? +\|/);
    expect(markdown).toMatch(/stock\.acme\.dev +\| \*\*no timeout\*\* +\| no retry seen/);
    expect(summary).toContain('timeout ? · retries ?');
    expect(html).toMatch(/aria-hidden="true">\?<\/span><span class="unknown-words">timeout unknown/);
    for (const page of [markdown, html, summary]) expect(page).toContain('means unknown, not none');
  });

  it('have no legend without a mark', async () => {
    const files = server('shop', route('/a', "fetch('https://stock.acme.dev/')"));
    for (const format of ['md', 'html']) expect(await printed(files, format)).not.toContain('means unknown');
  });
});

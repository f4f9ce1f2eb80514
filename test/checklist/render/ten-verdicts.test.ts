import { writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Review } from '../../../checklist/index.ts';
import { withStandings } from '../../../checklist/page/standing.ts';
import { toChecklist } from '../../../src/index.ts';
import { toHtml, toMarkdown, toSummary } from '../../../checklist/render/index.ts';
import { answerBatch, checkJson, fallacies } from '../../support/real-cli.ts';
import { violations } from '../../support/schemas.ts';
import { scratch } from '../../support/scratch.ts';
import { DEMO, verdictsIn } from './reviews.ts';

const NO_SOURCES = { lines: () => undefined, isRedacted: true, rulePage: () => undefined };
const LIMIT = '{ signal: AbortSignal.timeout(900) }';
const RATES = `app.get('/rates', async (req, res) => res.sendStatus((await fetch('https://rates.example.com', ${LIMIT})).status));`;

const service = (code: string, files: Record<string, string> = {}) =>
  scratch({
    '.git/': '',
    'design-review.yml': 'version: 1\nby: Ada\n',
    'package.json': JSON.stringify({
      name: 'shop',
      scripts: { start: 'node main.js' },
      dependencies: { express: '5', knex: '3', pg: '8', axios: '1' },
    }),
    'main.js': `const app = require('express')();\n${code}\n${RATES}\napp.listen(3000);\n`,
    ...files,
  });
const json = async (root: string, ...flags: string[]) => JSON.parse((await fallacies(root, 'review', '--json', ...flags)).stdout) as Review;
const page = async (code: string, files?: Record<string, string>) => (await fallacies(service(code, files), 'review')).stdout;
const standing = async (root: string, number: number) => (await json(root)).guidelines[number - 1].standing;

it.each([[[]], [['--no-answers']]])('every format gives the demo the same ten verdicts, with the flags %j', async (flags) => {
  const review = await json(DEMO, ...flags);
  expect(violations('review', review)).toEqual([]);
  const pages = [false, true].flatMap((evidence) => [toMarkdown(review, { evidence }), toSummary(review, { colours: false, evidence })]);
  const html = await toHtml(review, NO_SOURCES, { evidence: true });
  for (const text of [...pages, html, toChecklist(review), toSummary(review, { colours: false, brief: true })])
    expect(verdictsIn(text, review)).toEqual(review.guidelines.map((one) => one.standing.label));
  const failingItems = [...toChecklist(review).matchAll(/^\| (\d+)\.\d+ [^|]+\| ❌/gm)].map(([, number]) => Number(number));
  expect(failingItems.length).toBeGreaterThan(5);
  for (const number of failingItems) expect(review.guidelines[number - 1].standing.verdict).toBe('fails');
});

describe('a verdict', () => {
  it('is "not seen" for a missing practice, while the JSON keeps the worst of the items', async () => {
    const review = await json(service(''));
    expect(review.guidelines[8]).toMatchObject({
      verdict: 'fail',
      standing: { verdict: 'not seen', reason: expect.stringContaining('a shutdown handler') as string },
    });
    expect(toChecklist(review)).not.toMatch(/❌|partial/);
    expect(toMarkdown(review)).not.toMatch(/❌|Progress/);
  });

  it('is "not seen" for a practice that went missing since an earlier review', async () => {
    const root = service('');
    const earlier = await json(service("app.get('/health', (req, res) => res.end());"));
    writeFileSync(`${root}/earlier.json`, JSON.stringify({ ...earlier, repository: (await json(root)).repository }));
    const { stdout } = await fallacies(root, 'review', '--since', 'earlier.json');
    expect(stdout).toMatch(/^\| 9\.2 \| holds \| ⚠ not seen \|/m);
  });

  it('names the store whose calls were not found, where that leaves it undecided', async () => {
    const root = service("app.locals.stores[process.env.ROLE] = require('knex')({ client: 'pg', connection: process.env.DATABASE_URL });");
    expect(await standing(root, 3)).toMatchObject({ verdict: 'not decided', reason: 'Not followed: PostgreSQL' });
    expect((await standing(service(''), 3)).reason).not.toContain('followed');
  });

  it('does not call a store unfollowed whose calls were found through another client', async () => {
    const root = service(`const { Pool } = require('pg'), pool = new Pool({ query_timeout: 900, connectionTimeoutMillis: 900 });
      app.get('/a', () => pool.query('SELECT 1'));`);
    const review = await json(root);
    const store = review.serviceDependencies.find(({ peer }) => peer === 'PostgreSQL');
    const blindSpots = [{ ...store.at[0], kind: 'untraced client', reason: '', blocks: review.guidelines[2].items.map(({ id }) => id) }];
    const reason = (...serviceDependencies: (typeof store)[]) =>
      withStandings({ ...review, blindSpots, serviceDependencies }).guidelines[2].standing.reason;
    const importer = { ...store, service: 'gateway', calls: 0 };
    expect(reason(importer)).toBe('Not followed: PostgreSQL');
    expect(reason(importer, store)).not.toContain('followed');
  });

  it('has the place of a scattered policy in its section', async () => {
    const text = await page("app.get('/a', () => require('axios').get('https://a.example.com', { timeout: 900 }));");
    expect(text).toContain('Not seen: one policy for timeouts and retries');
    expect(text).toMatch(/### 8\. .+\n\nNo single policy for timeouts and retries was seen\. .+2 HTTP clients.+main\.js:2/);
    expect(await page('')).not.toContain('policy for timeouts');
  });

  it('fails for a confirmed risk, and not for a draft', async () => {
    const root = service('');
    await answerBatch(root, [{ id: 'skew', risk: 'Ties **reorder** bids', severity: 'high', item: '4.6', reason: 'Seen.' }], '--proposed');
    expect(await standing(root, 4)).toMatchObject({ verdict: 'to judge', reason: '1 draft risk' });
    await fallacies(root, 'answer', 'skew', '--confirm');
    expect(await standing(root, 4)).toMatchObject({
      verdict: 'fails',
      reason: 'Ties reorder bids (high)',
      faults: [{ kind: 'risk', id: 'skew' }],
    });
  });

  it('holds once each item has evidence, and not for a rating', async () => {
    const root = service('');
    await answerBatch(root, [{ id: 'G4', rating: 'met', why: 'Agreed' }]);
    const items = (await json(root)).guidelines[3].items;
    expect((await standing(root, 4)).verdict).toBe('not decided');
    await answerBatch(
      root,
      items.filter(({ verdict }) => verdict !== 'n/a').map(({ id }) => ({ id, answer: 'yes', why: 'We read it' })),
    );
    expect((await standing(root, 4)).verdict).toBe('holds');
  });
});

it('a dismissal prints the comment that silences check, and that comment alone also clears the review', async () => {
  const call = "app.get('/a', async (req, res) => res.sendStatus((await fetch('https://a.example.com')).status));";
  const { stdout } = await fallacies(service(call), 'answer', 'no-timeout', '--dismiss', 'A sidecar\nends it');
  const [, comment] = /above main\.js:2: (.+)/.exec(stdout);
  const root = service(`${comment}\n${call}`);
  expect((await fallacies(root, 'check', '--strict-suppressions')).code).toBe(0);
  expect((await json(root)).openWork).toEqual([]);
  expect((await fallacies(root, 'review')).stdout).toContain('ignored: A sidecar ends it');
});

describe('what was not followed', () => {
  it.each(['md', 'html', 'summary', 'brief', 'checklist'])('opens %s with the files that were not checked in full', async (format) => {
    const { stdout } = await fallacies(service("require('./broken.js');", { 'broken.js': 'function (' }), 'review', '--format', format);
    expect(stdout.split(/Fails|Has gaps|For the team/)[0]).toMatch(/Incomplete[^]+1 file was not checked in full[^]+broken\.js/);
  });

  it.each([
    [
      'exports.plugin = (options) => setInterval(async () => { await options.payouts.run(); }, 1000);',
      /main\.js:2\].+Its work was not followed/,
    ],
    [
      `module.exports = () => fetch('https://bank.example.com', { method: 'POST', ...${LIMIT} }); setInterval(async () => { await module.exports(); }, 1000);`,
      /main\.js:2\].+scheduled task(?!.+not followed)/,
    ],
  ])('lists the timer of %s', async (code, row) => {
    expect(await page(code)).toMatch(row);
  });

  it.each([
    'let seconds = 0; setInterval(() => { seconds += 1; }, 1000);',
    `let rates; setInterval(async () => { rates = await (await fetch('https://rates.example.com', ${LIMIT})).json(); }, 1000);`,
  ])('leaves out the timer of %s', async (code) => {
    expect((await json(service(code))).workers).toEqual([]);
  });

  it('gives a store package a row and the banner, with a step', async () => {
    const text = await page(
      "const pg = require('@kelp/pg-component').open({});\napp.post('/a', async () => { await pg.query('DELETE FROM stamps'); });",
    );
    expect(text).toMatch(/Not followed:.+pg-component.+run `fallacies explain @kelp\/pg-component`/);
    expect(text).toMatch(/^\| \S*kelp\/pg-component \| \? \| \? \|/m);
  });

  it('gives a generated client a row, and none to generated code that sends nothing', async () => {
    const header = '// This file was automatically generated. Do not edit.\n';
    const root = service(
      "const { Depot } = require('./depot.js'), { sizes } = require('./sizes.js');\napp.get('/a', () => new Depot({ timeout: 900 }).shelf(sizes[0]));",
      {
        'depot.js': `${header}exports.Depot = class { constructor(config) { this.http = require('axios').create(config); } shelf(id) { return this.http.get('/' + id); } };`,
        'sizes.js': `${header}exports.sizes = [1];`,
      },
    );
    expect((await json(root)).pageDependencies.map(({ name }) => name)).toEqual(['rates.example.com', 'depot.js']);
  });

  it('gives no row to browser code that sends requests, even behind a generated file', async () => {
    const root = service("require('./menu.jsx');\nrequire('./screens.js');", {
      'menu.jsx': "'use client';\nexport const Menu = () => <a onClick={() => fetch('/signout', { method: 'POST' })}>Sign out</a>;",
      'screens.js': "// This file was automatically generated. Do not edit.\nexport { Menu } from './menu.jsx';",
    });
    const review = await json(root);
    expect(review.pageDependencies.map(({ name }) => name)).toEqual(['rates.example.com']);
    expect(toMarkdown(review)).not.toMatch(/Not followed|menu\.jsx|screens\.js/);
  });

  it.each([
    ["const Eth = require('web3-eth'); app.locals.eth = new Eth(process.env.NODE_URL);", ['Ethereum node']],
    ["const { create } = require('@wppconnect-team/wppconnect'); app.get('/a', () => create({ session: 'a' }));", ['WhatsApp Web']],
    ["const { TapClient } = require('@lightningpolar/tapd-api'); app.locals.tap = TapClient.create({});", ['Taproot Assets daemon']],
    ["const { defaultLogger } = require('@wppconnect-team/wppconnect'); defaultLogger.info('up');", []],
    ["app.locals.db = require('level')('./data');", []],
  ])('names the peers of %s', async (code, peers) => {
    expect((await json(service(code))).pageDependencies.map(({ name }) => name)).toEqual(['rates.example.com', ...peers]);
  });

  it('hides the columns that are unknown in every row', async () => {
    const review = await json(service(''));
    const pageDependencies = review.pageDependencies.map((row) => ({ ...row, unknownCells: ['retries', 'awaitedBy'] as const }));
    expect(toMarkdown({ ...review, pageDependencies })).toContain('| Dependency | Timeout | For example |');
    expect((await toHtml({ ...review, pageDependencies }, NO_SOURCES)).match(/(?<=columnheader">)[^<]+/g)).toEqual([
      'Depends on',
      'Timeout',
    ]);
  });

  it('draws an unknown address by the name of its row', async () => {
    const text = await page("app.get('/q', (req) => require('./courier.js').quote(req.app.locals.url));", {
      'courier.js': "exports.quote = (base) => fetch(base + '/quote');",
    });
    expect(text).toMatch(/```mermaid[^`]+Host called by courier/);
    expect(text).not.toContain('(unresolved)');
  });
});

describe('statements', () => {
  it.each([
    ['settings.pause', 'settings.pause', ['fixed', 'unknown']],
    ['settings.pause', 'settings.longest', ['exponential', 'yes']],
  ])('of a retry between %s and %s', async (least, most, cells) => {
    const root = service(`const settings = require('rc')('shop');
      app.get('/a', () => require('async-retry')(() => fetch('https://a.example.com', ${LIMIT}), { retries: 3, minTimeout: ${least}, maxTimeout: ${most} }));`);
    expect((await json(root)).pageTables[0].rows[0].cells.slice(1, 3)).toEqual(cells);
    expect((await checkJson(root)).findings.some(({ rule }) => rule === 'require-backoff')).toBe(cells[0] === 'fixed');
  });

  it('list a retry once, and no caller that only passes data or builds the callback', async () => {
    const root =
      service(`async function again(work) { for (let turn = 1; ; turn++) { try { return await work(turn); } catch (error) { if (turn >= 3) throw error; } } }
      const withBase = (ask) => () => ask('https://a.example.com');
      function load(id) { const attempt = withBase((base) => fetch(base, ${LIMIT}));
        return again(attempt); }
      const find = (id) => again(() => fetch('https://b.example.com/' + id.toString(), ${LIMIT}));
      app.get('/a', (req) => load(req.query.id) && find(req.query.id));`);
    expect((await json(root)).pageTables[0].rows.flatMap(({ places }) => places.map(({ line }) => line)).sort()).toEqual([2, 5, 6]);
  });

  it("find no weak quorum in a compose file's one broker", async () => {
    const compose =
      'services:\n  shop:\n    build: .\n  broker:\n    image: bitnami/kafka:3.6\n    environment:\n      KAFKA_CFG_PROCESS_ROLES: broker,controller\n      KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@127.0.0.1:9093\n';
    const { guidelines, openWork } = await json(
      service('', { 'docker-compose.yml': compose, Dockerfile: 'FROM node:22\nCMD ["node", "main.js"]' }),
    );
    expect([openWork, guidelines[6].items.at(-1).evidence]).toMatchObject([[], [{ verdict: 'unknown', path: 'docker-compose.yml' }]]);
  });

  it.each([
    ["function healthcheck(app) { app.get('/', (req, res) => res.end()); }\nhealthcheck(app);", 'a health check', false],
    ["function home(app) { app.get('/', (req, res) => res.end()); }\nhome(app);", 'a health check', true],
    ["async function main() {}\nrequire('@kelp/components').Lifecycle.run({ main });", 'a shutdown handler', false],
    ["async function tidy() {}\nrequire('@kelp/components').Lifecycle.run({ tidy });", 'a shutdown handler', true],
  ])('beside %j say that %s was not seen: %s', async (code, safeguard, isSaid) => {
    expect((await standing(service(code), 9)).notSeen.includes(safeguard)).toBe(isSaid);
  });

  it.each([
    ['await knex.transaction(async (trx) => {', 'trx', '});', 'inside a database transaction'],
    ['', 'knex', '', 'no common transaction'],
  ])('tell of a write and a call after %j once', async (start, db, end, told) => {
    const text = await page(`const axios = require('axios');
      const knex = require('knex')({ client: 'pg', connection: process.env.DATABASE_URL });
      app.patch('/gardens/:id', async (req, res) => {
        ${start}
        await ${db}('gardens').where({ id: req.params.id }).update({ title: req.body.title });
        await axios.post('https://atlas.example.com/pins', { garden: req.params.id }, { timeout: 3000 });
        ${end}
        res.sendStatus(204);
      });`);
    expect([...new Set(text.match(/inside a database transaction|no common transaction/g))]).toEqual([told]);
  });
});

import { describe, expect, it } from 'vitest';
import { inventoryOf, listed, serviceWith } from '../../support/inventory.ts';
import { fallacies } from '../../support/real-cli.ts';

const route = (body: string, top = '') => `import express from 'express'; import { PrismaClient } from '@prisma/client'; ${top}
const db = new PrismaClient(); const app = express(); app.listen(80);
app.post('/a', async (req, res) => { const data = req.body; ${body} });`;
const page = async (files: Parameters<typeof serviceWith>[0]) =>
  (await fallacies(serviceWith(files), 'review', '--format', 'markdown', '--no-cache')).stdout;
const ORDER = 'db.order.create({ data })';
const ITEM = 'db.item.create({ data })';
const BOTH = `await ${ORDER}; await ${ITEM};`;
const SEND = "await fetch('https://lockers.example.com/a', { method: 'POST' });";

describe('separate writes', () => {
  const factory = `function make() { const one = (data) => ${ORDER}; const all = (rows) => Promise.all(rows.map(one)); return { all }; }`;
  const knex = "import Knex from 'knex'; const knex = Knex({ client: 'pg', connection: process.env.DB });";
  const built = "const all = [knex('orders').insert(data), knex('items').insert(data)];";
  const typeorm = "import { DataSource } from 'typeorm'; class Order {} class Item {} const source = new DataSource({ type: 'postgres' });";
  const builders = (given: string) => `const runner = source.createQueryRunner(); await runner.startTransaction();
    await source.getRepository(Order).createQueryBuilder('o', runner).insert().values(data).execute();
    await source.getRepository(Item).createQueryBuilder(${given}).insert().values(data).execute(); await runner.commitTransaction();`;
  it.each([
    ['a helper that a factory only returns', 0, `make(); await ${ITEM};`, factory],
    ['a helper that is called', 1, `const made = make(); await made.all(data); await ${ITEM};`, factory],
    ['statements for a batch', 0, 'await db.$transaction(build(data));', `function build(data) { return [${ORDER}, ${ITEM}]; }`],
    ['builders that join a transaction', 0, `${built} await knex.transaction((t) => Promise.all(all.map((q) => q.transacting(t))));`, knex],
    ['builders that are sent as they are', 1, `${built} await Promise.all(all);`, knex],
    ['pushed statements', 1, `const all = []; all.push(${ORDER}); all.push(${ITEM}); await Promise.all(all);`, ''],
    ['builders on one runner', 0, builders("'i', runner"), typeorm],
    ['a builder without the runner', 1, builders("'i'"), typeorm],
    [
      'a cloud index',
      0,
      `await new Location({}).createPlaceIndex({}); await ${ITEM};`,
      "import { Location } from '@aws-sdk/client-location';",
    ],
  ])('%s: %i', async (_, count, body, top) => {
    expect(await listed('separate-writes', route(body, top))).toHaveLength(count);
  });

  it.each([
    ['seedShop', 1],
    ['seedPhraseImport', 0],
  ])('ranks %s at %i', async (name, index) => {
    const rows = await listed(
      'separate-writes',
      route(`await ${name}(data);`, `async function ${name}(data) { ${BOTH} }`) + `app.put('/b', async (data) => { ${BOTH} });`,
    );
    expect(rows[index]).toContain(name);
  });
});

describe('other rows', () => {
  it.each([
    ['LOCAL', 0],
    ['!LOCAL', 2],
  ])('under if (%s): %i', async (test, count) => {
    const rows = await inventoryOf({
      'src/stage.ts': "export const LOCAL = (process.env.NODE_ENV ?? 'development') === 'development';",
      'src/app.ts': route(
        `if (${test}) { writeFileSync(data.name, ''); await save(data); }`,
        `import { writeFileSync } from 'node:fs'; import { LOCAL } from './stage'; async function save(data) { ${BOTH} }`,
      ),
    });
    expect(rows).toHaveLength(count);
  });

  it.each([
    ['new RateLimiterRedis({})', 0],
    ['undefined', 1],
  ])('a limiter in memory, or else %s: %i', async (other, count) => {
    const top = `import { RateLimiterMemory, RateLimiterRedis } from 'rate-limiter-flexible';
      const limiter = process.env.REDIS ? ${other} : new RateLimiterMemory({});`;
    expect(await listed('process-state', route('', top))).toHaveLength(count);
  });

  it.each([
    ['getReader', 0],
    ['sendPayout', 1],
  ])('a write after %s fails: %i', async (name, count) => {
    const body = `try { await ${name}(); } catch { await db.payout.update({ where: { id: data.id }, data: { status: 'FAILED' } }); }`;
    expect(await listed('write-on-failure', route(body, `async function ${name}() { ${SEND} }`))).toHaveLength(count);
  });

  const update = "await db.pin.update({ where: { id: row.id }, data: { status: 'used' } });";
  const remove = 'await db.pin.delete({ where: { id: row.id } });';
  it.each([
    ['a nested check', 1, `if (row) { if (row.status === 'used') return; } ${update}`],
    ['a nested test that stops nothing', 0, `if (row) { if (row.status === 'used') console.log(row); } ${update}`],
    ['a use before the deletion', 1, `if (!row) return; ${SEND} ${remove}`],
    ['a use after the deletion', 0, `if (!row) return; ${remove} ${SEND}`],
  ])('%s: %i', async (_, count, body) => {
    expect(
      await listed('check-then-write', route(`const row = await db.pin.findFirst({ where: { branch: data.branch } }); ${body}`)),
    ).toHaveLength(count);
  });

  it.each([
    ["failures.labels('a').inc(); return [];", 1],
    ['failures.inc();', 0],
    ['done(); return [];', 0],
  ])('catch { %s }: %i', async (handler, count) => {
    const rows = await listed('failure-continues', {
      'src/counters.ts': "import { Counter } from 'prom-client'; export const failures = new Counter({});",
      'src/app.ts': route(
        'res.json(await load(data.done));',
        `import { failures } from './counters'; async function load(done) { try { return await db.order.findMany(); } catch { ${handler} } }`,
      ),
    });
    expect(rows).toHaveLength(count);
  });
});

describe('the page', () => {
  it.each([
    ['courier/webhook', true],
    ['webhooks', false],
    ['webhooks/[id]', false],
  ])('takes the route file %s for a webhook: %s', async (path, isListed) => {
    const text = await page({
      [`app/api/${path}/route.ts`]: `import { NextResponse } from 'next/server'; import pg from 'pg'; const pool = new pg.Pool();
        export async function GET() { return NextResponse.json([]); }
        export async function POST(request) { await pool.query('UPDATE parcels SET state = $1', [await request.json()]); }`,
    });
    expect(text.includes('(webhook)')).toBe(isListed);
  });

  it('names the list that a utility takes last', async () => {
    const body = `const items = await db.item.findMany(); await Promise.all(_.map(async () => { ${SEND} }, items));`;
    const { stdout } = await fallacies(
      serviceWith(route(body, "import _ from 'lodash/fp.js';")),
      'review',
      '--format',
      'json',
      '--no-cache',
    );
    expect(stdout).toMatch(/element of `?items/);
  });

  it('asks for no signal handler in a Lambda image', async () => {
    const text = await page({
      Dockerfile: 'FROM public.ecr.aws/lambda/nodejs:22\nCMD ["dist/index.handler"]',
      'src/index.ts': `import type { SQSEvent } from 'aws-lambda'; export const handler = async (event: SQSEvent) => { ${SEND} };`,
    });
    expect(text).toContain('index.ts');
    expect(text).not.toContain('SIGTERM');
  });

  it.each([
    ['fake-rates', false],
    ['rates', true],
  ])('takes %s for a service: %s', async (name, isService) => {
    const root = serviceWith({
      'src/app.ts': route(''),
      [`${name}/package.json`]: JSON.stringify({ name, scripts: { start: 'node index.js' } }),
      [`${name}/index.js`]: route(''),
    });
    const { services } = JSON.parse((await fallacies(root, 'review', '--format', 'json', '--no-cache')).stdout) as {
      services: { name: string }[];
    };
    expect(services.some((service) => service.name === name)).toBe(isService);
  });

  it('names a workload that matches no service, until the settings assign it', async () => {
    const files = {
      'src/app.ts': route(''),
      'k8s/main.yaml':
        'apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: town }\nspec: { template: { spec: { containers: [{ image: hub/town }] } } }',
    };
    expect(await page(files)).toContain('town matches no service');
    const root = serviceWith({
      ...files,
      'fallacies.config.json': JSON.stringify({ services: [{ name: 'shop', entries: ['src/app.ts'], workloads: ['town'] }] }),
    });
    const { stdout: assigned } = await fallacies(root, 'review', '--format', 'json', '--no-cache');
    expect(assigned).toContain('k8s/main.yaml');
    expect(assigned).not.toContain('matches no service');
  });
});

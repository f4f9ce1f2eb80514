import { expect, it } from 'vitest';
import type { Review } from '../../../../checklist/index.ts';
import { checkJson, fallacies } from '../../../support/real-cli.ts';
import { violations } from '../../../support/schemas.ts';
import { scratch } from '../../../support/scratch.ts';

const SERVICE = {
  '.git/': '',
  'package.json': JSON.stringify({ name: 'stock', scripts: { start: 'node main.js' }, dependencies: { axios: '1', express: '5' } }),
  'main.js': `import axios from 'axios';
import express from 'express';
const stock = axios.create({ baseURL: process.env.STOCK_URL });
async function load(url) {
  return fetch(url, { timeout: 5000 });
}
express().get('/', async (req, res) => res.json([await stock.get('/'), await load(process.env.PRICE_URL)])).listen(80);
`,
};

it('gives each finding the parts that its message is made of, also from the cache', async () => {
  const [root, cache] = [scratch(SERVICE), scratch()];
  const report = await checkJson(root, '--cache-location', cache);
  const merged = report.findings.flatMap(({ related }) => related).filter(({ message }) => message.startsWith('require-timeout: '));
  expect([report.findings.length, merged.length]).toEqual([2, 1]);
  for (const { what, why, fix, message } of [...report.findings, ...merged]) expect([what, why, fix].join(' ')).toBe(message);
  expect(violations('findings', report)).toEqual([]);
  expect((await checkJson(root, '--cache-location', cache)).findings).toEqual(report.findings);
});

it("gives a review's evidence the fault and the fix of its finding, or the fault of its check", async () => {
  const review = JSON.parse((await fallacies(scratch(SERVICE), 'review', '--json')).stdout) as Review;
  const evidence = review.guidelines.flatMap(({ items }) => items).flatMap((item) => item.evidence);
  const finding = review.findings.find(({ rule }) => rule === 'require-timeout');
  expect(finding?.what).toContain('no timeout');
  expect(evidence.find(({ fingerprint }) => fingerprint === finding?.fingerprint)).toMatchObject({
    what: finding?.what,
    fix: finding?.fix,
  });
  expect(evidence.find(({ risk }) => risk === 'no-drain')).toMatchObject({ what: 'No SIGTERM handler was seen in stock.' });
  expect(evidence.filter(({ verdict, what }) => verdict !== 'breaks' && what !== undefined)).toEqual([]);
  expect(violations('review', review)).toEqual([]);
});

it.each([
  [
    'knex',
    "knex({ client: 'pg', connection: { host: process.env.HOST } })",
    "transaction((trx) => trx('orders').insert(req.body))",
    'PgBouncer',
  ],
  ['bullmq', "new Queue('labels', { connection: { host: process.env.HOST } })", "add('print', req.body)", 'start-up'],
])("gives a problem with %s the finding's fix and cautions, on the page and in the list", async (library, client, call, caution) => {
  const root = scratch({
    '.git/': '',
    'package.json': JSON.stringify({ dependencies: { express: '5', knex: '3', pg: '8', bullmq: '5' } }),
    'main.js': `import express from 'express';
import ${library === 'knex' ? 'knex' : '{ Queue }'} from '${library}';
const client = ${client};
express().post('/', async (req, res) => res.json(await client.${call})).listen(80);`,
  });
  const { fix, notes = [] } = (await checkJson(root)).findings[0] ?? expect.unreachable();
  const advice = [fix, ...notes].join(' ');
  expect(advice).toContain(caution);
  expect((await fallacies(root, 'review')).stdout).toContain(advice);
  expect((await fallacies(root, 'answer', '--list')).stdout).toContain(`fix: ${advice}`);
});

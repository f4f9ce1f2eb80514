import { expect, it } from 'vitest';
import { analyse, buildReview } from '../../../src/api/index.ts';
import { provenanceOf } from '../../../src/engine/provenance.ts';
import { serviceWith } from '../../support/inventory.ts';

const route = (at: number) => `app.post('/orders/${at}', async (req, res) => {
  const order = await db('orders').where({ id: req.body.id }).first();
  if (order.status !== 'open') return;
  await db('orders').where({ id: req.body.id }).update({ status: 'closed' });
  await ship(req.body.id);
  res.end();
});`;

async function stepsFor(size: number): Promise<number> {
  const root = serviceWith(`import express from 'express'; import knex from 'knex';
const db = knex({ client: 'pg', connection: process.env.URL }); const app = express(); app.listen(80);
async function ship(id) { await db('shipments').insert({ id }); }
${Array.from({ length: size }, (_, at) => route(at)).join('\n')}`);
  const analysis = await analyse({ root, contexts: ['server'], rules: ['require-timeout'] });
  expect(buildReview(analysis).inventory).toHaveLength(2 * size);
  return provenanceOf(analysis)?.world.steps.byKind.get('inventory') ?? NaN;
}

it('lists ten times the functions in at most twelve times the steps', async () => {
  expect((await stepsFor(100)) / (await stepsFor(10))).toBeLessThanOrEqual(12);
});

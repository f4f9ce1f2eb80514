import { describe, expect, it } from 'vitest';
import { drivers } from '../../../../lab/misses/drivers.ts';
import { analyse } from '../../../../src/engine/analyse.ts';
import { findings, STRIPE, PG } from '../../../support/rules/versioned-findings.ts';
import { scratch } from '../../../support/scratch.ts';

const SELECT = "'SELECT status, total FROM orders WHERE id = $1'";
const UPDATE = `"UPDATE orders SET status = 'refunded' WHERE id = $1 AND status = 'paid' RETURNING id"`;
const named = (sql: string): string => sql.replace('$1', ':id');

/** A driver, its read, its claim or the name of a trial, the tests that stop the loser, and those that do not. */
const CLAIMS: readonly (readonly [string, string, string, readonly string[], readonly string[]])[] = [
  [
    'pg',
    `(await db.query(${SELECT}, [id])).rows[0]`,
    `db.query(${UPDATE}, [id])`,
    ['r.rowCount < 1', '!r.rows.at(0)', '(r.affectedRows ?? r.rowCount) === 0'],
    ['r.length === 0', 'r.rows[0] === null', 'r < 1'],
  ],
  ['pg-promise', `await db.one(${SELECT}, [id])`, `db.result(${UPDATE}, [id], (x) => x.rowCount)`, ['r === 0'], ['r.rowCount === 0']],
  ['typeorm', `(await db.query(${SELECT}, [id]))[0]`, `db.query(${UPDATE}, [id])`, ['r[1] === 0', '!r[0].length'], ['!r.length', '!r[0]']],
  [
    'kysely',
    "await db.selectFrom('orders').selectAll().where('id', '=', id).executeTakeFirst()",
    'updateTable.executeTakeFirst',
    ['r.numUpdatedRows === 0n', 'r.numUpdatedRows == 0', 'r.numUpdatedRows < 1n', 'r.numUpdatedRows === BigInt(0)'],
    ['!r', 'r.numUpdatedRows === 0'],
  ],
  ['sequelize', 'await Order.findByPk(id)', 'update', ['r == 0', 'r[0] === 0', 'Number(r) === 0'], ['r === 0', '!r.length']],
  [
    'sequelize',
    `(await db.query(${SELECT}, { bind: [id], type: QueryTypes.SELECT }))[0]`,
    `db.query(${UPDATE}, { bind: [id] })`,
    ['!r[1].rowCount'],
    ['!r.length'],
  ],
  [
    'sequelize',
    `(await db.query(${named(SELECT)}, { replacements: { id }, type: QueryTypes.SELECT }))[0]`,
    `db.query(${named(UPDATE)}, { replacements: { id } })`,
    ['!r[0].length'],
    ['!r[0]'],
  ],
  ['mongoose', 'await orders.findById(id)', 'updateOne', ['r.modifiedCount === 0'], ['r.nModified === 0']],
  ['mongodb-5', 'await orders.findOne({ _id: id })', 'findOneAndUpdate', ['!r.value'], ['!r']],
];

async function check(name: string, rule: string, body: string): ReturnType<typeof analyse> {
  const root = scratch({
    'package.json': JSON.stringify({ dependencies: drivers[name]?.packages }),
    'src/refund.js': `${drivers[name]?.setup ?? ''}\nexport async function refund(id) { ${body} }`,
  });
  return analyse({ root, rules: [rule], contexts: ['server'] });
}

describe.each(CLAIMS)('a claim through %s', (name, read, claim, right, wrong) => {
  it.each([...right, ...wrong])('tested by %s', async (test) => {
    const body = `const order = ${read};
      if (order.status !== 'paid') return;
      const r = await ${drivers[name]?.trials[claim] ?? claim};
      if (${test}) return;
      await fetch('https://pay.example/refunds', { method: 'POST', body: JSON.stringify({ order: id, amount: order.total }) });`;
    expect((await check(name, 'no-check-then-act', body)).findings).toHaveLength(wrong.includes(test) ? 1 : 0);
  });
});

describe('a version check whose result is a pair', () => {
  it.each([
    ['r[1] === 0', 0],
    ['!r[0][0]', 0],
    ['r[0].length === 0', 0],
    ['r.length === 0', 1],
    ['!r[0]', 1],
    ['r.affected === 0', 1],
  ])('tested by %s', async (test, undecided) => {
    const body = `const [order] = await db.query('SELECT total, version FROM orders WHERE id = $1', [id]);
      const r = await db.query('UPDATE orders SET total = $2, version = version + 1 WHERE id = $1 AND version = $3 RETURNING id', [id, order.total + 1, order.version]);
      if (${test}) return 'conflict';`;
    expect((await check('typeorm', 'no-lost-update', body)).judgements.filter(({ verdict }) => verdict === 'holds')).toHaveLength(
      1 - undecided,
    );
  });
});

describe('the result of a miss', () => {
  it.each([
    ["update({ status: 'paid' })", 1],
    ["update({ status: 'paid', count: 1 })", 1],
    ["update({ status: 'paid' }, { count: 'exact' })", 0],
    ["delete({ count: 'exact' })", 0],
  ])('has a count in Supabase only on request: %s', async (write, count) => {
    const code = `${STRIPE} import { createClient } from '@supabase/supabase-js'; const db = createClient(process.env.URL, process.env.KEY);
      export async function pay(id) {
        const { data: payout } = await db.from('payouts').select().eq('id', id).single().throwOnError();
        if (payout.status !== 'due') return;
        const { count, error } = await db.from('payouts').${write}.eq('id', id).eq('status', 'due');
        if (error || count === 0) return;
        await stripe.transfers.create({ amount: payout.amount });
      }`;
    expect(await findings('no-check-then-act', {}, code)).toHaveLength(count);
  });

  it.each([
    ['4.7.1', '=== false', true],
    ['4.7.1', '=== 0', false],
    ['4.7.1', '== 0', true],
    ['6.4.0', '=== 0', true],
    ['6.4.0', '=== false', false],
    ['6.4.0', '== false', true],
  ])('of setNX in node-redis %s is %s: %s', async (redis, test, isGuard) => {
    const code = `${STRIPE} ${PG} import express from 'express'; import { createClient } from 'redis';
      const pool = new Pool(), redis = createClient();
      express().post('/webhook', async (request, response) => {
        const event = stripe.webhooks.constructEvent(request.body, request.headers['stripe-signature'], process.env.SECRET);
        if ((await redis.setNX(\`seen:\${event.id}\`, '1')) ${test}) return response.end();
        await pool.query('UPDATE wallets SET balance = balance + 5 WHERE id = $1', [event.data.object.customer]);
        response.end();
      });`;
    const root = scratch({ 'package.json': JSON.stringify({ dependencies: { redis } }), 'src/app.ts': code });
    const { hotspots = [], findings: found } = await analyse({
      root,
      rules: ['require-idempotency-key'],
      contexts: ['server'],
      hotspots: true,
    });
    // A working claim commits before the credit, which leaves a hotspot.
    expect([found.length, hotspots.length]).toEqual(isGuard ? [0, 1] : [1, 0]);
  });
});

import { describe, expect, it } from 'vitest';
import { drivers } from '../../../../lab/misses/drivers.ts';
import { analyse } from '../../../../src/engine/analyse.ts';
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

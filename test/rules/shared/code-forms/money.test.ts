import { describe, expect, it } from 'vitest';
import { analyse } from '../../../../src/engine/analyse.ts';
import { scratch } from '../../../support/scratch.ts';

const PRELUDE = `import axios from 'axios'; import knex from 'knex';
  const db = knex({ client: 'pg', connection: process.env.DB }), api = axios.create({ baseURL: process.env.BANK });
  class Money {
    constructor(readonly cents: number) {}
    plus(other: Money): Money { return money(this.cents + other.cents); }
    toString() { return String(this.cents); }
  }
  function money(cents: number): Money { return new Money(cents); }
  class Report { add(line) { console.log(line); return this; } toString() { return '0'; } }`;

async function findings(rule: string, body: string) {
  const root = scratch({ 'src/index.ts': `${PRELUDE} export async function handle(id, body) { ${body} }` });
  return (await analyse({ root, contexts: ['server'], rules: [rule] })).findings;
}

const READ = "const row = await db('accounts').where({ id }).first();";
const UPDATE = "await db('accounts').where({ id }).update";

describe.each([
  ['no-check-then-act', `${READ} if (row.status !== 'open') return; await api.post('URL', { sum: 5 }); ${UPDATE}({ status: 'done' });`],
  [
    'require-idempotency-key',
    "for (let n = 0; n < 3; n++) { try { return await api.post('URL', body); } catch (e) { if (n === 2) throw e; } }",
  ],
])('%s', (rule, body) => {
  it.each(['/refunds', 'refunds', '/pay', '/deposits/', '/cash-out', '/payments/create', '/refunds?next=/home'])(
    'takes %s for a payment',
    async (url) => {
      expect(await findings(rule, body.replace('URL', url))).toMatchObject([{ stakes: 'money' }]);
    },
  );

  it.each(['/payments/search', '/payload', '/search?in=/payments', 'https://payments'])('takes %s for no payment', async (url) => {
    expect(await findings(rule, body.replace('URL', url))).toEqual([]);
  });
});

it.each([
  ['new Money(row.balance).plus(money(5)).toString()', 1],
  ['money(5).plus(money(row.balance)).cents', 1],
  ['money(body.sum).plus(money(5)).toString()', 0],
  ['new Report().add(row.balance).toString()', 0],
])('finds in a write of %s %i lost updates', async (value, count) => {
  expect(await findings('no-lost-update', `${READ} ${UPDATE}({ balance: ${value} });`)).toHaveLength(count);
});

import { describe, expect, it } from 'vitest';
import { analyse } from '../../../../src/engine/analyse.ts';
import { findings, STRIPE, PG } from '../../../support/rules/versioned-findings.ts';
import { scratch } from '../../../support/scratch.ts';

describe('versions and forks inherit', () => {
  it.each(['12.18.0', '16.12.0', '18.0.0'])('that Stripe %s rejects a second full refund', async (stripe) => {
    const cancel = (amount: string): string => `${STRIPE} ${PG} const pool = new Pool();
      export async function cancel(id) {
        const { rows } = await pool.query('SELECT status, intent FROM orders WHERE id = $1', [id]);
        if (rows[0].status !== 'paid') return;
        await stripe.refunds.create({ payment_intent: rows[0].intent, ${amount} });
        await pool.query("UPDATE orders SET status = 'refunded' WHERE id = $1", [id]);
      }`;
    expect(await findings('no-check-then-act', { stripe }, cancel(''))).toEqual([]);
    expect(await findings('no-check-then-act', { stripe }, cancel('amount: 5'))).toHaveLength(1);
  });

  const mongoose = `import mongoose from 'mongoose'; const Purse = mongoose.model('Purse', new mongoose.Schema({}));`;
  const typegoose = `import { getModelForClass } from '@typegoose/typegoose'; const Purse = getModelForClass(class {});`;
  it.each([
    ['6.8.4', mongoose],
    ['8.9.0', mongoose],
    ['8.9.0', typegoose],
  ])('what save() does in Mongoose %s: %s', async (version, model) => {
    const lost = (change: string) =>
      findings(
        'no-lost-update',
        { mongoose: version },
        `${model} export async function edit(id, by) { const purse = await Purse.findById(id); ${change}; await purse.save(); }`,
      );
    expect(await lost('purse.balance = purse.balance + by')).toHaveLength(1);
    expect(await lost('purse.balance = purse.balance + by; purse.increment()')).toEqual([]);
    expect(await lost('purse.owners = purse.owners.filter((owner) => owner !== by)')).toEqual([]);
  });

  it.each(['ioredis', 'iovalkey'])('that exec() of %s gives null', async (name) => {
    const code = `import Redis from '${name}'; const base = new Redis();
      export async function add(key, amount) {
        const own = base.duplicate();
        await own.watch(key);
        const total = Number(await own.get(key));
        await own.multi().set(key, total + amount).exec();
      }`;
    const { judgements } = await analyse({ root: scratch({ 'src/app.ts': code }), rules: ['no-lost-update'], contexts: ['server'] });
    expect(judgements.map(({ verdict }) => verdict)).toEqual(['unknown']);
  });

  it.each(['9.0.3', '10.4.0', '11.1.2'])('the URL timeout of pg-boss %s', async (version) => {
    const code = (query: string): string =>
      `import Boss from 'pg-boss'; const boss = new Boss('postgres://db.acme.dev/jobs${query}'); export const add = () => boss.send('a');`;
    expect(await findings('require-timeout', { 'pg-boss': version }, code('?query_timeout=6000'))).toEqual([]);
    expect(await findings('require-timeout', { 'pg-boss': version }, code(''))).toHaveLength(1);
  });
});

import { describe, expect, it } from 'vitest';
import { reported } from '../../support/reported.ts';
import { messages, saying } from '../../support/rules/messages.ts';

describe('a claim', () => {
  const RULE = 'no-check-then-act';
  const PRISMA = { '@prisma/orm-postgres': '8.0.1' };
  const DB = "import postgres from '@prisma/orm-postgres/runtime'; const db = postgres({ url: process.env.DB });";
  const bonus = (claim: string): string => `${DB} export async function credit(id) {
      const bonus = await db.orm.public.Bonus.where({ memberId: id }).first();
      if (bonus.status !== 'open') return;
      await db.transaction(async (tx) => {
        const claimed = await tx.orm.public.Bonus.${claim}({ status: 'paid' });
        if (!claimed) return;
        await tx.execute(db.raw.sql\`UPDATE accounts SET balance = balance + \${bonus.amount} WHERE id = \${id}\`.affectedCount().build());
      });
    }`;
  const resultOf = (code: string) => reported(RULE, code, { 'package.json': JSON.stringify({ dependencies: PRISMA }) });

  it('names the method of Prisma 8 that tests its filter', async () => {
    expect(await messages(RULE, bonus('where({ memberId: id }).updateFirst'), PRISMA)).toEqual(
      saying('with `updateAndCount`, not `updateFirst`, filtered by id and the tested condition'),
    );
    expect(await messages(RULE, bonus('where({ memberId: id }).updateAndCount'), PRISMA)).toEqual([
      expect.not.stringContaining('updateFirst'),
    ]);
  });

  it.each([
    ["where({ memberId: id, status: 'open' }).updateFirst", 'hotspot'],
    ["where({ id: bonus.id, status: 'open' }).updateFirst", 'nothing'],
    ["where({ memberId: id, status: 'open' }).updateAndCount", 'nothing'],
  ])('by %s gives: %s', async (claim, result) => {
    expect(await resultOf(bonus(claim))).toBe(result);
  });

  it.each([
    ['where({ sku }).updateFirst', 'finding'],
    ['where({ sku }).where((row) => row.stock.gte(1)).updateFirst', 'hotspot'],
  ])('of stock by %s gives: %s', async (write, result) => {
    const code = `${DB} export async function sell(sku) {
      const item = await db.orm.public.Item.where({ sku }).first();
      if (item.stock < 1) return;
      if (!(await db.orm.public.Item.${write}((row, { fns }) => ({ stock: fns.raw\`\${row.stock} - 1\`.returns('pg/int4@1') })))) throw new Error('sold out');
    }`;
    expect(await resultOf(code)).toBe(result);
  });

  it.each([
    ['findByIdAndUpdate', saying('with `findOneAndUpdate`, not `findByIdAndUpdate`')],
    ['findOneAndUpdate', []],
  ])('by %s of Mongoose', async (method, expected) => {
    const code = `import mongoose from 'mongoose'; import Stripe from 'stripe';
      const stripe = new Stripe(process.env.KEY); const Payout = mongoose.model('Payout', new mongoose.Schema({}));
      export async function pay(id) {
        const payout = await Payout.findById(id);
        if (payout.status !== 'open') return;
        if (!(await Payout.${method}({ _id: id, status: 'open' }, { status: 'paid' }))) return;
        await stripe.transfers.create({ amount: payout.amount });
      }`;
    expect(await messages(RULE, code)).toEqual(expected);
  });
});

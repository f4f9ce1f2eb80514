import { describe, expect, it } from 'vitest';
import { listed } from '../../support/inventory.ts';

const rows = (body: string, rest = '') =>
  listed(
    'write-on-failure',
    `
import express from 'express';
import Stripe from 'stripe';
import { PrismaClient } from '@prisma/client';
const [app, db] = [express(), new PrismaClient()];
const stripe = new Stripe(process.env.KEY);
async function run(id) { ${body} }
async function attempt(id) { try { await stripe.transfers.create({ amount: 5, destination: id }); return true; } catch { return false; } }
app.post('/run', async (req, res) => { res.json(await run(req.body.id)); });
${rest}`,
  );
const pay = 'await stripe.transfers.create({ amount: 5, destination: id });';
const refuse = "await db.order.update({ where: { id }, data: { status: 'refused' } });";
const sentence = (request: string, reaction: string) =>
  `If ${request} succeeds but its reply is lost, \`run\` sees a failure and ${reaction}.`;

describe('write-on-failure', () => {
  it.each([
    [`try { ${pay} } catch (error) { ${refuse} throw error; }`, sentence('`stripe.transfers.create`', 'writes `order`')],
    [`try { ${pay} } catch { if (id) ${refuse} }`, sentence('`stripe.transfers.create`', 'can write `order`')],
    [`if (!(await attempt(id))) { ${refuse} }`, sentence('`attempt`', 'writes `order`')],
    [
      `try { await db.order.create({ data: { id } }); } catch { await stripe.refunds.create({ charge: id }); }`,
      sentence('writing `order`', 'calls `stripe.refunds.create`'),
    ],
  ])('lists %s', async (body, text) => {
    expect(await rows(body)).toEqual([text]);
  });

  it.each([
    `try { ${pay} } catch (error) { await db.errorLog.create({ data: { id } }); }`,
    `try { ${pay} } catch (error) { if (error.type === 'StripeCardError') { ${refuse} } }`,
    `try { ${pay} } catch (error) { if (error.type !== 'StripeCardError') throw error; ${refuse} }`,
    `try { await stripe.transfers.retrieve(id); } catch { ${refuse} }`,
    `try { ${pay} } finally { ${refuse} }`,
    `if (await attempt(id)) { ${refuse} }`,
    `const paid = await attempt(id); if (id) await db.order.update({ where: { id }, data: { paid } });`,
    `try { await db.cart.create({ data: { id } }); } catch { ${refuse} }`,
  ])('does not list %s', async (body) => {
    expect(await rows(body)).toEqual([]);
  });
});

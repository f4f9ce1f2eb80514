import { describe, expect, it } from 'vitest';
import { listed } from '../../support/inventory.ts';

const route = (body: string, rest = '') => `
import express from 'express';
import Stripe from 'stripe';
import nodemailer from 'nodemailer';
import { PrismaClient } from '@prisma/client';
import { createClient } from '@supabase/supabase-js';
const [app, db] = [express(), new PrismaClient()];
const stripe = new Stripe(process.env.KEY);
const mailer = nodemailer.createTransport(process.env.SMTP);
const supabase = createClient(process.env.URL, process.env.KEY);
async function run(id, res) { ${body} }
app.post('/run', async (req, res) => { res.json(await run(req.body.id, res)); });
${rest}`;
const rows = (body: string, rest?: string) => listed('failure-continues', route(body, rest));
const save = 'await db.order.create({ data: { id } });';
const load = 'await db.order.findMany({ where: { id } })';

describe('failure-continues', () => {
  it.each([
    [`try { ${save} } catch (error) { console.error(error); }`, 'If writing `order` fails, `run` only logs the error.'],
    [`await db.order.create({ data: { id } }).catch(() => {});`, 'If writing `order` fails, `run` ignores the error.'],
    [`try { return ${load}; } catch { return []; }`, 'If reading `order` fails, `run` uses `[]` instead.'],
    [`try { return ${load}; } catch {} return null;`, 'If reading `order` fails, `run` uses `null` instead.'],
    [`let all; try { all = ${load}; } catch { all = []; } return all;`, 'If reading `order` fails, `run` uses `[]` instead.'],
    [
      `try { return ${load}; } catch { return { allowed: true, key: 'hunter2' }; }`,
      'If reading `order` fails, `run` uses a default value instead.',
    ],
    [`try { return ${load}; } catch { return 490211; }`, 'If reading `order` fails, `run` uses a default value instead.'],
    [
      `try { ${load}; await stripe.refunds.create({ charge: id }); } catch (error) { console.warn(error); }`,
      'If `stripe.refunds.create` fails, `run` only logs the error.',
    ],
    [
      `const { error } = await supabase.from('orders').insert({ id }); if (error) console.error(error);`,
      'If writing `orders` fails, `run` only logs the error.',
    ],
    [
      `let row; try { row = ${save} } catch (error) { console.error(error); } if (!id) { res.status(400).end(); return; }`,
      'If writing `order` fails, `run` only logs the error.',
    ],
    [
      `let row; try { row = ${save} } catch (error) { console.error(error); } if (!row) return;`,
      'If writing `order` fails, `run` only logs the error.',
    ],
  ])('lists %s', async (body, text) => {
    expect(await rows(body)).toEqual([text]);
  });

  it.each([
    `try { ${save} } catch (error) { console.error(error); throw error; }`,
    `try { ${save} } catch (error) { res.status(500).end(); }`,
    `try { ${save} } catch (error) { res.error(error); }`,
    `let row; try { row = ${save} } catch (error) { console.error(error); } if (row == null) { res.status(502).end(); return; }`,
    `let row; try { row = ${save} } catch (error) { console.error(error); } if (!row) throw new Error('unsaved');`,
    `try { ${save} } catch (error) { return { ok: false }; }`,
    `try { return ${load}; } catch (error) { return { cause: error }; }`,
    `try { ${save} } catch (error) { return { order: 'failed' }; }`,
    `try { ${save} return true; } catch { return false; }`,
    `let failed = false; try { ${save} } catch { failed = true; } return failed;`,
    `try { return ${load}; } catch {} throw new Error('down');`,
    `try { return ${load}; } catch {} return fetch(process.env.MIRROR);`,
    `for (let i = 0; i < 3; i++) { try { ${save} return; } catch (error) { console.warn(error); } }`,
    `try { await db.auditLog.create({ data: { id } }); } catch (error) { console.warn(error); }`,
    `try { await supabase.from('orders').insert({ id }); } catch (error) { console.warn(error); }`,
  ])('does not list %s', async (body) => {
    expect(await rows(body)).toEqual([]);
  });

  it('ranks money, then data, then notifications', async () => {
    const logged = (name: string, call: string) =>
      `async function ${name}(id) { try { await ${call}; } catch (error) { console.warn(error); } }`;
    const found = await rows(
      'await mail(id); await keep(id); await pay(id);',
      [
        logged('mail', 'mailer.sendMail({ to: id })'),
        logged('keep', 'db.order.create({ data: { id } })'),
        logged('pay', 'stripe.refunds.create({ charge: id })'),
      ].join('\n'),
    );
    expect(found.map((text) => /, `(\w+)`/.exec(text)?.[1])).toEqual(['pay', 'keep', 'mail']);
  });
});

describe('failure-continues in a schedule', () => {
  const scheduled = (call: string) =>
    rows(
      '',
      `import cron from 'node-cron';\ncron.schedule('0 * * * *', async function sweep() { try { ${call} } catch (error) { console.error(error); } });`,
    );

  it('leaves out what the next run repeats, but not a payment', async () => {
    expect(await scheduled('await db.order.updateMany({ data: { seen: true } });')).toEqual([]);
    expect(await scheduled("await stripe.refunds.create({ charge: 'a' });")).toEqual([
      'If `stripe.refunds.create` fails, `sweep` only logs the error.',
    ]);
  });
});

it('names an anonymous CommonJS export after its file, and no table after a built-in', async () => {
  const found = await listed('failure-continues', {
    'src/app.js':
      "const run = require('./run');\nrequire('express')().post('/run', async (req, res) => { res.json(await run(req.body)); });",
    'src/run.js': `const Order = require('mongoose').model(process.env.MODEL);
module.exports = async (body) => { try { await Object.assign(new Order(), body).save(); } catch (error) { console.error(error); } };`,
  });
  expect(found).toEqual([expect.stringMatching(/^If (?!writing `Object`).+ fails, `src\/run\.js` only logs the error\.$/)]);
});

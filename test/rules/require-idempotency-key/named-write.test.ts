import { expect, it } from 'vitest';
import { findingsOf } from '../../support/run-case.ts';

const MAIL = "await resend.emails.send({ to: id, subject: 'Thanks' });";
const RAISE = "await pool.query('UPDATE projects SET links_limit = links_limit + 5 WHERE id = $1', [id]);";

it.each([
  [MAIL, 'low'],
  [MAIL + RAISE, 'high'],
  [RAISE + MAIL, 'high'],
])('a webhook that repeats %s is %s', async (work, severity) => {
  const handler = `import { Resend } from 'resend'; import { Pool } from 'pg'; const resend = new Resend('k'); const pool = new Pool();
    export async function handle(id) { ${work} }`;
  const code = `import express from 'express'; import Stripe from 'stripe'; import { handle } from './handle';
    const stripe = new Stripe('k'); const app = express();
    app.post('/webhook', async (req, res) => {
      const event = stripe.webhooks.constructEvent(req.body, req.headers['stripe-signature'], 's');
      await handle(event.data.object.customer);
      res.sendStatus(200);
    });`;
  expect(
    await findingsOf(
      new Map([
        ['service.ts', code],
        ['handle.ts', handler],
      ]),
      { rules: ['require-idempotency-key'] },
    ),
  ).toMatchObject([{ messageId: 'webhook', severity }]);
});

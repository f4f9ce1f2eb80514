import { expect, it } from 'vitest';
import { findingsOf } from '../../support/run-case.ts';

const messagesOf = async (text: string, rule = 'require-idempotency-key') =>
  (await findingsOf(new Map([['service.ts', text]]), { rules: [rule] })).map(({ message }) => message);

it.each([
  ['attempt === 3', 1],
  ["attempt === 3 || method !== 'GET'", 0],
  ["attempt === 3 || method === 'DELETE'", 1],
])('offers safe methods to a general wrapper that gives up if %s', async (test, count) => {
  const messages = await messagesOf(`async function request(method, path, body) {
      for (let attempt = 1; attempt <= 3; attempt++) {
        try { return await fetch('https://shop.acme.dev' + path, { method, body: JSON.stringify(body) }); }
        catch (error) { if (${test}) throw error; }
      }
    }
    export const list = () => request('GET', '/orders');
    export const order = (item) => request('POST', '/orders', { item });`);
  expect(messages).toEqual(Array(count).fill(expect.stringContaining('retry only safe methods')));
});

it.each([
  ['@paypal/paypal-server-sdk', 'new sdk.OrdersController(new sdk.Client({})).createOrder', 'paypalRequestId'],
  ['@onesignal/node-onesignal', 'new sdk.DefaultApi({}).createNotification', 'idempotency_key'],
])('accepts the key of %s, unless each attempt makes a new one', async (name, call, field) => {
  const send = (key: string) =>
    messagesOf(`import * as sdk from '${name}'; import pRetry from 'p-retry';
      export const send = (id) => pRetry(() => ${call}({ name: 'a', ${key} }), { retries: 3 });`);
  expect(await send('')).toEqual([expect.stringContaining(`takes a key as \`${field}\``)]);
  expect(await send(`${field}: crypto.randomUUID()`)).toEqual([expect.stringContaining('a new idempotency key')]);
  expect(await send(`${field}: id`)).toEqual([]);
});

it.each([
  ['balance + $2', true],
  ['$2', false],
])('warns before a 5xx that a redelivery repeats `balance = %s`: %s', async (value, warns) => {
  const text = `import express from 'express'; import Stripe from 'stripe'; import { Pool } from 'pg';
    const app = express(); const stripe = new Stripe('k'); const pool = new Pool();
    app.post('/webhook', async (req, res) => {
      const { data } = stripe.webhooks.constructEvent(req.body, req.headers['stripe-signature'], 's');
      try { await pool.query('UPDATE wallets SET balance = ${value} WHERE id = $1', [data.object.customer, data.object.amount]); }
      catch (error) { console.error(error); }
      res.sendStatus(200);
    });`;
  expect((await messagesOf(text, 'no-early-ack')).map((message) => message.includes('can repeat `pool.query` (line 5)'))).toEqual([warns]);
});

it.each([
  ['schedule', "queue.add('report', {}, { repeat: { pattern: '0 * * * *' } })", 0],
  ['schedule', "queue.add('report', {}, { delay: 5 })", 1],
  ['setWebhook', "axios.post('https://chat.acme.dev/webhook/set/' + name, { name })", 0],
  ['sendWebhook', "axios.post('https://chat.acme.dev/webhook/' + name, { name })", 1],
])('a retry of %s, with %s, gives %i findings', async (name, call, count) => {
  const text = `import axios from 'axios'; import pRetry from 'p-retry'; import { Queue } from 'bullmq'; const queue = new Queue('a');
    export const ${name} = (name) => pRetry(() => ${call}, { retries: 3 });`;
  expect(await messagesOf(text)).toHaveLength(count);
});

import { describe, expect, it } from 'vitest';
import { reported } from '../../support/reported.ts';

describe.each([
  'for (let n = 1; ; n++) { try { return await work(); } catch (error) { if (n === 3 || !when(error)) throw error; } }',
  'return pRetry(work, { shouldRetry: when });',
])('a filter that a wrapper passes to %s', (body) => {
  it.each([
    [429, false],
    [504, true],
  ])('admits status %i', async (status, isFinding) => {
    const source = `import axios from 'axios'; import pRetry from 'p-retry';
      async function repeat(work, { when }) { ${body} }
      const inner = (work) => repeat(work, { when: (error) => error.status === ${String(status)} });
      const outer = (work) => inner(work);
      export const pay = (amount) => outer(() => axios.post('https://pay.example.com/charges', { amount }));`;
    expect((await reported('require-idempotency-key', source)) === 'finding').toBe(isFinding);
  });
});

describe('a Redis pipeline in a webhook', () => {
  const add = `await redis.multi().set(event.id, 1).incrby(key, event.data.object.amount).exec();`;

  it.each([
    [add, 'finding'],
    [`const batch = redis.pipeline(); batch.incrby(key, event.data.object.amount); await batch.exec();`, 'finding'],
    [`await redis.pipeline().set(key, 1).sadd('paying', key).exec();`, 'nothing'],
    [`if (!(await redis.set(event.id, 1, 'NX'))) return res.end(); ${add}`, 'hotspot'],
    [`if (await redis.get(event.id)) return res.end(); ${add}`, 'finding'],
  ])('%s', async (body, expected) => {
    const source = `import express from 'express'; import Redis from 'ioredis'; import Stripe from 'stripe';
      const redis = new Redis(); const stripe = new Stripe(process.env.KEY);
      express().post('/webhooks/stripe', async (req, res) => {
        const event = stripe.webhooks.constructEvent(req.body, req.headers['stripe-signature'], process.env.SECRET);
        const key = 'credits:' + event.data.object.customer; ${body} res.end();
      });`;
    expect(await reported('require-idempotency-key', source)).toBe(expected);
  });
});

import { describe, expect, it } from 'vitest';
import { check, answers, inFunction } from '../../../support/rules/first-examples.ts';

describe('an unresolved retry', () => {
  const post = `() => axios.post('https://shop.example.com/orders', { count: 1 })`;
  const loop = (call: string): string =>
    `for (let attempt = 0; attempt < 3; attempt++) { try { return await ${call}; } catch { await sleep(100); } }`;
  answers(
    'require-idempotency-key',
    [
      ['finding', `await retry(${post}, { retries: 1 });`],
      ['finding', `await withRetry(${post}, 3, 100);`],
      ['finding', `await require('./missing').retry({ maxAttempts: 3, delayMs: 100 }, ${post});`],
      ['hotspot', `await retry(${post});`],
      ['hotspot', `await retry(${post}, { retries: 3, shouldRetry: isRefused });`],
      ['hotspot', `await retry(${post}, { retries: 3, ...policy });`],
      ['hotspot', `await retry(${post.replace('()', '(bail)')}, { retries: 3 });`],
      ['nothing', `await retry(${post}, { retries: 0 });`],
      ['nothing', `await retry(${post}, { attempts: 1 });`],
      ['nothing', `const retry = (work) => work(); await retry(${post}, { retries: 3 });`],
      ['nothing', `await retry(${post.replace('})', `}, { headers: { 'Idempotency-Key': key } })`)}, { retries: 3 });`],
      ['finding', loop('stripe.charges.create({ amount: 5 })')],
      ['nothing', loop('stripe.charges.create({ amount: 5 }, { idempotencyKey: key })')],
      ['finding', loop(`axios.post('/charges', { amount: 5 })`)],
      ['hotspot', loop('placeOrder(id)')],
      ['hotspot', loop('id.transfer(from, to, 5)')],
      ['nothing', loop('id.transfer(from, to, 5, { idempotencyKey: key })')],
      ['hotspot', loop(`client.post('/orders', id)`)],
      ['nothing', loop('placeOrder(id, { idempotencyKey: key })')],
      ['nothing', 'for (const order of id) await placeOrder(order);'],
    ],
    inFunction,
  );
  answers(
    'require-jitter',
    [
      ['hotspot', `await retry(${post}, { retries: 3, delay: 1000 });`],
      ['nothing', `await retry(${post}, { retries: 3, delay: 1000, jitter: true });`],
    ],
    inFunction,
  );

  it.each(['require-backoff', 'require-jitter', 'require-retry-limit'])('leaves %s unknown', async (rule) => {
    const { judgements } = await check(rule, inFunction(`await retry(${post}, { retries: 3 });`));
    expect(judgements.map(({ verdict }) => verdict)).toEqual(['unknown']);
  });
});

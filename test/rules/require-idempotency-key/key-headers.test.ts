import { describe, expect, it } from 'vitest';
import { check, inFunction } from '../../support/rules/first-examples.ts';

describe('a key in a Headers instance', () => {
  const send = `fetch('https://shop.example.com/orders', { method: 'POST', headers, body: JSON.stringify({ count: id.count }) })`;
  const loop = (before = ''): string =>
    `for (let attempt = 0; attempt < 3; attempt++) { try { ${before} return await ${send}; } catch { await sleep(100); } }`;
  const set = `headers.set('Idempotency-Key', crypto.randomUUID());`;

  it.each([
    ['holds', set + loop()],
    ['holds', set.replace('set', 'append') + loop()],
    ['holds', `${set} await retry(() => ${send}, { retries: 3 });`],
    ['holds', loop(`headers.set('Idempotency-Key', key);`)],
    ['breaks', loop(set)],
    ['breaks', `await retry(() => { ${set} return ${send}; }, { retries: 3 });`],
    ['breaks', `headers.set('Idempotency-Key', 'order'); ${loop()}`],
    ['unknown', loop(`headers.append('Idempotency-Key', key);`)],
    ['unknown', loop(`if (!headers.has('Idempotency-Key')) ${set}`)],
    ['unknown', `if (id) ${set + loop()}`],
    ['unknown', `${set} headers.delete('Idempotency-Key'); ${loop()}`],
    ['unknown', loop() + set],
  ])('%s for %s', async (expected, body) => {
    const { judgements } = await check('require-idempotency-key', inFunction(`const headers = new Headers(); ${body}`));
    expect(judgements.map(({ verdict }) => verdict)).toEqual([expected]);
  });

  it.each([
    ['holds', ''],
    ['breaks', `init['Idempotency-Key'] = crypto.randomUUID();`],
    ['unknown', `if (attempt > 0) init['Idempotency-Key'] = crypto.randomUUID();`],
  ])('%s if it is copied from an object after "%s"', async (expected, change) => {
    const attempts = loop(`${change} const headers = new Headers(init);`);
    const { judgements } = await check('require-idempotency-key', inFunction(`const init = { 'Idempotency-Key': key }; ${attempts}`));
    expect(judgements.map(({ verdict }) => verdict)).toEqual([expected]);
  });
});

import { describe, expect, it } from 'vitest';
import { outcomes, loop } from '../../support/rules/retry-outcomes.ts';

describe('a caught call with an exponential pause', () => {
  const stub = "async function work() { if (Math.random() < 0.5) throw new Error('down'); }";

  it.each([
    ['a declared function', `declare function work(): Promise<void>; ${loop('work()')}`, ['medium']],
    ['an injected sleep', loop('api.work()', undefined, 'load(api, sleep)'), ['medium']],
    ['a pause of any name', loop('work()', 'await holdOn(100 * 2 ** attempt)'), ['medium']],
    ['a pause with jitter', loop('work()', 'await holdOn(Math.random() * 100 * 2 ** attempt)'), ['holds']],
    ['a pause that is given the attempt number', loop('work()', 'await backoff(attempt)'), ['unknown']],
    ['a function named like a poll', loop('api.ping()', undefined, 'waitForApi()'), ['medium']],
    ['a poll with a fixed pause', loop('api.ping()', 'await sleep(500)', 'waitForApi()'), []],
    ['a stub', stub + loop('work()'), ['medium']],
    ['a stub, with a doubled variable', stub + loop('work()', 'await sleep(ms); ms *= 2'), ['medium']],
    ['a delay function', `const after = (n) => 100 * 2 ** n; ${stub} ${loop('work()', 'await sleep(after(attempt))')}`, ['medium']],
    ['a stub, with a fixed pause', stub + loop('work()', 'await sleep(500)'), []],
    ['work on a file', `import { rm } from 'node:fs/promises'; const work = () => rm('a'); ${loop('work()')}`, []],
  ])('%s', async (_, text, expected) => {
    expect(await outcomes('require-jitter', text)).toEqual(expected);
  });
});

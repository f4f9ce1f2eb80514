import { describe, expect, it } from 'vitest';
import { remoteLatenciesOf } from '../../../src/recognisers/latency/remote-latencies.ts';
import { programOf } from '../../support/program.ts';

const read = `const read = (id: string) => fetch('https://stock.acme.dev/' + id, { signal: AbortSignal.timeout(2000) });`;

function latencyIn(text: string, others: Readonly<Record<string, string>> = {}) {
  const program = programOf({ ...others, 'service.ts': `import { setTimeout as sleep } from 'node:timers/promises'; ${text}` });
  const unit = program.unit('service.ts');
  const [only, ...more] = unit === undefined ? [] : remoteLatenciesOf(program, unit);
  if (only === undefined || more.length > 0) throw new Error('not one remote call');
  return only;
}

describe('the worst-case latency of a remote call', () => {
  it('equals its deadline, is unbounded without one, and is unknown for a signal parameter', () => {
    expect(latencyIn(`export ${read}`)).toMatchObject({ ms: 2000, end: 'known', formula: '2 s', requests: 1 });
    expect(latencyIn(`export const read = () => fetch('https://stock.acme.dev');`)).toMatchObject({
      end: 'unbounded',
      because: 'fetch has no timeout',
    });
    expect(latencyIn(`export const read = (signal: AbortSignal) => fetch('https://stock.acme.dev', { signal });`).end).toBe('unknown');
  });

  it('is not computed for a subscription', () => {
    expect(
      latencyIn(
        `import Redis from 'ioredis'; const redis = new Redis({ commandTimeout: 500 }); await redis.subscribe('orders'); await redis.get('open');`,
      ),
    ).toMatchObject({ ms: 500 });
  });

  it('is capped by a race around it', () => {
    expect(
      latencyIn(
        `export const read = () => Promise.race([fetch('https://stock.acme.dev'), new Promise((_, reject) => setTimeout(reject, 3000))]);`,
      ),
    ).toMatchObject({ ms: 3000, end: 'known' });
  });

  it('includes every attempt of a retry loop and the longest possible delays', () => {
    const loop = (body: string) =>
      `${read} export async function load(id: string) { for (let n = 0; n < 3; n++) { try { return await read(id); } catch { ${body} } } throw new Error('gone'); }`;
    expect(latencyIn(loop('await sleep(100 * 2 ** n);'))).toMatchObject({
      ms: 6300,
      end: 'known',
      formula: '3 × 2 s + 300 ms',
      requests: 3,
    });
    expect(latencyIn(loop('await sleep(Math.random() * 100 * 2 ** n);'))).toMatchObject({ ms: 6300 });
    expect(latencyIn(loop('await sleep(100);'))).toMatchObject({ ms: 6200 });
  });

  it('is capped by a timeout signal created before the first attempt', () => {
    const text = `export async function load() { const signal = AbortSignal.timeout(4000);
      for (let n = 0; n < 3; n++) { try { return await fetch('https://stock.acme.dev', { signal }); } catch { await sleep(100); } } throw new Error('gone'); }`;
    expect(latencyIn(text)).toMatchObject({ ms: 4000, end: 'known', formula: '4 s', requests: 3 });
  });

  it('includes the built-in retries of the library', () => {
    const text = `import OpenAI from 'openai'; const client = new OpenAI({ timeout: 10_000 }); export const ask = () => client.chat.completions.create({ model: 'small', messages: [] });`;
    expect(latencyIn(text)).toMatchObject({ ms: 31_500, end: 'known', formula: '3 × 10 s + 1.5 s', requests: 3 });
  });

  it('is a single timeout with axios-retry, unless shouldResetTimeout is set', () => {
    const text = (more: string) => `import axios from 'axios'; import axiosRetry from 'axios-retry';
      const http = axios.create({ timeout: 1000 }); axiosRetry(http, { retries: 2, retryDelay: () => 500, ${more} }); export const read = () => http.get('/stock');`;
    expect(latencyIn(text(''))).toMatchObject({ ms: 1000, end: 'known', requests: 3 });
    expect(latencyIn(text('shouldResetTimeout: true'))).toMatchObject({ ms: 4000, formula: '3 × 1 s + 1 s', requests: 3 });
  });

  it('is unknown if maxRetries comes from an environment variable', () => {
    const text = `import OpenAI from 'openai'; const client = new OpenAI({ timeout: 10_000, maxRetries: Number(process.env.RETRIES) }); export const ask = () => client.models.list();`;
    expect(latencyIn(text)).toMatchObject({ ms: 10_000, end: 'unknown', because: 'the number of attempts is unknown' });
  });
});

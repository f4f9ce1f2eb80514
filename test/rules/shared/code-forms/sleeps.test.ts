import { expect, it } from 'vitest';
import { reported } from '../../../support/reported.ts';

const PRELUDE = `import axios from 'axios'; import Redis from 'ioredis'; import { render } from '@acme/thing';
  const redis = new Redis();`;
const TIMER = 'new Promise((resolve) => setTimeout(resolve, ms))';
const SLEEPS = [
  ['idle', `const idle = (ms) => ${TIMER};`],
  ['idle', `async function idle(ms) { console.log(ms); await ${TIMER}; }`],
  ['idle', `const idle = (ms) => ms > 0 ? ${TIMER} : Promise.resolve();`],
  [
    'idle',
    `const idle = (ms, signal) => new Promise((done) => { const t = setTimeout(done, ms); signal?.addEventListener('abort', () => { clearTimeout(t); done(); }); });`,
  ],
  ['idle', `import { setTimeout as idle } from 'node:timers/promises';`],
  ['idle', `import { promisify } from 'node:util'; const idle = promisify(setTimeout);`],
  ['pause', `import { pause } from '@acme/time';`],
];

const underLock = (name: string, declaration: string) =>
  reported(
    'require-lock-release',
    `${PRELUDE} ${declaration}
    export async function hold(me) { if (!(await redis.set('lock:a', me, 'PX', 60000, 'NX'))) return; await ${name}(100); await redis.del('lock:a'); }`,
  );

it.each(SLEEPS)('%s cannot skip a release: %s', async (name, declaration) => {
  expect(await underLock(name, declaration)).not.toBe('finding');
});

it.each([
  `await ${TIMER}; await axios.post('https://api.acme.dev/jobs');`,
  `await ${TIMER}; await render();`,
  `await new Promise((resolve, reject) => { setTimeout(resolve, ms); render().then(resolve, reject); });`,
  `await new Promise((_, reject) => setTimeout(reject, ms));`,
])('a function named sleep can skip a release with %s', async (body) => {
  expect(await underLock('sleep', `async function sleep(ms) { ${body} }`)).toBe('finding');
});

it.each([
  ['hotspot', `await ${TIMER};`],
  ['nothing', `await render(); await ${TIMER};`],
])('gives %s for a failure path that runs %s', async (result, body) => {
  const source = `${PRELUDE} async function settle(ms) { ${body} }
    export async function load(ms) { try { return await axios.get('https://api.acme.dev/jobs'); } catch { await settle(ms); } }`;
  expect(await reported('require-backoff', source)).toBe(result);
});

it('takes no loop that races its work with a timer for a limiter', async () => {
  const source = `${PRELUDE}
    const idle = (ms) => ${TIMER};
    const bounded = (page) => Promise.race([render(page), idle(500)]);
    async function renderAll(pages) { for (const page of pages) await bounded(page); }
    export const notify = (subscribers) =>
      Promise.all(subscribers.map(async (one) => { await renderAll(one.pages); await axios.post('https://a.acme.dev/mails', one); }));`;
  expect(await reported('no-unbounded-fanout', source)).toBe('finding');
});

it.each([
  ['finding', `Promise.all(shards.map(() => ${TIMER}))`],
  ['nothing', `Promise.all(shards.map(() => new Promise((resolve) => setTimeout(resolve, Math.random() * ms))))`],
])('gives %s for the jitter of a retry that waits for %s', async (result, pause) => {
  const source = `${PRELUDE} export async function load(shards) {
    for (let n = 0; n < 5; n++) {
      const ms = 100 * 2 ** n;
      try { return await axios.get('https://api.acme.dev/jobs'); } catch { await ${pause}; }
    }
  }`;
  expect(await reported('require-jitter', source)).toBe(result);
});

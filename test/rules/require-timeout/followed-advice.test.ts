import { describe, expect, it } from 'vitest';
import { reported } from '../../support/rules/followed-advice.ts';

const NOTHING = { messages: [], questions: [] };
const ioredis = (options: string, call: string) =>
  `import Redis from 'ioredis'; const bus = new Redis({ host: 'bus', ${options} }); export const next = async (wait) => await ${call};`;
const nodeRedis = (body: string) =>
  `import { createClient } from 'redis'; export async function work(settings) { const bus = createClient({ url: process.env.BUS }); await bus.connect(); ${body} }`;

describe('a blocking read with a finite wait', () => {
  it.each([
    [ioredis('', "bus.blpop('jobs', 30)"), /hangs.* 35000 ms/],
    [ioredis('', "bus.blmpop(2, 1, 'jobs', 'LEFT')"), /hangs.* 7000 ms/],
    [ioredis('', "bus.brpop('jobs', wait)"), /hangs.* as its wait plus 5000 ms/],
    [ioredis('connectTimeout: 9000', "bus.xread('COUNT', 1, 'BLOCK', 2000, 'STREAMS', 'jobs', '$')"), /hangs.* 7000 ms/],
    [ioredis('commandTimeout: 5000', "bus.blpop('jobs', 5)"), /idle read can fail.* 10000 ms/],
    [ioredis('socketTimeout: 4000', "bus.blpop('jobs', 5)"), /idle read can fail/],
    [ioredis('', "Promise.race([bus.blpop('jobs', 5), late(5000)])"), /idle read can fail/],
    [nodeRedis("await bus.xRead({ key: 'jobs', id: '$' }, { BLOCK: 5000 });"), /hangs.* 10000 ms/],
    [nodeRedis("await bus.blPop('jobs', 5); await Promise.race([bus.incr('taken'), late(5000)]);"), /bus\.blPop.*hangs/],
  ])('is a hotspot in %s', async (code, question) => {
    expect(await reported(code)).toEqual({ messages: [], questions: [expect.stringMatching(question)] });
  });

  it.each([
    ioredis('', "bus.blpop('jobs', 0)"),
    ioredis('', "bus.subscribe('jobs')"),
    ioredis('commandTimeout: 10000', "bus.blpop('jobs', 5)"),
    ioredis('socketTimeout: 10000', "bus.blpop('jobs', 5)"),
    ioredis('', "Promise.race([bus.blpop('jobs', wait), late(wait * 1000 + 5000)])"),
    nodeRedis("await Promise.race([bus.xRead({ key: 'jobs', id: '$' }, { BLOCK: 5000 }), late(10000)]);"),
  ])('is not asked about in %s', async (code) => {
    expect(await reported(code)).toEqual(NOTHING);
  });

  it("gets its own limit in the client's finding, also if the wait is unresolved", async () => {
    const code = nodeRedis(
      "await bus.xReadGroup('g', 'c', { key: 'jobs', id: '>' }, { BLOCK: JSON.parse(settings).ms }); await bus.xAck('jobs', 'g', '1');",
    );
    const advice = /their own connection\. Run `bus\.xReadGroup` .* its wait plus 5000 ms/;
    expect(await reported(code)).toEqual({ messages: [expect.stringMatching(advice)], questions: [] });
  });
});

describe('a client with some cured calls', () => {
  const raced = "await Promise.race([bus.ts.get('rain'), late(5000)]);";

  it.each([
    [nodeRedis(`${raced}\nawait bus.json.get('wind');`), /Some calls on it can hang.*`bus\.json\.get` \(src\/index\.ts:2\) is left/],
    [
      `import axios from 'axios'; const api = axios.create({ baseURL: process.env.API });
      export const a = () => api.get('/a', { timeout: 5000 }), b = () => api.delete('/b'), c = () => api.get('/c');`,
      /2 are left, such as `api\.delete`/,
    ],
  ])('names a call that is left in %s', async (code, message) => {
    expect((await reported(code)).messages).toEqual([expect.stringMatching(message)]);
  });

  it('names none before the first cure, and is clear after the last', async () => {
    expect((await reported(nodeRedis("await bus.ts.get('rain');"))).messages).toEqual([expect.not.stringContaining('left')]);
    expect(await reported(nodeRedis(raced))).toEqual(NOTHING);
  });
});

describe('the cautions of a timeout', () => {
  it('name neither start-up code nor what could not be followed', async () => {
    const load = 'async function load() { try { return await fetch(process.env.CATALOG); } catch { return undefined; } }';
    expect((await reported(`${load} export const list = await load();`)).messages).toEqual([expect.not.stringContaining('at start-up')]);
    expect((await reported(`${load} export const table = wrap({ load });`)).messages).toEqual([
      expect.stringMatching(/a long download\. Lower it[^.]*\.$/),
    ]);
  });

  it.each([
    ["responseType: 'arraybuffer'", /Set `timeout: 30000` in the config, the second argument of this call\. Lower it[^.]*\.$/],
    ["responseType: 'arraybuffer', adapter: 'fetch'", /Set `timeout: 120000` in the config/],
    ["responseType: 'stream'", /120000.*Raise the timeout if a healthy transfer.*`pipeline`/],
  ])('fit an axios download with %s', async (options, message) => {
    const code = `import axios from 'axios'; export const photo = async () => (await axios.get(process.env.PHOTO, { ${options} })).data;`;
    expect((await reported(code)).messages).toEqual([expect.stringMatching(message)]);
  });
});

it.each([
  ['Pool', '', true],
  ['Pool', 'connectionTimeoutMillis: 5000', false],
  ['Client', '', false],
])('asks a pg %s with an unseen URL and {%s} about a free connection: %s', async (kind, options, isAsked) => {
  const code = `import pg from 'pg'; const db = new pg.${kind}({ connectionString: process.env.DB, ${options} }); export const all = () => db.query('SELECT 1');`;
  expect((await reported(code)).questions.map((question) => question.includes('free connection'))).toEqual([isAsked]);
});

import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/engine/analyse.ts';
import { scratch } from '../../support/scratch.ts';

type Files = Readonly<Record<string, string>>;

/** The severity of each finding, and the verdict of every other judgement. */
async function outcomes(rule: string, text: string, files: Files = {}): Promise<readonly string[]> {
  const { judgements } = await analyse({ root: scratch({ 'src/app.ts': text, ...files }), rules: [rule], contexts: ['server'] });
  return judgements.map(({ verdict, severity }) => (verdict === 'breaks' ? String(severity) : verdict));
}

const dependsOn = (name: string, version: string): Files => ({ 'package.json': JSON.stringify({ dependencies: { [name]: version } }) });

const loop = (call: string, handler = 'await sleep(100 * 2 ** attempt)', head = 'load()'): string => `
  export async function ${head} {
    let ms = 100;
    for (let attempt = 0; attempt < 4; attempt++) {
      try { return await ${call}; } catch (error) { ${handler}; }
    }
  }`;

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

describe('a retry that opens a connection', () => {
  const source = "import { DataSource } from 'typeorm'; const db = new DataSource({ type: 'postgres' });";
  const broker = (last: string): string => `import amqp from 'amqplib';
    async function open() { const link = await amqp.connect(url); const channel = await link.createChannel(); await channel.${last}; }`;

  it.each([
    ['to a database', source + loop('db.initialize()'), 'low'],
    ['a query', source + loop("db.query('SELECT * FROM orders')"), 'medium'],
    ['to a broker, in a helper', broker("assertQueue('a')") + loop('open()'), 'low'],
    ['to send a message', broker("sendToQueue('a', body)") + loop('open()'), 'medium'],
  ])('%s', async (_, text, expected) => {
    expect(await outcomes('require-jitter', text)).toEqual([expected]);
  });

  it.each(['require-backoff', 'require-jitter', 'require-retry-limit'])('%s is unknown where the delay is one number', async (rule) => {
    const text = "import mqtt from 'mqtt'; export const bus = mqtt.connect(url, { reconnectPeriod: 500 });";
    expect(await outcomes(rule, text)).toEqual(['unknown']);
  });
});

describe('the retries of a library inside a retry', () => {
  const notion = `import { Client } from '@notionhq/client'; const api = new Client({}); ${loop('api.users.list({})')}`;
  const got = `import got from 'got'; ${loop("got.get('https://rates.acme.dev')")}`;

  it.each([
    ['@notionhq/client', '2.3.0', 'holds', notion],
    ['@notionhq/client', '5.9.0', 'holds', notion],
    ['@notionhq/client', '5.10.0', 'high', notion],
    ['got', '^8.0.0', 'unknown', got],
    ['got', '^11.0.0', 'high', got],
  ])('%s %s: %s', async (name, version, expected, text) => {
    expect(await outcomes('no-nested-retry', text, dependsOn(name, version))).toEqual([expected]);
  });

  it.each([
    ['', 'load(s3: S3)', 'unknown'],
    ['const s3 = new S3({ maxAttempts: Number(process.env.ATTEMPTS) });', 'load()', 'unknown'],
    ['const s3 = new S3({ maxAttempts: 1 });', 'load()', 'holds'],
  ])('%s %s: %s', async (client, head, expected) => {
    const text = `import { S3 } from '@aws-sdk/client-s3'; ${loop('s3.listBuckets({})', undefined, head)} ${client}`;
    expect((await outcomes('no-nested-retry', text))[0]).toBe(expected);
  });
});

describe('an inner retry that marks its error', () => {
  it.each([
    ['throw new GaveUp()', 'error.final === true', false],
    ['throw new GaveUp()', 'error instanceof GaveUp', false],
    ['error.retryable = false; throw error', 'error.retryable === false', false],
    ['throw Object.assign(error, { final: true })', 'error.final', false],
    ['error.final = false; throw error', 'error.final', true],
    ['if (error.status === 400) error.final = true; throw error', 'error.final', true],
    ['throw error', 'error.final', true],
  ])('%s, tested by %s', async (giveUp, test, reported) => {
    const text = `import axios from 'axios'; class GaveUp extends Error { final = true; }
      ${loop('axios.get(url)', `if (attempt === 3) { ${giveUp}; }`, 'inner()')} ${loop('inner()', `if (${test}) throw error`)}`;
    expect((await outcomes('no-nested-retry', text)).includes('high')).toBe(reported);
  });
});

describe('permanent errors', () => {
  it('are 5xx replies in SMTP', async () => {
    const text = `import { createTransport } from 'nodemailer'; const smtp = createTransport({}); ${loop('smtp.sendMail(mail)')}`;
    const root = scratch({ 'src/app.ts': text });
    const { findings } = await analyse({ root, rules: ['no-retry-on-permanent-error'], contexts: ['server'] });
    expect(findings[0]?.message).toContain('a permanent SMTP 5xx reply');
  });

  it.each([
    ['true', 'low'],
    ['error.status >= 500', 'holds'],
  ])('with a predicate that returns %s', async (answer, expected) => {
    const text = `import axios from 'axios'; import { backOff } from 'exponential-backoff';
      export const load = () => backOff(() => axios.get(url), { retry: (error) => ${answer} });`;
    expect(await outcomes('no-retry-on-permanent-error', text)).toEqual([expected]);
  });
});

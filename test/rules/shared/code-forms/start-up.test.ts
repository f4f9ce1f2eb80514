import { expect, it } from 'vitest';
import { reported } from '../../../support/reported.ts';

const PRELUDE = `import { lookup } from 'node:dns/promises'; import axios from 'axios'; import express from 'express'; import Fastify from 'fastify';
  import mongoose from 'mongoose'; import { Pool } from 'pg'; import postgres from 'postgres'; import { bus } from '@acme/thing'; export let pool;`;
const RETRY = `for (let n = 0; n < 10; n++) {
  try { console.log((await axios.get('https://api.acme.dev/settings')).data); break; }
  catch (error) { if (n === 9) throw error; await new Promise((resolve) => setTimeout(resolve, 2000)); }
}`;
const LOOKUP = 'const { address } = await lookup(process.env.DB_HOST); pool = new Pool({ host: address });';

async function findingsIn(form: string) {
  const breaks = async (rule: string, work: string) => (await reported(rule, PRELUDE + form.replace('WORK', work))) === 'finding';
  return { constantDelay: await breaks('require-backoff', RETRY), pinnedAddress: await breaks('no-pinned-dns', LOOKUP) };
}

it.each([
  '(async () => { WORK })();',
  'express().listen(3000, async () => { WORK });',
  'async function warm() { WORK } express().listen(3000, warm);',
  'Fastify().ready(async () => { WORK });',
  `Fastify().addHook('onReady', async () => { WORK });`,
  `mongoose.connection.once('open', async () => { WORK });`,
  'export class Jobs { async onModuleInit() { WORK } }',
  'class App { constructor() { this.warm(); } async warm() { WORK } } new App();',
])('is start-up code: %s', async (form) => {
  expect(await findingsIn(form)).toEqual({ constantDelay: false, pinnedAddress: true });
});

it.each([
  `express().get('/', async () => { WORK });`,
  `Fastify().addHook('onRequest', async () => { WORK });`,
  `mongoose.connection.once('close', async () => { WORK });`,
  `postgres().listen('changes', async () => { WORK });`,
  `bus.listen('changes', async (message) => { WORK });`,
  `express().get('/', () => { bus.once('ready', async () => { WORK }); });`,
  'async function warm() { WORK } setInterval(warm, 60000); express().listen(3000, warm);',
])('is not only start-up code: %s', async (form) => {
  expect(await findingsIn(form)).toEqual({ constantDelay: true, pinnedAddress: false });
});

it('sees that a request leads to a retry with many callers', async () => {
  const routes = Array.from({ length: 30 }, (_, n) => `@Get('${n}') route${n}() { return load(); }`).join('\n');
  const source = `import { Controller, Get } from '@nestjs/common'; async function load() { ${RETRY} } @Controller() export class Api { ${routes} }`;
  expect(await reported('require-backoff', PRELUDE + source)).toBe('finding');
});

it.each([
  ['hotspot', ''],
  ['nothing', 'resolve();'],
])('gives %s for a timer in a promise that ends with "%s"', async (expected, end) => {
  const source = `export const run = () => new Promise((resolve) => {
    setInterval(async () => { await axios.post('https://api.acme.dev/orders', {}); ${end} }, 60000);
  });`;
  expect(await reported('no-cron-on-every-replica', PRELUDE + source)).toBe(expected);
});

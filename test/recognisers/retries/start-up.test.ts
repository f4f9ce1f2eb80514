import { describe, expect, it } from 'vitest';
import { retriesIn, retryIn } from './support.ts';

const waiting = (ms: number) => `
  import { MongoClient } from 'mongodb';
  import { createServer } from 'node:http';
  import { setTimeout as sleep } from 'node:timers/promises';
  const client = new MongoClient('mongodb://db.app');
  export async function ready() {
    for (;;) { try { await client.db().command({ ping: 1 }); return; } catch { await sleep(${String(ms)}); } }
  }`;

const lifetime = (more: string, ms = 2000) => retriesIn(`${waiting(ms)}\n${more}`)[0]?.lifetime;

describe('the lifetime of a retry loop', () => {
  it.each([
    ['at module level', 'await ready();'],
    ['by a function called at module level', 'async function open() { await ready(); } open().catch(() => process.exit(1));'],
    ['by startServer', 'export async function startServer() { await ready(); }'],
    [
      'through a constructor that runs at module level',
      'class Service { constructor() { void this.open(); } async open() { await ready(); } } new Service();',
    ],
    [
      'in a start-up loop with a done flag',
      'let done = false; async function open() { while (!done) { await ready(); done = check(); } } await open();',
    ],
    [
      'in another start-up retry loop',
      'async function open() { for (;;) { try { await ready(); return; } catch { await sleep(5000); } } } await open();',
    ],
    ['in a promise chain at module level', 'ready().then(() => log());'],
  ])('is start when called %s', (_name, more) => {
    expect(lifetime(more)).toBe('start');
  });

  it('is start when another file calls it at module level', () => {
    expect(retryIn(waiting(2000), { 'main.ts': "import { ready } from './service';\nvoid ready();" }).lifetime).toBe('start');
  });

  it.each([
    ['in a request', 'createServer(async () => { await ready(); }).listen(80);'],
    ['for an event as well', "await ready(); client.on('close', () => { void ready(); });"],
    ['by a timer as well', 'await ready(); setInterval(() => { void ready(); }, 60000);'],
    [
      'by a function that reruns on a close event',
      'await open(); async function open() { await ready(); client.on("close", () => { sleep(1000).then(() => { void open(); }); }); }',
    ],
    [
      'in a callback passed to a wrapper',
      'const wrapped = (f: () => Promise<void>) => f; export const action = wrapped(async () => { await ready(); });',
    ],
    [
      'in a loop with a stopped flag',
      'let stopped = false; async function open() { while (!stopped) { await ready(); stopped = check(); } } await open();',
    ],
    ['in an endless loop', 'for (;;) { await ready(); await sleep(60000); }'],
    ['by no known caller', ''],
  ])('is not start when called %s', (_name, more) => {
    expect(lifetime(more)).not.toBe('start');
  });

  it('is not start if the delay is only 50 ms', () => {
    expect(lifetime('await ready();', 50)).not.toBe('start');
  });
});

describe('retries configured on a client at module level', () => {
  it('do not count as start-up retries', () => {
    const text =
      "import axios from 'axios'; import axiosRetry from 'axios-retry'; const users = axios.create(); axiosRetry(users, { retries: 3, retryDelay: () => 1000 });";
    expect(retryIn(text).lifetime).not.toBe('start');
  });
});

import { describe, expect, it } from 'vitest';
import type { Judgement } from '../../rules/shared/core/finding.ts';
import { fixedText, judgeText } from '../support/suggestions.ts';

const DEPENDENCIES = { axios: '1.7.0', got: '14.4.0', ioredis: '5.4.1', pg: '8.13.0', 'p-retry': '6.2.1', bullmq: '5.60.0', ky: '1.14.3' };
const HEADER = `
import axios from 'axios';
import axiosRetry from 'axios-retry';
import got from 'got';
import ky from 'ky';
import needle from 'needle';
import Redis from 'ioredis';
import pRetry from 'p-retry';
import request from 'request';
import { Pool } from 'pg';
import { Queue } from 'bullmq';
const url = process.env.API_URL;
const load = () => fetch(url, { signal: AbortSignal.timeout(900) });
`;

function findingIn(rule: string, code: string, versions: object = {}): Judgement | undefined {
  return judgeText(rule, HEADER + code, { ...DEPENDENCIES, ...versions }).find(({ verdict }) => verdict === 'breaks');
}

/** In a case, `«new»` is inserted and `«old→new»` replaced. A case without marks is reported and has no edit. */
function cases(rule: string, marked: readonly string[]): void {
  it.each(marked)('%s', (code) => {
    const mark = /«(?:([^«»→]*)→)?([^«»→]*)»/g;
    const [before, after] = [code.replace(mark, '$1'), code.replace(mark, '$2')];
    const finding = findingIn(rule, before);
    expect(finding).toBeDefined();
    expect(fixedText(HEADER + before, finding)?.slice(HEADER.length) ?? before).toBe(after);
    expect(findingIn(rule, after) === undefined).toBe(before !== after);
  });
}

const inFunction = (body: string): string => `export async function run() { ${body}; }`;

describe('require-timeout', () => {
  cases(
    'require-timeout',
    [
      'await axios({ url«, timeout: 30000» })',
      'await axios({ url«, timeout: 30000» }, { timeout: 100 })',
      'await axios(url«, { timeout: 30000 }»)',
      'await axios.get(url, { timeout: «0→5000» })',
      'await axios.get(url, { timeout: «undefined→30000» })',
      'await axios.post(url«, undefined, { timeout: 30000 }»)',
      'const config = { url }; await axios(«config→{ ...config, timeout: 30000 }»)',
      'const base = { timeout: 0 }; await axios.get(url, { ...base«, timeout: 5000» })',
      'const NONE = 0; await axios.get(url, { timeout: NONE })',
      'request({ url«, timeout: 30000» }, () => {})',
      'request(url, () => {})',
      "await needle('post', url, { name: 'a' }«, { response_timeout: 30000 }»)",
      "await needle('get', url, { name: 'a' })",
      'await got(url, { timeout: { connect: 100«, request: 30000» } })',
      'const timeout = { connect: 100 }; await got(url, { timeout«: { ...timeout, request: 30000 }» })',
      'const init = { method: "GET" }; await fetch(url, «init→{ ...init, signal: AbortSignal.timeout(30000) }»)',
      'await fetch(url, { signal: new AbortController().signal })',
      'await fetch(new Request(url, { signal: new AbortController().signal }))',
      'return new Redis(url«, { commandTimeout: 5000 }»)',
      'const config = { db: 1 }; return new Redis(«config→{ ...config, commandTimeout: 5000 }»)',
      'return new Pool({ connectionTimeoutMillis: 900«, query_timeout: 5000» })',
      'return new Pool({ query_timeout: «0→5000, connectionTimeoutMillis: 5000» })',
    ].map(inFunction),
  );
  cases('require-timeout', [
    'export const run = (timeout: number) => axios.get(url)',
    'export const make = (more) => axios.create({ «timeout: 30000, »baseURL: url, ...(more ?? {}) })',
    'export const connect = (more) => new Redis(url, { lazyConnect: true, ...(more ?? {}) })',
  ]);
});

describe('no-ineffective-timeout', () => {
  cases(
    'no-ineffective-timeout',
    [
      'await fetch(url, { «timeout: 3000→signal: AbortSignal.timeout(3000)» })',
      'const timeout = 30 * 1000; await fetch(url, { «timeout→signal: AbortSignal.timeout(timeout)» })',
      'await axios.get(url, { timeout: «10→10000» })',
      'await fetch(url, { timeout: 5 })',
      'await fetch(url, { timeout: 3000, signal: new AbortController().signal })',
      'const init = { timeout: 3000 }; await fetch(url, init)',
      'await axios.post(url, { timeout: 3000 })',
    ].map(inFunction),
  );
});

describe('require-jitter', () => {
  cases(
    'require-jitter',
    [
      'await pRetry(load«, { randomize: true }»)',
      'await pRetry(load, { retries: 5, randomize: «false→true» })',
      'await ky.get(url, { retry: «5→{ limit: 5, jitter: true }» })',
      'return new Redis({ retryStrategy: (times) => times * 50 })',
    ].map(inFunction),
  );

  it('offers no option that the installed version ignores', () => {
    const code = inFunction("await new Queue('a').add('b', {}, { attempts: 5, backoff: { type: 'exponential', delay: 500 } })");
    expect(findingIn('require-jitter', code)).toHaveProperty('changes');
    expect(findingIn('require-jitter', code, { bullmq: '4.0.0' })).not.toHaveProperty('changes');
  });
});

describe('require-backoff', () => {
  cases(
    'require-backoff',
    [
      'await pRetry(load, { factor: «1→2, maxTimeout: 30000, randomize: true» })',
      'await pRetry(load, { retries: 500, factor: 1 })',
      'await pRetry(load, { minTimeout: 500, maxTimeout: 500 })',
      'axiosRetry(axios, { retries: 4«, retryDelay: axiosRetry.exponentialDelay» })',
      "await new Queue('a').add('b', {}, { attempts: 5, backoff: «500→{ delay: 500, type: 'exponential', jitter: 0.5 }» })",
      "await new Queue('a').add('b', {}, { attempts: 50, backoff: 500 })",
    ].map(inFunction),
  );
});

describe('propagate-deadline', () => {
  cases(
    'propagate-deadline',
    [
      '(signal: AbortSignal) => { await fetch(url«, { signal }»); await axios({ url«, signal» }); }',
      '(options?: { signal?: AbortSignal }) => fetch(url«, { signal: options?.signal }»)',
      '({ signal }: { signal: AbortSignal }) => fetch(url«, { signal }»)',
      '({ id }: { id: string; signal: AbortSignal }) => fetch(url + id)',
      '(signal: AbortSignal) => { for (const signal of [1]) await fetch(url + signal); }',
      '(timeoutMs: number) => axios.get(url«, { timeout: timeoutMs }»)',
      '(timeoutMs = 900) => fetch(url«, { signal: AbortSignal.timeout(timeoutMs) }»)',
      '(timeoutMs?: number) => fetch(url)',
      '(timeoutSeconds: number) => fetch(url)',
      '(signal: AbortSignal) => get(url«, signal»); const get = (to: string, signal?: AbortSignal) => fetch(to, { signal })',
    ].map((fn) => `export const run = async ${fn};`),
  );
});

it.each([
  ['9.0.0', 'AbortSignal.timeout(9000)', 'holds'],
  ['6.2.1', 'AbortSignal.timeout(9000)', 'holds'],
  ['5.1.0', 'AbortSignal.timeout(9000)', 'holds'],
  ['4.6.2', 'AbortSignal.timeout(9000)', 'breaks'],
  ['9.0.0', 'new AbortController().signal', 'breaks'],
  ['9.0.0', 'signal', 'unknown'],
])('endless retries of p-retry %s with %s: %s', (version, signal, verdict) => {
  const code = `export const run = (signal) => pRetry(load, { retries: Infinity, signal: ${signal} });`;
  expect(judgeText('require-retry-limit', HEADER + code, { 'p-retry': version })).toMatchObject([{ verdict }]);
});

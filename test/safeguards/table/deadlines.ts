import type { Safeguard } from '../safeguard.ts';

/** The name of the option, library function or project helper that applies the timeout. */
const NAME = /^[\w$.()]+$/;

const requireTimeout: readonly Safeguard[] = [
  {
    rule: 'require-timeout',
    reason: NAME,
    code: `
      import axios from 'axios';
      export const search = (url: string, term: string) => axios.post(url, { term }, { timeout: 3000 });`,
    twins: [
      { fault: 'in the payload', replace: { '{ term }, { timeout': '{ term, timeout' }, verdict: 'breaks' },
      { fault: 'in the payload', replace: { 'timeout: 3000': 'headers: { timeout: 3000 }' }, verdict: 'breaks' },
      { fault: 'ineffective value', replace: { '3000': '0' }, verdict: 'breaks' },
      { fault: 'never read', replace: { timeout: 'timeoutMs' }, verdict: 'breaks' },
    ],
  },
  {
    rule: 'require-timeout',
    reason: NAME,
    code: `
      import axios from 'axios';
      axios.defaults.timeout = 3000;
      const api = axios.create({ baseURL: process.env.STOCK_URL }); // site
      export const stock = () => api.get('/stock');`,
    twins: [
      {
        fault: 'too late',
        replace: { 'axios.defaults.timeout = 3000;': '', 'export const': 'axios.defaults.timeout = 3000; export const' },
        verdict: 'breaks',
      },
    ],
  },
  {
    rule: 'require-timeout',
    reason: NAME,
    code: `
      import https from 'node:https';
      export function ping(url: string, done: () => void) {
        const request = https.get(url, { timeout: 3000 }, done);
        request.on('timeout', () => request.destroy());
      }`,
    twins: [
      { fault: 'never read', replace: { 'request.destroy()': "console.warn('slow')" }, verdict: 'breaks' },
      { fault: 'never changed', replace: { 'request.destroy()': 'request.end()' }, verdict: 'breaks' },
    ],
  },
  {
    rule: 'require-timeout',
    reason: NAME,
    code: `
      function withTimeout<T>(task: Promise<T>, ms: number) {
        return new Promise<T>((resolve, reject) => {
          const timer = setTimeout(() => reject(new Error('late')), ms);
          task.then(resolve, reject).finally(() => clearTimeout(timer));
        });
      }
      export const stock = async (url: string) => withTimeout(fetch(url), 3000);`,
    twins: [
      { fault: 'too late', replace: { 'fetch(url)': 'await fetch(url)' }, verdict: 'breaks' },
      { fault: 'never read', replace: { "reject(new Error('late'))": "console.warn('late')" }, verdict: 'breaks' },
      { fault: 'never changed', replace: { '.finally(() => clearTimeout(timer))': '; clearTimeout(timer)' }, verdict: 'breaks' },
    ],
  },
  {
    rule: 'require-timeout',
    reason: NAME,
    code: `
      import { timeout, TimeoutStrategy } from 'cockatiel';
      const policy = timeout(3000, TimeoutStrategy.Cooperative);
      export const stock = (url: string) => policy.execute(({ signal }) => fetch(url, { signal }));`,
    twins: [{ fault: 'never read', replace: { 'url, { signal }': 'url' }, verdict: 'breaks' }],
  },
  {
    rule: 'require-timeout',
    reason: 'statement_timeout in the connection URL',
    code: `
      import postgres from '@prisma/orm-postgres/runtime';
      const db = postgres({ url: 'postgres://db/shop?statement_timeout=5000' }); // site
      export const products = () => db.orm.public.Product.all();`,
    twins: [
      { fault: 'ineffective value', replace: { '=5000': '=0' }, verdict: 'breaks' },
      { fault: 'never read', replace: { statement_timeout: 'socket_timeout' }, verdict: 'breaks' },
    ],
  },
  {
    rule: 'require-timeout',
    reason: 'an abort signal',
    code: `
      export async function stock(url: string) {
        const controller = new AbortController();
        const timer = setTimeout(() => controller.abort(), 3000);
        try {
          return await fetch(url, { signal: controller.signal });
        } finally {
          clearTimeout(timer);
        }
      }`,
    twins: [
      { fault: 'another key', replace: { 'controller.signal': 'new AbortController().signal' }, verdict: 'breaks' },
      { fault: 'never changed', replace: { 'controller.abort()': 'controller.abort' }, verdict: 'breaks' },
      { fault: 'in the payload', replace: { 'signal: controller.signal': 'headers: { signal: controller.signal }' }, verdict: 'breaks' },
      { fault: 'never changed', replace: { 'return await': 'return' }, verdict: 'unknown' },
      {
        fault: 'too late',
        replace: {
          'const timer = setTimeout(() => controller.abort(), 3000);': '',
          'clearTimeout(timer)': 'setTimeout(() => controller.abort(), 3000)',
        },
        verdict: 'breaks',
      },
    ],
  },
  {
    rule: 'require-timeout',
    reason: 'an abort signal',
    code: `
      const options = () => ({ signal: AbortSignal.timeout(3000) });
      export const stock = (url: string) => fetch(url, options());`,
    twins: [{ fault: 'never changed', replace: { 'options = () =>': 'options =', 'options()': 'options' }, verdict: 'unknown' }],
  },
  {
    rule: 'require-timeout',
    reason: /^AbortSignal\.any over AbortSignal\.timeout,/,
    code: `
      const shutdown = new AbortController();
      export function stock(url: string) {
        const limit = AbortSignal.timeout(3000);
        return fetch(url, { signal: AbortSignal.any([shutdown.signal, limit]) });
      }`,
    twins: [
      { fault: 'never read', replace: { ', limit]': ']' }, verdict: 'breaks' },
      { fault: 'never read', replace: { 'AbortSignal.any([shutdown.signal, limit])': 'shutdown.signal ?? limit' }, verdict: 'breaks' },
    ],
  },
  {
    rule: 'require-timeout',
    reason: 'a fetch with a timeout',
    code: `
      import { createClient } from '@supabase/supabase-js';
      const timed = (url: string, init: RequestInit) => fetch(url, { ...init, signal: AbortSignal.timeout(3000) });
      const db = createClient(process.env.DB_URL, 'key', { global: { fetch: timed } });
      export const stock = async () => await db.from('stock').select();`,
    twins: [
      {
        fault: 'never read',
        replace: { 'fetch(url, { ...init, signal: AbortSignal.timeout(3000) })': 'fetch(url)', 'fetch: timed': 'fetch' },
        verdict: 'breaks',
      },
    ],
  },
  {
    rule: 'require-timeout',
    reason: 'a race with a timer',
    code: `
      export async function stock(url: string) {
        const late = new Promise((_, reject) => setTimeout(() => reject(new Error('late')), 3000));
        const reply = fetch(url);
        return Promise.race([reply, late]);
      }`,
    twins: [
      { fault: 'too late', replace: { 'fetch(url)': 'await fetch(url)' }, verdict: 'breaks' },
      { fault: 'too late', replace: { return: 'await reply; return' }, verdict: 'breaks' },
      { fault: 'never read', replace: { 'Promise.race': 'Promise.any' }, verdict: 'breaks' },
      {
        fault: 'never read',
        replace: { 'return Promise.race([reply, late])': 'Promise.race([reply, late]); return await reply' },
        verdict: 'breaks',
      },
      { fault: 'never changed', replace: { "reject(new Error('late'))": "new Error('late')" }, verdict: 'breaks' },
      { fault: 'never changed', replace: { 'late = new': 'late = () => new' }, verdict: 'breaks' },
    ],
  },
  {
    rule: 'require-timeout',
    reason: /^(?:a timer next to the call|(?:a helper|an operator) with a timer)$/,
    code: `
      export const stock = (url: string) => new Promise((resolve, reject) => {
        const timer = setTimeout(() => reject(new Error('late')), 3000);
        fetch(url).then(resolve, reject).finally(() => clearTimeout(timer));
      });`,
    twins: [
      { fault: 'never read', replace: { "reject(new Error('late'))": "console.warn('late')" }, verdict: 'breaks' },
      { fault: 'never changed', replace: { '() => clearTimeout(timer)': 'clearTimeout(timer)' }, verdict: 'breaks' },
    ],
  },
  {
    rule: 'require-timeout',
    reason: 'every known call has its own timeout',
    code: `
      import axios from 'axios';
      const api = axios.create({ baseURL: process.env.STOCK_URL }); // site
      export const stock = () => api.get('/stock', { timeout: 3000 });
      export const recount = () => api.post('/recount', null, { timeout: 3000 });`,
    twins: [{ fault: 'in the payload', replace: { 'null, ': '' }, verdict: 'breaks' }],
  },
  {
    rule: 'require-timeout',
    reason: /^the default of .+, [\d.]+ \w+$/,
    code: `
      import ky from 'ky';
      export const stock = (url: string) => ky.get(url, {});`,
    twins: [{ fault: 'ineffective value', replace: { '{}': '{ timeout: false }' }, verdict: 'breaks' }],
  },
  {
    rule: 'require-timeout',
    reason: /^an agent of \S+$/,
    code: `
      import axios from 'axios';
      import { HttpsAgent } from 'agentkeepalive';
      const httpsAgent = new HttpsAgent({});
      export const search = (term: string) => axios.post('https://search.acme.dev', { term }, { httpsAgent }); // site`,
    twins: [{ fault: 'in the payload', replace: { '{ term }, {': '{ term,' }, verdict: 'breaks' }],
  },
];

export const deadlines: readonly Safeguard[] = [
  ...requireTimeout,
  {
    rule: 'no-ineffective-timeout',
    reason: NAME,
    code: `
      import axios from 'axios';
      export const stock = (url: string) => axios(url, { timeout: 3000 });`,
    twins: [{ fault: 'never read', replace: { 'axios(url': 'fetch(url' }, verdict: 'breaks' }],
  },
  ...requireTimeout
    .filter(({ reason }) => reason !== NAME)
    .map(({ reason }) => ({
      rule: 'no-ineffective-timeout',
      reason,
      noTwin: 'It repeats the pass of require-timeout, whose twins apply.',
    })),
  {
    rule: 'propagate-deadline',
    reason: /^it gets \S+$/,
    code: `
      import axios from 'axios';
      export async function search(url: string, term: string, signal: AbortSignal) {
        return await axios.post(url, { term }, { signal });
      }`,
    twins: [
      { fault: 'in the payload', replace: { '{ term }, {': '{ term,' }, verdict: 'breaks' },
      { fault: 'in the payload', replace: { '{ signal }': '{ params: { signal } }' }, verdict: 'breaks' },
      { fault: 'never read', replace: { '{ signal }': '{ abortSignal: signal }' }, verdict: 'breaks' },
      { fault: 'in the payload', replace: { '{ term }, { signal }': '{ term, signal }, { timeout: 3000 }' }, verdict: 'breaks' },
      { fault: 'another key', replace: { '{ signal }': '{ signal: new AbortController().signal }' }, verdict: 'unknown' },
    ],
  },
  {
    rule: 'propagate-deadline',
    reason: /^it gets \S+$/,
    code: `
      const send = (query: object, signal?: AbortSignal) => fetch(process.env.SEARCH_URL, { body: JSON.stringify(query), signal });
      export async function search(term: string, signal: AbortSignal) {
        return await send({ term }, signal); // site
      }`,
    twins: [{ fault: 'in the payload', replace: { '{ term }, signal': '{ term, signal }' }, verdict: 'breaks' }],
  },
  {
    rule: 'propagate-deadline',
    reason: /^it gets \S+$/,
    code: `
      import axios from 'axios';
      export async function search(url: string, term: string, timeout: number) {
        return await axios.post(url, { term }, { timeout });
      }`,
    // The server may honour a time in the request.
    twins: [{ fault: 'in the payload', replace: { '{ term }, {': '{ term,' }, verdict: 'unknown' }],
  },
  {
    rule: 'propagate-deadline',
    reason: /^it gets \S+$/,
    code: `
      export async function stock(url: string, options: { signal: AbortSignal }) {
        return await fetch(url, { signal: AbortSignal.timeout(3000), ...options });
      }`,
    twins: [{ fault: 'inverted', replace: { ', ...options': '', 'url, {': 'url, { ...options,' }, verdict: 'unknown' }],
  },
  {
    rule: 'propagate-deadline',
    reason: /^it gets \S+$/,
    code: `
      import axios from 'axios';
      export async function follow(url: string, deadline: number) {
        const left = deadline - Date.now();
        const { data } = await axios.get(url, { timeout: left });
        return await axios.get(data.next, { timeout: deadline - Date.now() });
      }`,
    twins: [{ fault: 'never changed', replace: { 'timeout: deadline - Date.now()': 'timeout: left' }, verdict: 'unknown' }],
  },
  {
    rule: 'no-timeout-inversion',
    reason: /^at most .+ inside .+$/,
    code: `
      import axios from 'axios';
      import pRetry from 'p-retry';
      import pTimeout from 'p-timeout';
      const api = axios.create({ baseURL: process.env.STOCK_URL, timeout: 2000 });
      export const stock = () => pTimeout(pRetry(() => api.get('/stock'), { retries: 1, minTimeout: 100 }), { milliseconds: 5000 });`,
    twins: [{ fault: 'never read', replace: { retries: 'maxRetries' }, verdict: 'breaks' }],
  },
  { rule: 'no-timeout-inversion', reason: 'nothing inside has its own timeout', noTwin: 'There is no inner timeout to disable.' },
];

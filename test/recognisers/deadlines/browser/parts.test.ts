import { describe, expect, test } from 'vitest';
import { onServer } from '../../../../src/engine/index.ts';
import { sitesOf } from '../../../../src/recognisers/index.ts';
import { programOf } from '../../../support/program.ts';

/** Lines of the deadlines that are judged on the server. */
function served(text: string, more: Readonly<Record<string, string>> = {}): readonly number[] {
  return onServer(sitesOf(programOf({ 'a.ts': text, ...more }), 'a.ts')).deadlines.map(({ location }) => location.start.line);
}

describe('browser-only code', () => {
  test('includes components and hooks that call React hooks, and their nested functions', () => {
    const page = `import { useState } from 'react';
export async function loader() { return fetch('http://orders/1'); }
export default function Page() {
  const [open, setOpen] = useState(false);
  const save = async () => { await fetch('http://orders/2'); };
}
export function useOrders() { useEffect(() => { fetch('http://orders/3'); }); }`;
    expect(served(page)).toEqual([2, 7]);
    expect(served(page.replace('useState }', 'useState, useEffect }'))).toEqual([2]);
  });

  test('includes componentDidMount, but not a static method of the component', () => {
    expect(
      served(`import { Component } from 'inferno';
export class Picker extends Component {
  async componentDidMount() { await fetch('http://orders/1'); }
  static async fetchInitialData() { return fetch('http://orders/2'); }
}`),
    ).toEqual([4]);
  });

  test('includes functions that read DOM globals unguarded, and their unconditional callers', () => {
    const page = `function headers() { const token = window?.localStorage.getItem('token') || undefined; return { token }; }
function signed() { return { ...headers(), at: 1 }; }
export const orders = () => fetch('http://orders/1', { headers: signed() });
export const prices = (all) => fetch('http://orders/2', { headers: all ? signed() : {} });`;
    expect(served(page)).toEqual([4]);
    expect(served(`${page} export const onServer = typeof window === 'undefined';`)).toEqual([4]);
    expect(served(page.replace('{ const token', "{ if (typeof window === 'undefined') return {}; const token"))).toEqual([3, 4]);
  });

  test('excludes async server components and callers of functions that are only named like hooks', () => {
    const page = `import { useTranslations } from 'next-intl';
import React from 'react';
export default async function Page() { const t = useTranslations(); return fetch('http://orders/1'); }
export const start = () => { app.useGlobalPipes(); return fetch('http://orders/2'); };`;
    expect(served(page)).toEqual([3, 4]);
    expect(
      served(`import { useServer } from 'graphql-ws'; export function start() { useServer({}); return fetch('http://orders/1'); }`),
    ).toEqual([1]);
  });

  test('excludes node-fetch with credentials, unless the URL uses window', () => {
    const text = `import fetch from 'node-fetch';
export const load = (path: string) => fetch(BASE + path, { credentials: 'include' });`;
    expect(served(text)).toEqual([2]);
    expect(served(text.replace('BASE', 'window.origin'))).toEqual([]);
  });

  test('excludes requests with credentials that a server route reaches', () => {
    const text = `import axios from 'axios'; import express from 'express';
const api = axios.create({ baseURL: BASE, withCredentials: true });
const load = () => fetch(BASE, { credentials: 'include' });
const poll = () => fetch(BASE, { credentials: 'include' });
express().get('/rates', async (request, response) => response.json([await load(), await api.get(BASE)]));
setInterval(poll, 1000);`;
    expect(served(text).filter((line) => line < 5)).toEqual([2, 3]);
  });

  test('includes requests that send browser cookies', () => {
    const text = `import axios from 'axios';
export const load = (path: string) => fetch(BASE + path, { method: 'POST', credentials: 'include' });
export const read = (path: string) => axios.get(BASE + path, { withCredentials: true });
export const save = (path: string) => fetch(BASE + path, { method: 'POST', credentials: 'omit' });
export const list = (path: string, credentials: RequestCredentials) => fetch(BASE + path, { credentials });
export const api = axios.create({ baseURL: BASE, withCredentials: true });
export const other = axios.create({ baseURL: BASE });`;
    expect(served(text)).toEqual([4, 5, 7]);
  });

  test('excludes requests with credentials that set a Cookie header or whose file imports server code', () => {
    expect(
      served(
        `export const load = (path: string, request: Request) => fetch(BASE + path, { credentials: 'include', headers: { Cookie: request.headers.get('Cookie') ?? '' } });`,
      ),
    ).toEqual([1]);
    expect(
      served(`import axios from 'axios';
import { env } from './env.server';
export const read = (path: string) => axios.get(env.orders + path, { withCredentials: true });`),
    ).toEqual([3]);
    expect(
      served(`import axios from 'axios';
import { Pool } from 'pg';
export const api = axios.create({ withCredentials: true });`),
    ).toEqual([3]);
    expect(
      served(`import axios from 'axios';
import path from 'node:path';
import type { Pool } from 'pg';
export const api = axios.create({ withCredentials: true });`),
    ).toEqual([]);
  });

  test('includes clientLoader and clientAction, but not loader', () => {
    expect(
      served(`export async function clientLoader() { return fetch(BASE + '/1'); }
export const clientAction = async () => fetch(BASE + '/2');
export const loader = async () => fetch(BASE + '/3');`),
    ).toEqual([3]);
  });

  test('includes requests to a URL without a host', () => {
    const text = `const BASE = '/api/orders';
fetch('/api/orders');
fetch(\`/api/orders/\${id}\`);
fetch(\`\${BASE}/\${id}\`, { method: 'DELETE' });
fetch(\`\${host}/api/orders\`);
fetch('//orders/1');`;
    expect(served(text)).toEqual([5, 6]);
  });

  test('includes axios requests whose baseURL has no host', () => {
    const text = `import axios from 'axios';
import { path } from './routes';
export const one = (id: string) => axios.get(path(id), { baseURL: '/api/v1' });
export const two = (id: string) => axios.get(path(id), { baseURL: process.env.ORDERS });
export const all = () => axios.get('http://orders/1', { baseURL: '/api/v1' });`;
    expect(served(text)).toEqual([4, 5]);
    expect(
      served(
        `import axios from 'axios'; import { path } from './routes'; axios.defaults.baseURL = '/api/v1';\nexport const one = (id: string) => axios.get(path(id));`,
      ),
    ).toEqual([]);
  });

  test('includes relative axios URLs, unless an option, a default or an interceptor adds a base URL', () => {
    const text = `import axios from 'axios';
export const one = (id: string) => axios.get(\`/api/orders/\${id}\`);
export const save = (id: string, order: object) => axios.post('/api/orders', order);
export const two = (id: string) => axios.get(\`/api/orders/\${id}\`, { baseURL: process.env.ORDERS });
export const all = () => axios.get('http://orders/1');`;
    expect(served(text)).toEqual([4, 5]);
    expect(served(`${text}\naxios.defaults.baseURL = process.env.ORDERS;`)).toEqual([2, 3, 4, 5]);
    expect(served(`${text}\naxios.interceptors.request.use((config) => ({ ...config, url: process.env.ORDERS + config.url }));`)).toEqual([
      2, 3, 4, 5,
    ]);
  });

  test('includes a relative URL passed to a fetch wrapper', () => {
    const request = `export const request = (path: string, init?: RequestInit) => fetch(path, init);`;
    expect(
      served(`import { request } from './request';\nrequest('/api/orders');\nrequest('http://orders/1');`, { 'request.ts': request }),
    ).toEqual([3]);
  });
});

test('a bundled file is not a remote call', () => {
  expect(served(`fetch(new URL('../fonts/mono.ttf', import.meta.url));\nfetch(new URL('/fonts/mono.ttf', host));`)).toEqual([2]);
  expect(
    served(`fetch(new URL('@/fonts/mono.ttf', import.meta.url));\nfetch(new URL('https://fonts.acme.dev/mono.ttf', import.meta.url));`),
  ).toEqual([2]);
});

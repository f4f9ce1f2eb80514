import { expect, it } from 'vitest';
import { raised } from '../../support/rules/raised.ts';

const wrapper = (headers: string): string => `import { signer, headerName } from 'signing';
  export async function request(method, path, body, extra) {
    for (let attempt = 0; ; attempt++) {
      try { return await fetch('https://desk.acme.io' + path, { method, headers: ${headers}, body: JSON.stringify(body) }); }
      catch (error) { if (attempt >= 3) throw error; }
    }
  }`;
const SIGNED = '{ ...(await signer.headers()) }';
const route = (call: string): string => `app.post('/', ({ body: { title, id } }) => ${call});`;
const CREATE = route("request('POST', '/tickets', { title })");

it.each([
  ['a spread', SIGNED, CREATE, ['retried-write']],
  ['a computed name', '{ [headerName]: signer.next() }', CREATE, ['retried-write']],
  ['two writes', SIGNED, CREATE + route("request('POST', '/orders', { title })"), ['retried-write']],
  ['a read', SIGNED, route("request('GET', '/tickets')"), []],
  ['a search', SIGNED, route("request('POST', '/tickets/search', { title })"), []],
  ['an id in the body', SIGNED, route("request('POST', '/tickets', { id, title })"), []],
  [
    'a key beside it',
    '{ ...(await signer.headers()), ...extra }',
    route("request('POST', '/tickets', { title }, { 'Idempotency-Key': id })"),
    [],
  ],
  ['a caller that turns the retry off', SIGNED, route("request('POST', '/tickets', { title }, { retries: 0 })"), []],
])('judges a wrapper with unresolved headers: %s', async (_name, headers, calls, expected) => {
  expect(await raised('require-idempotency-key', wrapper(headers) + calls)).toEqual(expected);
});

it('asks once about an imported wrapper, however many callers write', async () => {
  const code = `import { request } from './request'; ${CREATE} ${route("request('POST', '/orders', { title })")}`;
  expect(await raised('require-idempotency-key', code, { 'src/request.ts': wrapper(SIGNED) })).toEqual(['retried-write']);
});

it('asks about a wrapper around a client that retries', async () => {
  const code = `import got from 'got'; import { signer } from 'signing';
    const desk = got.extend({ retry: { limit: 3, methods: ['GET', 'POST'] } });
    const request = (method, path, json) => desk(path, { method, json, headers: { ...signer.headers() } }); ${CREATE}`;
  expect(await raised('require-idempotency-key', code)).toEqual(['retried-write']);
});

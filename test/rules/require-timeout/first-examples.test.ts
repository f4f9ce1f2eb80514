import { describe, expect, it } from 'vitest';
import { check, answers, inFunction } from '../../support/rules/first-examples.ts';

describe('a module that is not imported', () => {
  const get = inFunction(`return axios.get('https://rates.example.com');`);
  answers('require-timeout', [
    ['finding', get],
    ['finding', inFunction('return axios.get(`${id}/rates`);')],
    ['hotspot', inFunction('return axios.get(`/rates/${id}`);')],
    ['finding', `declare const axios: any; ${get}`],
    ['finding', get.replace('axios', 'got')],
    ['finding', get.replace('axios', 'superagent')],
    ['finding', get.replace('axios', 'https')],
    ['nothing', `axios.defaults.timeout = 2000; ${get}`],
    ['nothing', inFunction('return axios.get(id, { timeout: 2000 });')],
    ['hotspot', inFunction(`return axios.get('/rates');`)],
    ['hotspot', get.replace('(id,', '(axios,')],
    ['hotspot', `axios = configured(); ${get}`],
    ['hotspot', `import type { AxiosInstance } from 'axios'; declare const axios: AxiosInstance; ${get}`],
  ]);

  it.each([`require('axios').create({ timeout: 2000 })`, 'configured()'])('respects a global set to %s', async (client) => {
    expect((await check('require-timeout', get, { 'boot.ts': `globalThis.axios = ${client};` })).findings).toEqual([]);
  });
});

describe('a request builder that is not awaited', () => {
  it.each([
    ['call', '.end((error, response) => done(error, response.body))'],
    ['call', `.set('Accept', 'text/csv').end(done)`],
    ['call', `.set('Accept', 'text/csv').then((response) => done(response))`],
    ['letGo', '.end()'],
    ['letGo', '.end((error) => console.error(error))'],
  ])('gets the message %s for %s', async (expected, chain) => {
    const source = `import superagent from 'superagent'; export function load(url, done) { superagent.get(url)${chain}; }`;
    const { findings } = await check('require-timeout', source);
    expect(findings).toMatchObject([{ messageId: expected, severity: expected === 'call' ? 'high' : 'medium' }]);
  });
});

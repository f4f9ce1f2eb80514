import { expect, it } from 'vitest';
import { reported } from '../../support/reported.ts';

const MANIFEST = { 'package.json': '{ "dependencies": { "stripe": "17.7.0", "axios": "1.7.0", "p-retry": "7.0.0" } }' };
const IMPORTS = "import axios from 'axios'; import pRetry from 'p-retry'; import Stripe from 'stripe'; const stripe = new Stripe('key');";
const loop = (name: string, call: string, retryIf: string) => `export async function ${name}(id) {
  for (let attempt = 0; attempt < 4; attempt++) {
    try { return await ${call}; } catch (error) { if (!(${retryIf})) throw error; }
  }
  throw new Error('no attempts left');
}`;

it.each([
  ['nothing', 'error instanceof Stripe.errors.StripeRateLimitError'],
  ['nothing', "error.type === 'StripeRateLimitError'"],
  ['nothing', 'error.statusCode === 429'],
  ['finding', 'error.statusCode === 429 || error.statusCode >= 500'],
  ['finding', "error.statusCode === 429 || error.code === 'ECONNRESET'"],
  ['finding', "error.type !== 'StripeRateLimitError'"],
])('gives %s around stripe for a retry on %s', async (result, retryIf) => {
  const call = 'stripe.invoices.retrieve(id)';
  const withLibrary = `export const load = (id) => pRetry(() => ${call}, { retries: 3, shouldRetry: ({ error }) => ${retryIf} });`;
  expect(await reported('no-nested-retry', IMPORTS + loop('load', call, retryIf), MANIFEST)).toBe(result);
  expect(await reported('no-nested-retry', IMPORTS + withLibrary, MANIFEST)).toBe(result);
});

it.each([
  ['nothing', 'error.response?.status === 429'],
  ['finding', 'error.response?.status === 503'],
  ['finding', '!error.response || error.response.status === 429'],
])('gives %s around a retry of outages for a retry on %s', async (result, retryIf) => {
  const inner = loop('request', 'axios.get(`https://a.acme.dev/${id}`)', '!error.response || error.response.status >= 500');
  expect(await reported('no-nested-retry', IMPORTS + inner + loop('load', 'request(id)', retryIf), MANIFEST)).toBe(result);
});

import { describe, expect, it } from 'vitest';
import type { Review } from '../../src/index.ts';
import { reviewOf, route, server, type Files } from './support.ts';

const peersOf = ({ serviceDependencies }: Review): string[] => serviceDependencies.map(({ peer }) => peer);

describe('a store that is known by a method', () => {
  const lock = JSON.stringify({ lockfileVersion: 3, packages: { '': {}, 'node_modules/mongodb': { version: '6.3.0' } } });

  it.each([
    ['{ email: 1 }', { mongodb: '^6.0.0' }, ['MongoDB']],
    ['{ email: 1 }', { mongodb: 'latest' }, ['MongoDB']],
    ['{ email: 1 }', { mongoose: '^8.0.0' }, ['MongoDB']],
    ['{ email: 1 }', {}, []],
    ['{ where: { email: 1 } }', { mongodb: '^6.0.0' }, []],
  ])('findOne(%s) with the dependencies %j is %j', async (filter, dependencies, peers) => {
    const files = server('api', route('/a', `req.riders.findOne(${filter})`), dependencies);
    expect(peersOf(await reviewOf({ ...files, 'api/package-lock.json': lock }))).toEqual(peers);
  });
});

const riskOf = async (files: Files, id: string) => (await reviewOf(files)).systemRisks.find((risk) => risk.id === id);

it.each([
  ['got.post(url)', false],
  ['got.get(url)', true],
  ['got.extend({ timeout: 900 }).post(url)', false],
])('%s is retried by its library: %s', async (call, isRetried) => {
  const code = `import got from 'got';\nconst url = 'https://a.acme.dev';\n${route('/a', call)}`;
  const { serviceDependencies } = await reviewOf(server('api', code, { got: '11.8.6' }));
  expect(serviceDependencies.map(({ retries }) => retries.length > 0)).toEqual([isRetried]);
});

it.each([
  ['authorizeUrl', false],
  ['token', true],
])("Stripe's oauth.%s is a remote call: %s", async (method, isRemote) => {
  const code = `import Stripe from 'stripe';\nconst stripe = new Stripe('key');\n${route('/a', `stripe.oauth.${method}({})`)}`;
  expect((await riskOf(server('api', code, { stripe: '16.0.0' }), 'no-breaker')) !== undefined).toBe(isRemote);
});

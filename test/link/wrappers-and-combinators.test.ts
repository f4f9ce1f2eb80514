import { describe, expect, it } from 'vitest';
import { sitesOf } from '../../src/recognisers/index.ts';
import { programOf } from '../support/program.ts';
import { entryLatencies } from '../support/entry-latencies.ts';

const sites = (text: string) => sitesOf(programOf({ 'service.ts': text }), 'service.ts');
const route = (head: string, body: string) =>
  entryLatencies({ 'index.ts': `import express from 'express'; ${head}; express().get('/', async () => { ${body} });` }, 'index.ts')[0];

describe('a client behind a wrapper', () => {
  const head = `import { SSMClient, GetParameterCommand } from '@aws-sdk/client-ssm';
    import { Tracer } from '@aws-lambda-powertools/tracer'; import xray from 'aws-xray-sdk'; import { wrap } from 'apm';
    const tracer = new Tracer();
    const traced = (client) => tracer.captureAWSv3Client(client);
    function measured<T>(client: T): T { return wrap(client); }`;
  const requests = (wrapper: string) =>
    route(head, `await ${wrapper}(new SSMClient({ maxAttempts: 1 })).send(new GetParameterCommand({}));`)?.requests ?? 0;

  it.each(['traced', 'measured', 'xray.captureAWSv3Client'])('is followed through %s', (wrapper) => {
    expect(requests(wrapper)).toBe(1);
  });

  it('is not assumed behind any other function', () => {
    expect(requests('wrap')).toBe(0);
  });
});

describe('methods of a Mongoose schema', () => {
  it.each([
    ['schema.statics.build = (fields) => new User(fields)', 'await User.build({}).save()'],
    ['schema.statics = { build: (fields) => new User(fields) }', 'await User.build({}).save()'],
    ['schema.methods.twin = function () { return User.findOne({}); }', 'await new User({}).twin()'],
  ])('follows %s', (method, body) => {
    const head = `import mongoose from 'mongoose'; const schema = new mongoose.Schema({}); ${method};
      const User = mongoose.model('User', schema)`;
    expect(route(head, body)?.requests).toBeGreaterThan(0);
  });
});

describe('the latency of combined observables', () => {
  const head = `import { zip, forkJoin, combineLatest, concat, merge, from, map, lastValueFrom } from 'rxjs';
    const read = (ms: number) => fetch('https://stock.acme.dev', { signal: AbortSignal.timeout(ms) })`;

  it.each([
    ['zip(read(2000), read(3000))', 3000],
    ['zip(from(read(2000)), from(read(3000))).pipe(map(String))', 3000],
    ['forkJoin({ a: read(2000), b: read(3000) })', 3000],
    ['combineLatest([read(2000), read(3000)])', 3000],
    ['concat(read(2000), read(3000))', 5000],
    ['merge(read(2000), read(3000), 1)', 5000],
  ])('%s takes %i ms', (stream, ms) => {
    expect(route(head, `return lastValueFrom(${stream});`)).toMatchObject({ ms, requests: 2 });
  });
});

describe('the growth of a backoff', () => {
  it.each([
    ['new Redis({ retryStrategy: (times) => Math.min(times * 2, 2000) })', 'linear'],
    ['new Redis({ retryStrategy: (times) => 2 ** times })', 'exponential'],
    ['axiosRetry(axios, { retries: 3, retryDelay: axiosRetry.linearDelay() })', 'linear'],
    ['axiosRetry(axios, { retries: 3, retryDelay: axiosRetry.exponentialDelay })', 'exponential'],
  ])('%s is %s', (code, shape) => {
    const { retries } = sites(`import Redis from 'ioredis'; import axios from 'axios'; import axiosRetry from 'axios-retry'; ${code};`);
    expect(retries).toMatchObject([{ delay: { kind: 'growing', shape } }]);
  });
});

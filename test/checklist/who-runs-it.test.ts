import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

async function reviewOf(files: Record<string, string>): Promise<Review> {
  return JSON.parse(
    (await fallacies(scratch({ 'package.json': '{"name":"shop"}', ...files }), 'review', '--format', 'json')).stdout,
  ) as Review;
}

describe('what the review attributes to a service', () => {
  it('blames the worker for a repeated job, even if the producer makes the same write', async () => {
    const { systemRisks } = await reviewOf({
      Procfile: 'web: node web.js\nsender: node sender.js\n',
      'sms.js': `import twilio from 'twilio'; const phone = twilio('a', 'b');
export const text = (to) => phone.messages.create({ to, body: 'hello' });`,
      'web.js': `import express from 'express'; import { Queue } from 'bullmq'; import { text } from './sms.js';
const texts = new Queue('texts', { defaultJobOptions: { attempts: 8 } });
express().post('/later', (req) => texts.add('text', req.body)).post('/now', (req) => text(req.body.to)).listen(80);`,
      'sender.js': `import { Worker } from 'bullmq'; import { text } from './sms.js';
new Worker('texts', async (job) => { await text(job.data.to); });`,
    });
    expect(systemRisks.filter(({ id }) => id === 'duplicate-write').map(({ service }) => service)).toEqual(['sender']);
  });

  it('gives a NestJS application context no routes', async () => {
    const start = (call: string) => `import { NestFactory } from '@nestjs/core'; import { Quotes } from './quotes.ts';\n${call};`;
    const { services } = await reviewOf({
      Procfile: 'web: node main.ts\nbatch: node batch.ts\n',
      'quotes.ts': `import { Controller, Get, Module } from '@nestjs/common';
@Controller('quotes') class QuotesController { @Get() list() { return fetch('https://rates.acme.dev'); } }
@Module({ controllers: [QuotesController] }) export class Quotes {}`,
      'main.ts': start('const app = await NestFactory.create(Quotes); await app.listen(80)'),
      'batch.ts': start('await NestFactory.createApplicationContext(Quotes)'),
    });
    const routes = services.map(({ name, entryPoints }) => `${name}: ${entryPoints.map((entry) => entry.name).join()}`);
    expect(routes.sort()).toEqual(['batch: ', 'shop: GET /quotes']);
  });

  it('gives a NestJS microservice its gRPC methods, and no HTTP route', async () => {
    const start = (call: string) => `import { NestFactory } from '@nestjs/core'; import { Stock } from './stock.ts';
const app = await NestFactory.${call}; await app.listen(80);`;
    const { services, serviceDependencies } = await reviewOf({
      Procfile: 'web: node main.ts\nrpc: node rpc.ts\n',
      'stock.ts': `import { Controller, Get, Module } from '@nestjs/common'; import { GrpcMethod } from '@nestjs/microservices';
@Controller() class Shelves { @Get() list() { return fetch('https://photos.acme.dev'); }
@GrpcMethod('Stock', 'Count') count() { return fetch('https://depot.acme.dev'); } }
@Module({ controllers: [Shelves] }) export class Stock {}`,
      'main.ts': start('create(Stock)'),
      'rpc.ts': start('createMicroservice(Stock, options)'),
    });
    const names = (service: string) => services.find(({ name }) => name === service)?.entryPoints.map(({ name }) => name);
    expect(names('shop')).toContain('GET /');
    expect(names('rpc')).toEqual([expect.stringMatching(/^GrpcMethod/)]);
    expect(serviceDependencies.filter(({ service }) => service === 'rpc').map(({ peer }) => peer)).toEqual(['depot.acme.dev']);
  });

  it.each([
    ['unstable_localLink({ router })', false],
    ['loggerLink(), inProcess(router)', false],
    ["httpLink({ url: 'https://api.acme.dev' })", true],
    ['() => ({ op }) => bridge.send(op)', true],
  ])('lists the peer of a tRPC client only if its link can leave the process: %s', async (links, hasPeer) => {
    const { serviceDependencies } = await reviewOf({
      'main.ts': `import { createTRPCClient, httpLink, loggerLink, unstable_localLink } from '@trpc/client';
import { callTRPCProcedure } from '@trpc/server';
const inProcess = (router) => () => ({ op }) => callTRPCProcedure({ router, path: op.path });
await createTRPCClient({ links: [${links}] }).total.query();`,
    });
    expect(serviceDependencies.length > 0).toBe(hasPeer);
  });

  it('shows no offset for a polled table without a name', async () => {
    const { workers = [] } = await reviewOf({
      'main.ts': `import { MongoClient } from 'mongodb'; const db = new MongoClient(process.env.DB).db();
setInterval(async () => { await db.collection(process.argv[2]).find({ status: 'pending' }).toArray(); }, 1000);`,
    });
    expect(workers.map(({ name, driver }) => [name, driver.at(-1)?.text])).toEqual([['poll', 'polls table']]);
  });
});

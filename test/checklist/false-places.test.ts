import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { listed, serviceWith } from '../support/inventory.ts';
import { fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';

type Source = Parameters<typeof serviceWith>[0];

const service = (setup: string, body: string) => `import express from 'express';
import { PrismaClient } from '@prisma/client';
const db = new PrismaClient();
${setup}
async function run(id) { ${body} }
express().post('/run', async (req, res) => res.json(await run(req.body.id))).listen(80);`;
const SAVE = 'await db.sailing.create({ data: { id } });';

async function checked(source: Source): Promise<string> {
  return (await fallacies(serviceWith(source), 'check', '--preset', 'all', '--show', 'hotspots', '--format', 'json', '--no-cache')).stdout;
}

async function reviewOf(source: Source): Promise<Review> {
  const review = JSON.parse((await fallacies(serviceWith(source), 'review', '--format', 'json', '--no-cache')).stdout) as Review;
  expect(violations('review', review)).toEqual([]);
  return review;
}

const placesOf = ({ pageQuestions }: Review, question: string) =>
  pageQuestions.filter(({ id }) => id === question).flatMap(({ places }) => places.map(({ text }) => text));

describe('a POST that is named as a read', () => {
  const post = (name: string, path: string) =>
    `async function ${name}(path) { await fetch(\`https://harbour.acme.dev${path}\`, { method: 'POST', body: '{}' }); }`;

  it.each([
    ['fetchTimetable', '/services', 0],
    ['getTimetable', '/services', 0],
    ['bookSailing', '/services', 1],
    ['fetchHarbour', '${path}', 1],
    ['fetchAndBook', '/services', 1],
    ['getReceipt', '/payments', 1],
  ])('pairs `%s` to %s %i times', async (name, path, count) => {
    expect(await listed('separate-writes', service(post(name, path), `await ${name}('/bookings'); ${SAVE}`))).toHaveLength(count);
  });
});

describe('a literal argument', () => {
  it.each([
    ['false', 0],
    ['true', 1],
    ['id.remember', 1],
  ])('pairs a write behind `remember: %s` %i times', async (flag, count) => {
    const load = 'async function load(id, options) { if (options.remember) await db.favourite.create({ data: { id } }); }';
    expect(await listed('separate-writes', service(load, `${SAVE} await load(id, { remember: ${flag} });`))).toHaveLength(count);
  });

  const bySwitch = "switch (kind) { case 'cash': return new Cash(); default: return new Cards(); }";
  const byIf = "if (kind === 'cash') return new Cash(); return new Cards();";
  it.each([
    [bySwitch, "'cash'", false],
    [bySwitch, "'card'", true],
    [bySwitch, 'id.kind', true],
    [byIf, "'cash'", false],
    [byIf, "'card'", true],
  ])('selects the provider in `%s` with %s', async (factory, kind, isRemote) => {
    const setup = `import Stripe from 'stripe'; const stripe = new Stripe(process.env.KEY);
class Cards { async enrol(email) { return (await stripe.customers.create({ email })).id; } }
class Cash { async enrol(email) { return 'cash-' + email; } }
function tillFor(kind) { ${factory} }`;
    const body = `await db.$transaction(async (tx) => { const ref = await tillFor(${kind}).enrol(id); await tx.rider.create({ data: { ref } }); });`;
    const { findings } = JSON.parse(await checked(service(setup, body))) as { findings: { rule: string }[] };
    expect(findings.some(({ rule }) => rule === 'no-remote-call-in-transaction')).toBe(isRemote);
  });
});

describe('who runs background work', () => {
  it.each([
    [['{ transport: Transport.REDIS }'], true],
    [['{ options: { port: 1 } }'], true],
    [['{ transport: Transport.KAFKA }'], undefined],
    [['{ transport: Transport.REDIS }', '{ transport: Transport.RMQ }'], undefined],
    [['{ strategy: own }'], undefined],
    [['JSON.parse(process.env.BUS)'], undefined],
  ])('NestJS servers with %j deliver at most once: %s', async (servers, atMostOnce) => {
    const review = await reviewOf(`import { Controller, Module } from '@nestjs/common'; import { NestFactory } from '@nestjs/core';
import { MessagePattern, Transport } from '@nestjs/microservices'; import { PrismaClient } from '@prisma/client';
const db = new PrismaClient();
@Controller() class Desk { @MessagePattern('add') async add(id) { ${SAVE} } }
@Module({ controllers: [Desk] }) class App {}
${servers.map((options) => `await (await NestFactory.createMicroservice(App, ${options})).listen();`).join('\n')}`);
    expect(review.workers?.map((worker) => worker.atMostOnce)).toEqual([atMostOnce]);
    expect(placesOf(review, 'runs-twice')).toHaveLength(atMostOnce ? 0 : 1);
  });

  it("asks whether a platform's schedule may run twice, and not about its replicas", async () => {
    const review = await reviewOf({
      'serverless.yml':
        'service: gate\nprovider:\n  name: aws\nfunctions:\n  close:\n    handler: work.handler\n    events:\n      - schedule: rate(1 hour)\n',
      'work.js': "exports.handler = async () => { await fetch(process.env.GATE_URL + '/close', { method: 'POST' }); };",
    });
    expect(placesOf(review, 'replicas')).toEqual([]);
    expect(placesOf(review, 'runs-twice')).toEqual(['The scheduled task that calls `fetch` is started by AWS Lambda.']);
  });
});

describe('statements', () => {
  it.each([
    ['await renew(id); await renew(id + 1);', 0],
    ['await renew(id); await db.season.create({ data: { id } });', 1],
  ])('pairs the writes of `%s` %i times', async (body, count) => {
    const renew = `async function renew(id) {
  await db.$transaction(async (tx) => { await tx.ticket.create({ data: { id } }); await tx.season.create({ data: { id } }); });
}`;
    expect(await listed('separate-writes', service(renew, body))).toHaveLength(count);
  });

  it.each([
    ['findUnique({ where: { deck_trip: { deck: 1, trip: id } } })', 0],
    ['findFirst({ where: { deck: 1, trip: id } })', 1],
  ])('lists an insert after `%s` %i times', async (read, count) => {
    const body = `const seat = await db.seat.${read}; if (!seat) await db.seat.create({ data: { deck: 1, trip: id } });`;
    expect(await listed('check-then-write', service('', body))).toHaveLength(count);
  });

  it.each([
    ['create', false],
    ['set', true],
  ])('takes a nested `%s` for an overwrite: %s', async (verb, overwrites) => {
    const body = `const route = await db.route.findUniqueOrThrow({ where: { id }, include: { stops: true } });
await db.route.update({ where: { id }, data: { stops: { ${verb}: { position: Math.max(...route.stops.map((stop) => stop.position)) + 1 } } } });`;
    expect(JSON.stringify(await reviewOf(service('', body))).includes('overwrites `stops`')).toBe(overwrites);
  });
});

describe('a failure that is reported', () => {
  it.each([
    ['admit', 'true', 0],
    ['admit', 'lane.isOpen', 1],
    ['hasLane', 'true', 1],
  ])('lists `false` from `%s`, which otherwise gives `%s`, %i times', async (name, result, count) => {
    const helper = `async function ${name}(id) {
  try { const lane = await db.lane.findUniqueOrThrow({ where: { id } }); return ${result}; } catch (error) { console.error(error); return false; }
}`;
    expect(await listed('failure-continues', service(helper, `return ${name}(id);`))).toHaveLength(count);
  });

  it.each([
    ["console.error(error); throw new Error('down');", false],
    ['console.error(error); return throwError(() => error);', false],
    ["throw new Error('down');", true],
  ])('calls a fallback after catchError with `%s` silent: %s', async (handler, isSilent) => {
    const setup = `import { HttpService } from '@nestjs/axios'; import { catchError, firstValueFrom, throwError } from 'rxjs';
class Club {
  constructor(private readonly http: HttpService) {}
  async getMember(id) { return (await firstValueFrom(this.http.get(process.env.CLUB + id).pipe(catchError((error) => { ${handler} })))).data; }
  async fare(id) { const member = await this.getMember(id).catch(() => { return undefined; }); if (!member) return undefined; return { member }; }
}`;
    expect((await checked(service(setup, 'return new Club(id).fare(id);'))).includes('silently turned into')).toBe(isSilent);
  });
});

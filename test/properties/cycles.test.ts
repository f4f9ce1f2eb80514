/** Recursion, import cycles and many callers cause no internal fault and exhaust no budget. One program counts as 100 PROPERTY_RUNS. */
import vm from 'node:vm';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { buildReview } from '../../src/api/index.ts';
import { createFileHost } from '../../src/discover/index.ts';
import { analyseSync } from '../../src/engine/analyse.ts';
import { scratch } from '../support/scratch.ts';
import { cyclicPrograms } from './cyclic-programs.ts';

const numRuns = Math.ceil(Number(process.env.PROPERTY_RUNS ?? 2000) / 100);
const seed = Number(process.env.PROPERTY_SEED ?? 1);
/** Only a script's timeout can interrupt an endless loop. */
const HANG_MS = 120_000;

function expectCompleteReview(files: Readonly<Record<string, string>>): Review {
  const root = scratch(files);
  const work = (): Review => buildReview(analyseSync({ root, contexts: ['server'], preset: 'all', hotspots: true }, createFileHost(root)));
  const review = vm.runInNewContext('work()', { work }, { timeout: HANG_MS }) as Review;
  expect(review.looked.warnings).toEqual([]);
  expect(review.blindSpots.filter(({ kind }) => kind === 'source file' || kind === 'nothing judged')).toEqual([]);
  return review;
}

it('analyses generated programs with cycles in full', { timeout: 0 }, async () => {
  const isComplete = fc.property(cyclicPrograms, (files) => {
    expectCompleteReview(files);
  });
  await fc.assert(isComplete, { seed, numRuns, endOnFailure: true });
});

it.each([
  ['returns its own results', 'const run = (value) => value.map(run);'],
  [
    'has a nested async callback',
    "const run = (node) => { node.children.forEach(run); node.each(async () => { await db('a').insert(node); }); };",
  ],
  ['builds a query group', "const run = () => db('jobs').where(run).where('expires_at', '<', new Date());"],
  [
    'precedes an acknowledgement',
    `const run = () => channel.consume('a', async (message) => {
      const save = async (node) => { await db('a').insert(node); node.children.forEach(save); };
      await save(message);
      channel.ack(message);
    });`,
  ],
  [
    'clears a lock',
    `const clear = async () => { await cache.del('lock'); await ready.then(run); };
    const run = async () => { if (await cache.get('lock')) return; await cache.set('lock', 1); await db('a').insert({}).finally(clear); };`,
  ],
])('keeps the findings beside a recursive callback that %s', (_, code) => {
  const { findings } = expectCompleteReview({
    'package.json': '{}',
    'vercel.json': '{}',
    'api/notes.ts': `export async function POST(request) { await run(request); return fetch('https://notes.acme.dev'); }
import amqp from 'amqplib';
import Redis from 'ioredis';
import knex from 'knex';
const db = knex({ client: 'pg' });
const cache = new Redis();
const channel = await (await amqp.connect(process.env.BROKER)).createChannel();
${code}`,
  });
  expect(findings.filter(({ location }) => location.start.line === 1).map(({ rule }) => rule)).toContain('require-timeout');
});

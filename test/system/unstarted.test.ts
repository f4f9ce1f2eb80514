import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Review } from '../../src/index.ts';
import { cached, cachedAndFresh } from '../cache/cached-review.ts';
import { scratch } from '../support/scratch.ts';
import { type Files, reviewOf, without } from './support.ts';

const MAIN = `import express from 'express';
import './log.js';
express().get('/', async (req, res) => res.json(await fetch('https://meters.example.com'))).listen(3000);`;
const FEED = `import { Kafka } from 'kafkajs';
export async function startFeed() {
  const consumer = new Kafka({ brokers: [process.env.BROKER] }).consumer({ groupId: 'meters' });
  await consumer.subscribe({ topic: 'meter.added' });
  await consumer.run({ eachMessage: async () => { await fetch('https://feed.example.com', { method: 'POST' }); } });
}`;
const manifest = (scripts = {}) =>
  JSON.stringify({
    name: 'meter',
    private: true,
    scripts: { start: 'node src/main.js', ...scripts },
    dependencies: { express: '5', kafkajs: '2', stripe: '18' },
  });
const FILES = { 'package.json': manifest(), 'src/main.js': MAIN, 'src/log.js': 'console.log(1);', 'src/feed.js': FEED };
const LARGE = Object.fromEntries(Array.from({ length: 100 }, (_, index) => [`src/values/v${index}.js`, `export const v${index} = 1;`]));

async function shown(files: Files) {
  const { pageAgenda, pageDependencies } = await reviewOf(files);
  return { peers: pageDependencies.map(({ name }) => name).sort(), paths: [...new Set(pageAgenda.map(({ at }) => at.path))].sort() };
}

describe('code that nothing starts', () => {
  it('is neither a dependency nor in "Start here", but keeps its findings and is named as not seen', async () => {
    expect(await shown(FILES)).toEqual({ peers: ['meters.example.com'], paths: ['src/main.js'] });
    const { findings, blindSpots } = await reviewOf(FILES);
    expect(findings.map(({ location }) => location.path)).toContain('src/feed.js');
    expect(JSON.stringify(blindSpots)).toContain('src/feed.js');
  });

  it.each([
    ['an import', { 'src/main.js': `import { startFeed } from './feed.js';\nstartFeed();\n${MAIN}` }],
    ['a computed import', { 'src/main.js': `for (const name of process.argv) (await import(\`./\${name}.js\`)).startFeed();\n${MAIN}` }],
    [
      'a barrel',
      {
        'src/main.js': `import { one } from './all.js';\nconsole.log(one);\n${MAIN}`,
        'src/all.js': "export * from './one.js';\nexport * from './feed.js';",
        'src/one.js': 'export const one = 1;',
        'src/feed.js': `${FEED}\nexport const started = startFeed();`,
      },
    ],
    ['a path from the root', { 'src/main.js': `require.main.require('./feed').startFeed();\n${MAIN}` }],
    ['a script', { 'package.json': manifest({ feed: 'node src/feed.js' }) }],
    [
      'a start that was not traced',
      { 'package.json': manifest({ start: './run' }), 'src/main.js': `export default ${JSON.stringify(MAIN)}` },
    ],
  ])('is not code that %s may load', async (_name, files) => {
    expect((await shown({ ...FILES, ...files })).peers).toContain('Kafka');
  });

  it.each([
    ['a folder that nothing imports', 'tasks/feed.js', FEED],
    ['the index of a folder', 'src/index.js', FEED],
    ['a script', 'src/feed.js', `${FEED.replace('export ', '')}\nstartFeed().catch(console.error);`],
  ])('is not %s, which a library or a host may start', async (_name, file, text) => {
    expect((await shown({ ...without(FILES, 'src/feed.js'), [file]: text })).peers).toContain('Kafka');
  });

  it('includes a function that nothing calls, in a large repository', async () => {
    const unused = `import Stripe from 'stripe';\nexport const version = 1;
      export const refundAll = (charge) => new Stripe(process.env.KEY).refunds.create({ charge });\n${FEED}`;
    const files = { ...FILES, ...LARGE, 'src/feed.js': unused };
    const main = (names) => `import { ${names} } from './feed.js';\nconsole.log(${names});\n${MAIN}`;
    expect(await shown({ ...files, 'src/main.js': main('version') })).toEqual({ peers: ['meters.example.com'], paths: ['src/main.js'] });
    expect((await shown({ ...files, 'src/main.js': main('startFeed, refundAll') })).peers).toEqual(
      expect.arrayContaining(['Kafka', 'Stripe']),
    );
  });
});

it('is searched again when a review is taken from the cache after an edit to a tool', async () => {
  const [root, cache] = [scratch({ '.git/': '', ...FILES, 'scripts/tool.js': '// Soon.' }), scratch()];
  const after = async (text: string) => {
    writeFileSync(path.join(root, 'scripts/tool.js'), text);
    const { isCached } = await cached(root, cache, 'answer', '--list');
    const { pageDependencies } = JSON.parse((await cachedAndFresh(root, cache, 'review', '--json')).stdout) as Review;
    return { isCached, hasFeed: pageDependencies.some(({ name }) => name === 'Kafka') };
  };
  await cached(root, cache, 'review');
  expect(await after('// Later.')).toEqual({ isCached: true, hasFeed: false });
  expect(await after("fork('src/feed.js');")).toEqual({ isCached: false, hasFeed: true });
});

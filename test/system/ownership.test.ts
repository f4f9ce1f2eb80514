import { describe, expect, it } from 'vitest';
import type { Review } from '../../src/index.ts';
import { reviewOf, route, server, type Files } from './support.ts';

function blamed({ services }: Review): readonly string[] {
  return services.filter(({ findings }) => findings.length > 0).map(({ name }) => name);
}

describe('shared code', () => {
  const system = (use: string, atLoad = ''): Files => ({
    'shared/store.js': `const send = () => fetch('https://api.vendor.com/sell');
      export function open() { return { total: () => 0, sell() { return send(); } }; } ${atLoad}`,
    ...server('audit', `import { open } from '../shared/store.js';\n${route('/a', 'open().total()')}`),
    ...server('shop', `import { open } from '../shared/store.js';\n${route('/a', use)}`),
  });

  it.each(['open().sell()', 'wrap(open()).sell()', 'later(open().sell)'])('belongs to the service that runs %s', async (use) => {
    const review = await reviewOf(system(use));
    expect(blamed(review)).toEqual(['shop']);
    expect(review.serviceDependencies.map(({ service }) => service)).toEqual(['shop']);
    expect(review.systemRisks.find(({ id }) => id === 'no-timeout')?.services).toEqual(['shop']);
  });

  it('is left out of the review of a service that never calls it', async () => {
    expect((await reviewOf(system('open().sell()'), '--service', 'audit')).findings).toEqual([]);
  });

  it('belongs to every importer if loading the file starts it', async () => {
    expect(blamed(await reviewOf(system('open().sell()', 'setInterval(send, 1000);')))).toEqual(['audit', 'shop']);
  });

  it('names the file if no caller is known, and stays in the review of each importer', async () => {
    const files = system('plugin.run(open())');
    const risk = (await reviewOf(files)).systemRisks.find(({ id }) => id === 'no-timeout');
    expect(risk?.services).toEqual([]);
    expect(risk?.what).toMatch(/^Shared code in shared\/store\.js /);
    expect((await reviewOf(files, '--service', 'shop')).findings).toHaveLength(1);
  });
});

describe('a handler that nothing imports', () => {
  it.each([
    ['./server/ ./server', '(other code)'],
    ['server attic ./', 'depot'],
    ['server $EXTRA ./', 'depot'],
    ['. .', 'depot'],
    ['dist .', 'depot'],
  ])('with COPY %s belongs to %s', async (copied, owner) => {
    const review = await reviewOf({
      'package.json': '{ "name": "depot" }',
      Dockerfile: `FROM node:20\nCOPY package*.json .\nCOPY ${copied}\nCMD ["node", "server/main.js"]`,
      'server/main.js': "import express from 'express'; express().get('/a', (req, res) => res.end()).listen(3000);",
      'attic/jobs.js': "import { Worker } from 'bullmq'; new Worker('restock', () => fetch(process.env.OLD_URL));",
    });
    expect(blamed(review)).toEqual([owner]);
  });
});

describe('a package that another imports', () => {
  const listens = "import express from 'express'; express().get('/a', (req, res) => res.end()).listen(3000);";
  const consumes = "import { Worker } from 'bullmq'; new Worker('restock', async () => {});";

  it.each([
    ['packages', 'node index.js', listens, ['stock', 'web']],
    ['apps', 'node index.js', consumes, ['stock', 'web']],
    ['apps', 'tsc --watch', consumes, ['web']],
    ['packages', 'node index.js', "import { Router } from 'express'; Router().get('/a', (req, res) => res.end());", ['web']],
  ])('in %s, started by %s, is a service if it serves (%#)', async (folder, start, code, expected) => {
    const review = await reviewOf({
      'package.json': '{ "private": true, "workspaces": ["apps/*", "packages/*"] }',
      'apps/web/package.json': JSON.stringify({ name: 'web', scripts: { start: 'node main.js' }, dependencies: { stock: '*' } }),
      'apps/web/main.js': `import { LIMIT } from 'stock/limits.js'; use(LIMIT); ${listens}`,
      [`${folder}/stock/package.json`]: JSON.stringify({ name: 'stock', scripts: { start } }),
      [`${folder}/stock/limits.js`]: 'export const LIMIT = 1;',
      [`${folder}/stock/index.js`]: "import './run.js'; export const version = 1;",
      [`${folder}/stock/run.js`]: code,
    });
    expect(review.services.filter(({ kind }) => kind !== 'unassigned').map(({ name }) => name)).toEqual(expected);
  });
});

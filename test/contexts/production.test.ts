import path from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { createClassifier } from '../../src/contexts/index.ts';
import { commitAll, fetching, write } from '../support/git-repository.ts';
import { memoryHost } from '../support/memory-host.ts';
import { fallacies, reported } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

type Files = Readonly<Record<string, string>>;

const SERVER = `import express from 'express';\nexpress().get('/', () => fetch('https://rates.acme.io')).listen(3000);\n`;
const LIBRARY = { 'package.json': '{ "name": "kit", "exports": "./dist/kit.js" }' };

const app = (directory: string): Files => ({
  [`${directory}/package.json`]: JSON.stringify({ scripts: { start: 'node server.js' }, dependencies: { express: '5' } }),
  [`${directory}/server.js`]: SERVER,
  [`${directory}/Dockerfile`]: 'FROM node:22\nCOPY . .\nCMD ["node", "server.js"]\n',
});
const using = (...names: string[]): Files => ({
  'package.json': JSON.stringify({ dependencies: Object.fromEntries(names.map((name) => [name, '*'])) }),
});
const contextOf = (files: Files, file: string, text = files[file] ?? ''): string =>
  createClassifier(memoryHost({ ...files, [file]: text }))(file, text).context;

describe('folder names that mislead', () => {
  it.each([
    ['services/demo-booking', 'server'],
    ['services/docs', 'server'],
    ['apps/demo-booking', 'server'],
    ['apps/account-migration', 'server'],
    ['apps/evals', 'server'],
    ['apps/booking-demo', 'tooling'],
    ['apps/docs', 'tooling'],
    ['examples/services/demo-booking', 'tooling'],
    ['services/mock-server', 'test'],
  ])('a server with an image in %s is %s code', (directory, context) => {
    expect(contextOf({ ...app('apps/api'), ...app(directory) }, `${directory}/server.js`)).toBe(context);
  });

  it.each([
    ['next', 'app/stories/page.tsx', 'server'],
    ['next', 'app/stories/queries.ts', 'server'],
    ['next', 'pages/api/examples/list.ts', 'server'],
    ['@sveltejs/kit', 'src/routes/examples/+server.ts', 'server'],
    ['express', 'app/stories/routes.js', 'server'],
    ['next', 'app/stories/Card.stories.tsx', 'test'],
    ['next', 'pages/api/stories/__tests__/list.ts', 'test'],
    ['next', 'src/stories/data.ts', 'test'],
    ['next', 'examples/app/stories/route.ts', 'tooling'],
  ])('with %s, %s is %s code', (framework, file, context) => {
    expect(contextOf(using(framework), file)).toBe(context);
  });

  it('judges a loose test.ts unless it has a test or a package', () => {
    expect(contextOf({}, 'test.ts', `${fetching('a')}/a/.test('a');`)).toBe('server');
    expect(contextOf({}, 'test.ts', "Deno.test('loads', load);")).toBe('test');
    expect(contextOf({}, 'test.ts', "it('loads', load);")).toBe('test');
    expect(contextOf({ 'package.json': '{}' }, 'a/test.ts', fetching('a'))).toBe('test');
  });
});

describe('a runnable example', () => {
  it('is judged if the repository has neither another service nor a library', () => {
    const file = 'template/app/server.js';
    expect(contextOf({ ...using('prettier'), ...app('template/app') }, file)).toBe('server');
    expect(contextOf({ ...LIBRARY, ...app('template/app') }, file)).toBe('tooling');
    expect(contextOf({ ...app('apps/api'), ...app('template/app') }, file)).toBe('tooling');
    expect(contextOf(app('template/app'), 'template/app/scripts/seed.js')).toBe('tooling');
    expect(contextOf(app('test/fixtures/demo'), 'test/fixtures/demo/server.js')).toBe('test');
  });

  it('includes the packages of its workspace', () => {
    const files = { 'template/package.json': '{ "workspaces": ["*"] }', ...app('template/api') };
    expect(contextOf(files, 'template/db/pool.js')).toBe('server');
  });

  it('may be a Wasp application, which has no start script', () => {
    const files = { 'template/package.json': '{ "dependencies": { "react-dom": "19" } }', 'template/main.wasp': '' };
    expect(contextOf(files, 'template/src/pay.ts', "import { prisma } from 'wasp/server';\nprisma.user.count();")).toBe('server');
  });

  const library = (): string => commitAll(scratch({ ...LIBRARY, ...app('examples/chat'), ...app('examples/shop') }));

  it('is judged when it is named or is the working directory, whatever the cache holds', async () => {
    const root = library();
    const cache = ['--cache-location', scratch()];
    expect(await reported(root, ...cache)).toEqual([]);
    expect(await reported(path.join(root, 'examples/shop'), ...cache)).toEqual(['examples/shop/server.js:2']);
    expect(await reported(root, 'examples/chat', ...cache)).toEqual(['examples/chat/server.js:2']);
    expect(await reported(root, 'examples/chat/server.js', ...cache)).toEqual([]);
    expect(await reported(root, ...cache)).toEqual([]);
  });

  it('keeps its old findings out of --new-since', async () => {
    const root = library();
    write(root, 'examples/chat/new.js', fetching('new'));
    expect(await reported(root, 'examples/chat', '--new-since', 'main')).toEqual(['examples/chat/new.js:2']);
  });

  it('is a service in its review', async () => {
    const { stdout } = await fallacies(library(), 'review', 'examples/chat', '--format', 'json');
    expect((JSON.parse(stdout) as Review).services.map(({ directory }) => directory)).toEqual(['examples/chat']);
  });
});

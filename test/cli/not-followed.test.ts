import { expect, it } from 'vitest';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const SERVICE = { name: 'desks', private: true, scripts: { start: 'node src/server.js' }, dependencies: { express: '^4.19.0' } };
const routes = (length: number, handlers: string, router = 'app') =>
  Array.from({ length }, (_, n) => `${router}.post('/desks/${n}', ${handlers});`).join('\n');

function service(code: string, modules = 1, manifest: object = SERVICE) {
  return scratch({
    'package.json': JSON.stringify(manifest),
    'src/server.js': `const app = require('express')(), desks = require('desks-loader'), ok = (req, res) => res.end();\n${code}`,
    ...Object.fromEntries(Array.from({ length: modules }, (_, n) => [`src/lib/desk${n}.js`, 'exports.size = 1;'])),
  });
}

async function lineOf(root: string, ...argv: string[]) {
  const { code, stdout } = await fallacies(root, 'check', ...argv);
  expect(code).toBe(0);
  return /Not followed: (.*?)\. If one is a webhook, pass its function directly/.exec(stdout.replaceAll(/\s+/g, ' '))?.[1];
}

it.each(['desks.find()', 'ok, desks.show'])('counts routes that are given %s, also from the cache', async (handlers) => {
  const root = service(routes(10, handlers) + routes(2, 'ok'));
  const cache = ['--cache-location', scratch()];
  const line = '10 of 12 routes (first: src/server.js:2)';
  expect([await lineOf(root, ...cache), await lineOf(root, ...cache)]).toEqual([line, line]);
  expect(await lineOf(root, 'src/server.js')).toContain('10 of 12 routes in the checked files');
  expect(await lineOf(root, 'src/lib')).toBeUndefined();
});

it.each([
  ['unknown middleware', routes(14, 'desks.guard, ok')],
  ['options after the handler', routes(14, 'ok, {}')],
  ['SQL with parameters', "desks.get('SELECT 1', [id, 'active'], ok);".repeat(14)],
  ['nine routes', routes(9, 'desks.show')],
  ['less than half', routes(10, 'desks.show') + routes(11, 'ok')],
  ['a router of the project', `const own = { post(path, run) { app.post(path, run); } }; ${routes(14, 'ok', 'own')}`],
])('says nothing of %s', async (_, code) => {
  expect(await lineOf(service(code))).toBeUndefined();
});

it('says nothing where it has no step to offer, as for a large service with few routes', async () => {
  expect(await lineOf(service(routes(2, 'ok'), 59))).toBeUndefined();
});

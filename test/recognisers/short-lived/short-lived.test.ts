import { expect, test } from 'vitest';
import { sitesOf } from '../../../src/recognisers/index.ts';
import { programOf } from '../../support/program.ts';

const head = `import CircuitBreaker from 'opossum'; import { Pool } from 'pg'; import express from 'express'; const app = express();\n`;

function lives(text: string): readonly string[] {
  return sitesOf(programOf({ 'a.ts': head + text }), 'a.ts').shortLived.map(({ life }) => life.kind);
}

const inRoute = (body: string): string => `app.get('/', async (request, response) => { ${body} });`;

test.each<[string, string, string[]]>([
  ['a breaker created at module level', `const breaker = new CircuitBreaker(read);`, []],
  ['a breaker created in a constructor', `class A { breaker; constructor() { this.breaker = new CircuitBreaker(read); } }`, []],
  ['a breaker used once in a route', inRoute('await new CircuitBreaker(read).fire();'), ['call']],
  ['a breaker used twice in a route', inRoute('const one = new CircuitBreaker(read); await one.fire(); await one.fire();'), ['kept']],
  [
    'a breaker assigned to a field',
    `class A { breaker; read() { this.breaker = new CircuitBreaker(read); return this.breaker.fire(); } }`,
    ['kept'],
  ],
  [
    'a breaker assigned to a module variable',
    `let breaker; ${inRoute('breaker = new CircuitBreaker(read); await breaker.fire();')}`,
    ['unknown'],
  ],
  [
    'a breaker assigned to a module variable with ??=',
    `let breaker; ${inRoute('breaker ??= new CircuitBreaker(read); await breaker.fire();')}`,
    ['kept'],
  ],
  ['a breaker stored in an object', inRoute('const all = { one: new CircuitBreaker(read) }; await all.one.fire();'), ['unknown']],
  ['a pool created in a route', inRoute(`const pool = new Pool(); await pool.query('SELECT 1');`), ['call']],
  [
    'a pool whose URL comes from the request',
    inRoute(`const pool = new Pool({ connectionString: request.body.url }); await pool.query('SELECT 1');`),
    ['unknown'],
  ],
  [
    'a pool whose URL comes from an unresolved call',
    inRoute(`const pool = new Pool({ connectionString: await urlOf() }); await pool.query('SELECT 1');`),
    ['unknown'],
  ],
  [
    'a pool in an admin route',
    `app.get('/admin/status', async () => { const pool = new Pool(); await pool.query('SELECT 1'); });`,
    ['unknown'],
  ],
  [
    'a pool in a readiness route',
    `app.get('/readyz', async () => { const pool = new Pool(); await pool.query('SELECT 1'); });`,
    ['unknown'],
  ],
  [
    'a pool in a function without known callers',
    `export async function f() { const pool = new Pool(); await pool.query('SELECT 1'); }`,
    ['unknown'],
  ],
  ['a pool created at start-up', `async function f() { const pool = new Pool(); await pool.query('SELECT 1'); }\nawait f();`, ['kept']],
])('classifies the lifetime of %s', (_, text, expected) => {
  expect(lives(text)).toEqual(expected);
});

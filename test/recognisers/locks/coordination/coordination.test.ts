import { expect, test } from 'vitest';
import { sitesOf } from '../../../../src/recognisers/index.ts';
import { programOf } from '../../../support/program.ts';

const head = `import express from 'express'; import Redlock from 'redlock'; import Redis from 'ioredis';
const app = express(); const redlock = new Redlock([new Redis()]); declare const flags: { on: boolean }; declare const find: (id: unknown) => Promise<any>;
const hold = (name: string) => redlock.using([name], 1000, async () => undefined);
const held = async (signal?: object) => { if (signal) { await find(signal); return undefined; } return hold('a'); };\n`;

function reached(handler: string): readonly string[] {
  return sitesOf(
    programOf({ 'a.ts': `${head}app.post('/orders', async (request, response) => { ${handler} });` }),
    'a.ts',
  ).coordinations.map(({ reached: how }) => how.kind);
}

test.each<[string, string, string[]]>([
  ['no lock', `response.send('ok');`, []],
  ['an unconditional lock', `await hold('a');`, ['always']],
  ['a lock in a try block', `try { await hold('a'); } finally { response.end(); }`, ['always']],
  ['a lock in a loop', `for (const one of request.body) await hold(one);`, ['always']],
  ['a lock after a guard that throws', `if (!request.body) throw new Error(); await hold('a');`, ['always']],
  ['a lock after an early 400 response', `if (!request.body.id) return response.status(400).end(); await hold('a');`, ['always']],
  ['a lock after an early success response', `if (flags.on) return response.end(); await hold('a');`, ['unknown']],
  [
    'a lock after an early return that depends on an unresolved call',
    `if (await known(request.body.id)) return response.end(); await hold('a');`,
    ['unknown'],
  ],
  [
    'a lock after an early 404 response',
    `const order = await find(request.body.id); if (!order) return response.status(404).json({}); await hold('a');`,
    ['always'],
  ],
  [
    'a lock after an early sendStatus(404)',
    `const order = await find(request.body.id); if (!order) { response.sendStatus(404); return; } await hold('a');`,
    ['always'],
  ],
  [
    'a lock after an early 200 response',
    `const order = await find(request.body.id); if (order) return response.status(200).json(order); await hold('a');`,
    ['unknown'],
  ],
  [
    'a lock after an early return of a received error',
    `const order = await find(request.body.id); if (order instanceof Error) return order; await hold('a');`,
    ['always'],
  ],
  [
    'a lock after an early return of a new error',
    `const order = await find(request.body.id); if (!order || order.late) return new RangeError('late'); await hold('a');`,
    ['always'],
  ],
  [
    'a lock after an early response with status ERROR',
    `if (await find(1)) return Response.json({ status: 'ERROR', reason: 'late' }); await hold('a');`,
    ['always'],
  ],
  [
    'a lock after an early return of a list of errors',
    `if (await find(1)) return { errors: [{ message: 'late' }], success: false }; await hold('a');`,
    ['always'],
  ],
  [
    'a lock after an early return of an empty list of errors',
    `if (await find(1)) return { errors: [], success: true }; await hold('a');`,
    ['unknown'],
  ],
  [
    'a lock after a branch that responds with 404 or success',
    `const order = await find(1); if (!order) { if (flags.on) return response.end(); return response.status(404).end(); } await hold('a');`,
    ['unknown'],
  ],
  ['a lock in a branch', `if (request.body.id) await hold('a');`, ['unknown']],
  ['a lock in a catch block', `try { response.end(); } catch { await hold('a'); }`, ['unknown']],
  ['a lock in a timer callback', `setTimeout(() => { void hold('a'); }, 1000);`, []],
])('classifies whether every request takes a lock, given %s', (_, handler, expected) => {
  expect(reached(handler)).toEqual(expected);
});

test('a lock under a condition in a callee has unknown reachability', () => {
  expect(reached(`const careful = async () => { if (flags.on) await hold('a'); }; await careful();`)).toEqual(['unknown']);
});

test('arguments decide whether a conditional lock in a callee is reached', () => {
  expect(reached(`await held();`)).toEqual(['always']);
  expect(reached(`await held({});`)).toEqual([]);
  expect(reached(`await held(request.signal);`)).toEqual(['unknown']);
});

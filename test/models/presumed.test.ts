import { describe, expect, it } from 'vitest';
import { presumedCallees } from '../../src/models/summaries/presumed.ts';
import { isUnresolvedCallee } from '../../src/models/summaries/unresolved-clients.ts';
import { programOf } from '../support/program.ts';

/** The category of the library that the only call is presumed to use. */
function classify(text: string): readonly string[] {
  const program = programOf({ 'package.json': '{}', 'a.ts': text });
  const unit = program.unit('a.ts');
  const found = unit?.facts.calls.flatMap((call) => presumedCallees(program, { unit, call })) ?? [];
  return found.map((callee) => (callee.is === 'operation' ? callee.library.category : isUnresolvedCallee(callee) ? 'unresolved' : 'local'));
}

describe.each([
  ['a parameter', 'export async function run(x)'],
  ['declared', 'declare const x: any; export async function run()'],
  ['global', 'export async function run()'],
  ['from an unknown package', "import { x } from '@acme/clients'; export async function run()"],
  ['from a missing file', "import { x } from './missing'; export async function run()"],
])('a receiver that is %s', (_name, head) => {
  it.each([
    ["x.set('k', 'v', 'PX', 100, 'NX')", 'cache'],
    ["x.set('k', 'v', { NX: true })", 'cache'],
    ["x.hset('k', 'f', 1)", 'cache'],
    ["x.hSet('k', 'f', 1)", 'cache'],
    ["x.redis.get('k')", 'cache'],
    ["x.execute('UPDATE users SET name = ?', ['a'])", 'database'],
    ["x.query({ text: 'SELECT * FROM users' })", 'database'],
    ['x.updateOne({ id: 1 }, { $set: { a: 1 } })', 'database'],
    ['x.findOne({ id: 1 })', 'database'],
    ['x.user.update({ where: { id: 1 }, data: { a: 1 } })', 'database'],
    ["x.api.post('/charges', {})", 'http'],
    ["x.api.post('/charges', () => 1)", 'unresolved'],
    ["x.files.get('/etc/motd')", 'unresolved'],
    ["x.api.post('charges', { json: {} })", 'http'],
    ['x.charge(100)', 'vendor'],
    ["x.set('k', 'v')", 'unresolved'],
    ["x.execute('update users')", 'unresolved'],
    ['x.update({ a: 1 })', 'unresolved'],
    ['x()', 'unresolved'],
    ['Math.max(x, 1)', 'local'],
  ])('%s is %s', (call, expected) => {
    expect(classify(`${head} { await ${call}; }`)).toEqual([expected]);
  });
});

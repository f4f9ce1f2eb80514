import { describe, expect, test } from 'vitest';
import { outgoingOf, type OutgoingFilter } from '../../src/models/summaries/outgoing.ts';
import { describeCallPath } from '../../src/models/summaries/describe-path.ts';
import { programOf } from '../support/program.ts';

const libraries = `import axios from 'axios';\nimport { Pool } from 'pg';\nconst pool = new Pool();\n`;

/** What the function `run` of the file leads to, each with its path. */
function outgoing(text: string, wanted: OutgoingFilter = 'peers', more: Readonly<Record<string, string>> = {}): readonly string[] {
  const program = programOf({ 'a.ts': libraries + text, ...more });
  const unit = program.unit('a.ts');
  const run = unit?.facts.functions.find(({ name }) => name === 'run');
  if (unit === undefined || run === undefined) throw new Error('no function run');
  return outgoingOf(program, unit, run.id, wanted).map(
    (one) =>
      `${describeCallPath(one)
        .map(({ message }) => message.replace('calls ', ''))
        .join(' > ')}${one.waited ? '' : ' (not waited for)'}`,
  );
}

describe('the outgoing calls of a function', () => {
  test.each<[string, string, string[]]>([
    ['include a direct request', `export const run = () => axios.get('x');`, ['axios.get']],
    [
      'include a request in a called function',
      `const load = () => axios.get('x'); export const run = async () => { await load(); };`,
      ['load > axios.get'],
    ],
    [
      'include a request in a map callback',
      `export const run = (ids: string[]) => Promise.all(ids.map((id) => axios.get(id)));`,
      ['axios.get'],
    ],
    [
      'include the request of a recursive function once',
      `export async function run(n: number): Promise<void> { await axios.get('x'); if (n > 0) await run(n - 1); }`,
      ['axios.get'],
    ],
    [
      'mark a request that settles the returned promise as awaited',
      `export const run = () => new Promise((resolve, reject) => { axios.get('x').then(resolve, reject); });`,
      ['axios.get'],
    ],
    [
      'mark a request that does not settle the returned promise as unawaited',
      `export const run = () => new Promise((resolve) => { axios.get('x').then(console.log); resolve(1); });`,
      ['axios.get (not waited for)'],
    ],
    [
      'mark a request discarded with void as unawaited',
      `export const run = async () => { void axios.get('x'); };`,
      ['axios.get (not waited for)'],
    ],
    ['exclude a request in a setTimeout callback', `export const run = () => { setTimeout(() => axios.get('x'), 5); };`, []],
    ['exclude a database query when only peers are requested', `export const run = () => pool.query('SELECT 1');`, []],
  ])('%s', (_, text, expected) => {
    expect(outgoing(text)).toEqual(expected);
  });

  test('include a database query when all remote calls are requested', () => {
    expect(outgoing(`export const run = () => pool.query('SELECT 1');`, 'any')).toEqual(['pool.query']);
  });

  test('include a request in an imported class', () => {
    const client = `import axios from 'axios'; export class Client { async load(id: string) { return axios.get(id); } }`;
    expect(
      outgoing(
        `import { Client } from './client'; const client = new Client(); export const run = (id: string) => client.load(id);`,
        'peers',
        { 'client.ts': client },
      ),
    ).toEqual(['client.load > axios.get']);
  });

  test('list every step of a call path through ten functions', () => {
    const steps = Array.from({ length: 9 }, (_, index) => `async function f${String(index)}() { await f${String(index + 1)}(); }`).join(
      '\n',
    );
    const [only = ''] = outgoing(
      `${steps}\nasync function f9() { await axios.get('x'); }\nexport const run = async () => { await f0(); };`,
    );
    expect(only.split(' > ')).toEqual([...Array.from({ length: 10 }, (_, index) => `f${String(index)}`), 'axios.get']);
  });
});

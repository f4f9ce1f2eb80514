import { describe, expect, it } from 'vitest';
import { commitAll, write } from '../support/git-repository.ts';
import { fallacies, reported } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const RULE = ['--rule', 'no-remote-call-in-transaction'];
const request = (id: string, options = ''): string => `axios(\`https://pets.example/pets/\${${id}}\`, { timeout: 900, ${options} })`;
const once = (id: string, options = ''): string => `await ${request(id, options)};`;
const source = (statement: string, helper = ''): string => `import axios from 'axios'; import knex from 'knex';
import undici from 'undici'; import pMap from 'p-map'; import pRetry from 'p-retry';
const db = knex({ client: 'pg' });
async function load(id, ids, init) { ${helper} } async function one(id) { ${once('id')} }
export const save = (pet, ids, id) => db.transaction(async (trx) => { await trx('pets').insert(pet); ${statement} });\n`;
const GET = once('pet.id');
const DELETE = "method: 'DELETE'";
const LOAD = 'await load(pet.id, ids);';
const LOOP = `for (const id of ids) ${once('id')}`;
const LOAD_WITH_METHOD = `await load(pet.id, ids, { ${DELETE} });`;
const sentBy = (callee: string, id: string, rest = ''): string => `await ${callee}(\`https://pets.example/pets/\${${id}}\`${rest});`;
const retried = (id: string): string => `await pRetry(() => ${request(id)});`;
const MAP = `await Promise.all(ids.map((id) => ${request('id')}));`;

describe('a call in a transaction that moves into a helper', () => {
  it.each<[name: string, before: string, statement: string, helper: string, added: number]>([
    ['unchanged', GET, LOAD, once('id'), 0],
    ['with its method', once('pet.id', DELETE), LOAD, once('id', DELETE), 0],
    ['and spells out GET', GET, LOAD, once('id', "method: 'get'"), 0],
    ['with its loop', LOOP, LOAD, LOOP, 0],
    ['without its loop', LOOP, 'for (const id of ids) await load(id);', once('id'), 0],
    ['and gets a method', GET, LOAD, once('id', DELETE), 1],
    ['and gets a method, with the same names', once('id'), LOAD, once('id', DELETE), 1],
    ['and gets a loop', GET, LOAD, LOOP, 1],
    ['that the transaction now calls in a loop', GET, 'for (const id of ids) await load(id);', once('id'), 1],
    ['that the transaction now maps over a list', GET, 'await Promise.all(ids.map((id) => load(id)));', once('id'), 1],
    ['that schedules itself again', GET, LOAD, `${once('id')} setTimeout(load, 5000);`, 1],
    ['and gets a second loop', LOOP, `for (const each of ids) ${LOAD}`, LOOP, 1],
    ['and gets a second loop there', LOOP, LOAD, `for (const each of ids) ${LOOP}`, 1],
    ['and is mapped by a library', GET, LOAD, `await pMap(ids, (id) => ${request('id')});`, 1],
    ['that a library maps over a list', GET, LOAD, 'await pMap(ids, one);', 1],
    ['and is retried', GET, LOAD, retried('id'), 1],
    ['with its retry', retried('pet.id'), LOAD, retried('id'), 1],
    ['and trades its retry for a loop', retried('pet.id'), LOAD, LOOP, 1],
    ['and runs after a promise', GET, LOAD, `await Promise.resolve().then(() => ${request('id')});`, 0],
    ['and is given a method', GET, LOAD_WITH_METHOD, sentBy('axios', 'id', ', init'), 1],
    ['and undici is given a method', sentBy('undici.request', 'pet.id'), LOAD_WITH_METHOD, sentBy('undici.request', 'id', ', init'), 1],
    [
      'and globalThis.fetch is given a method',
      sentBy('globalThis.fetch', 'pet.id'),
      LOAD_WITH_METHOD,
      sentBy('globalThis.fetch', 'id', ', init'),
      1,
    ],
    [
      'and post is given its body',
      sentBy('axios.post', 'pet.id', ', pet'),
      'await load(pet.id, ids, pet);',
      sentBy('axios.post', 'id', ', init'),
      0,
    ],
    ['and spreads a given method', GET, LOAD_WITH_METHOD, once('id', '...init'), 1],
    ['and assigns a method', GET, LOAD, `const all = { timeout: 900 }; all.method = 'DELETE'; ${sentBy('axios', 'id', ', all')}`, 1],
    ['with a spread that now holds a method', once('pet.id', '...pet.init'), LOAD_WITH_METHOD, once('id', '...init'), 1],
    ['and is mapped over a list', GET, LOAD, MAP, 1],
    ['that another calls in a loop', GET, LOAD, 'for (const each of ids) await one(each);', 1],
    ['that another maps over a list', GET, LOAD, 'await Promise.all(ids.map(one));', 1],
  ])('%s', async (_name, before, statement, helper, added) => {
    const root = commitAll(scratch({ 'a.js': source(before) }));
    await fallacies(root, 'baseline');
    write(root, 'a.js', source(statement, helper));
    expect(await reported(root, ...RULE, '--no-baseline')).toHaveLength(1);
    expect(await reported(root, ...RULE)).toHaveLength(added);
    expect(await reported(root, ...RULE, '--no-baseline', '--new-since', 'HEAD')).toHaveLength(added);
  });
});

describe('a call that moves into a helper, out of a transaction in a loop', () => {
  const batch = (statement: string): string => `import axios from 'axios'; import pg from 'pg'; const pool = new pg.Pool();
async function load(id) { ${once('id')} }
export async function save(pets, ids) {
  const client = await pool.connect();
  for (const pet of pets) { await client.query('BEGIN'); ${statement} await client.query('COMMIT'); }
}\n`;

  it.each([
    ['unchanged', 'await load(pet.id);', 0],
    ['and gets a loop inside the transaction', 'for (const id of ids) await load(id);', 1],
  ])('%s', async (_name, statement, added) => {
    const root = scratch({ 'a.js': batch(GET) });
    await fallacies(root, 'baseline');
    write(root, 'a.js', batch(statement));
    expect(await reported(root, ...RULE, '--no-baseline')).toHaveLength(1);
    expect(await reported(root, ...RULE)).toHaveLength(added);
  });
});

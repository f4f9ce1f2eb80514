import { describe, expect, it } from 'vitest';
import { commitAll, write } from '../support/git-repository.ts';
import { fallacies, reported } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const RULE = ['--rule', 'no-remote-call-in-transaction'];
const request = (id: string, options = ''): string => `axios(\`https://pets.example/pets/\${${id}}\`, { timeout: 900, ${options} })`;
const once = (id: string, options = ''): string => `await ${request(id, options)};`;
const source = (statement: string, helper = ''): string => `import axios from 'axios'; import knex from 'knex';
const db = knex({ client: 'pg' });
async function load(id, ids) { ${helper} } async function one(id) { ${once('id')} }
export const save = (pet, ids, id) => db.transaction(async (trx) => { await trx('pets').insert(pet); ${statement} });\n`;
const GET = once('pet.id');
const LOAD = 'await load(pet.id, ids);';
const LOOP = `for (const id of ids) ${once('id')}`;

describe('a call in a transaction that moves into a helper', () => {
  it.each<[name: string, before: string, statement: string, helper: string, added: number]>([
    ['unchanged', GET, LOAD, once('id'), 0],
    ['with its loop', LOOP, LOAD, LOOP, 0],
    ['without its loop', LOOP, 'for (const id of ids) await load(id);', once('id'), 0],
    ['and gets a header', GET, LOAD, once('id', "headers: { accept: 'text/csv' }"), 0],
    ['and becomes a write', GET, LOAD, once('id', "method: 'DELETE'"), 1],
    ['and is also still made', GET, GET + LOAD, once('id'), 1],
    ['beside a second helper', GET, `${LOAD} await one(id);`, once('id'), 1],
  ])('%s', async (_name, before, statement, helper, added) => {
    const root = commitAll(scratch({ 'a.js': source(before) }));
    await fallacies(root, 'baseline');
    write(root, 'a.js', source(statement, helper));
    expect(await reported(root, ...RULE, '--no-baseline')).toHaveLength(statement === LOAD ? 1 : 1 + added);
    expect(await reported(root, ...RULE)).toHaveLength(added);
    expect(await reported(root, ...RULE, '--no-baseline', '--new-since', 'HEAD')).toHaveLength(added);
  });
});

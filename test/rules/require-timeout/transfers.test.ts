import { expect, it } from 'vitest';
import { said } from '../../support/rules/advice-text.ts';

const URL = "'https://api.acme.dev/items'";
const form = (fill: string, from = '') =>
  `const form = new FormData(${from}); form.set('a', 'b'); ${fill}; await fetch(${URL}, { method: 'POST', body: form });`;
const reply = (use: string) => `const reply = await fetch(${URL}); ${use};`;
const attached = (list: string) => `await axios.post(${URL}, { attachments: ${list} });`;
const advice = (body: string) =>
  said({}, `import axios from 'axios'; export async function run(input, name: string, either: string|Photo, raw: Buffer) { ${body} }`);

it.each([
  form("form.set('c', name)"),
  form("form.append('c', String(input.count))"),
  form("form.set('c', JSON.stringify({ name }))"),
  reply('console.error(reply.body)'),
  reply('input.logger.warn({ body: reply.body })'),
  attached("[{ color: 'red', text: input }]"),
])('advises the usual duration for %s', async (body) => {
  const text = await advice(body);
  expect(text).toContain('30000');
  expect(text).not.toMatch(/transfer|upload|stream/);
});

it.each([
  form("form.set('c', input)"),
  form("form.set('c', either)"),
  form("form.set('c', name, 'c.csv')"),
  form("form.set('file', name)"),
  form("form.set('c', `data:${raw.toString('base64')}`)"),
  form("input.forEach((one) => form.append('c', one))"),
  form('input.fill(form)'),
  form('input.fill({ body: form })'),
  form('', 'input'),
  reply('console.log(await input.save(reply.body))'),
  reply('console.log(reply.body); return reply.body'),
  reply('const all = { body: reply.body }; console.log(all); return all'),
  reply('await input.write(reply.body)'),
  reply('await input.record(reply.body)'),
  attached('input'),
  attached('[{ filename: name, content: input }]'),
  attached("[{ color: 'red' }, ...input]"),
  `const attachments = [{ color: 'red' }]; attachments.push(input); ${attached('attachments')}`,
])('allows for a possible transfer in %s', async (body) => {
  const text = await advice(body);
  expect(text).toMatch(/\b600000\b|healthy transfer or stream/);
  expect(text).not.toMatch(/\b30000\b/);
});

it.each([
  ['return db.query(input)', true],
  ['await db.query(input); return input.target', false],
])('takes a query for a stream only if the caller pipes its result: %s', async (body, streams) => {
  const code = `import pg from 'pg'; const db = new pg.Pool({ host: 'db' }); async function openStream(input) { ${body}; }
    export async function run(input, out) { (await openStream(input)).pipe(out); }`;
  const text = await said({ pg: '8.23.1' }, code);
  expect(text).toContain('_timeout');
  expect(text.includes('Raise the timeout')).toBe(streams);
  expect(text).not.toContain('healthy transfer');
});

const READ = 'await client.send(new aws.GetFunctionConfigurationCommand(input));';
it.each([
  ['lambda', 'LambdaClient', READ, 30000],
  ['lambda', 'Lambda', 'await client.listFunctions(input);', 30000],
  ['lambda', 'Lambda', `${READ} await client.invoke(input);`, 910000],
  ['lambda', 'LambdaClient', `${READ} await client.send(new aws.InvokeCommand(input));`, 910000],
  ['lambda', 'LambdaClient', `${READ} await client.send(input);`, 910000],
  ['lambda', 'LambdaClient', 'await client.send(input ? new aws.GetFunctionCommand({}) : new aws.InvokeCommand({}));', 910000],
  ['lambda', 'LambdaClient', `${READ} other(client);`, 910000],
  ['sfn', 'SFNClient', 'await client.send(new aws.GetActivityTaskCommand(input));', 910000],
])('advises %s (%s) with %s to wait %d ms', async (service, name, body, ms) => {
  const code = (config = '') => `import * as aws from '@aws-sdk/client-${service}'; import other from 'other';
    import { NodeHttpHandler } from '@smithy/node-http-handler';
    const client = new aws.${name}({ ${config} }); export async function run(input) { ${body} }`;
  const advised = /Set `(.*?)` in the config/.exec(await said({}, code()))?.[1];
  expect(advised).toContain(`socketTimeout: ${String(ms)} `);
  expect(advised?.includes('maxAttempts')).toBe(ms > 30000);
  expect(await said({}, code(advised))).toBe('');
});

import { describe, expect, it } from 'vitest';
import { said } from '../../support/rules/advice-text.ts';

describe('a dead connection', () => {
  const knex = "import knex from 'knex'; export const db = knex({ client: 'pg', connection: { host: 'db' } });";
  const typeorm = "import { DataSource } from 'typeorm'; export const db = new DataSource({ type: 'postgres', host: 'db' });";

  const prisma = "import { PrismaPg } from '@prisma/adapter-pg'; export const db = new PrismaPg({ host: 'db' });";
  const options = 'statement_timeout: 5000, connectionTimeoutMillis: 5000';

  it.each([
    [knex, options],
    [typeorm, `extra: { ${options} }`],
    [prisma, options],
  ])('is left undetected by the advice that clears %s', async (code, cure) => {
    const versions = { knex: '3.3.0', pg: '8.23.1' };
    const text = await said(versions, code);
    expect(text).toContain(cure);
    expect(text).toContain('do not end a wait on a server that has stopped answering');
    expect(text).not.toMatch(/lifetime|idle_in/i);
    expect(await said(versions, code.replace('host:', `${cure}, host:`))).toBe('');
  });

  it.each([
    ['Pool', "const client = await db.connect(); try { await client.query('SELECT 1'); } finally { client.release(); }", true, true],
    ['Pool', "await db.query('SELECT 1');", false, true],
    ['Client', "await db.connect(); await db.query('SELECT 1');", false, false],
  ])('of a pg %s with %s is released by hand: %s', async (kind, use, isBorrowed, waits) => {
    const text = await said(
      { pg: '8.23.1' },
      `import pg from 'pg'; const db = new pg.${kind}({ host: 'db' }); export async function run() { ${use} }`,
    );
    expect([text.includes('release a borrowed client'), text.includes('wait for a free connection')]).toEqual([isBorrowed, waits]);
  });

  it.each(['mysql', 'mysql2'])('of %s is replaced by a pool', async (name) => {
    const code = (create: string): string =>
      `import mysql from '${name}'; const db = mysql.${create}({ host: 'db' }); export const run = () => db.query('SELECT 1');`;
    expect(await said({}, code('createConnection'))).toContain('one shared `createPool`');
    expect(await said({}, code('createPool'))).toContain('Run each query');
  });
});

it('warns that the timeout of postgres.js can fail a burst', async () => {
  const code = "import postgres from 'postgres'; export const sql = postgres({ host: 'db' });";
  expect(await said({ postgres: '4.4.0' }, code)).toContain('longest burst');
});

it.each([
  ['isHuman', 'check', 'new URLSearchParams({ input })', false],
  ['sendDownloadLink', 'mail', '`Open ${input}`', false],
  ['load', 'export', 'new URLSearchParams({ input })', true],
  ['upload', 'items', 'input', true],
])('takes %s, which posts to /%s a body of %s, for a transfer: %s', async (name, path, body, isTransfer) => {
  const code = `export async function ${name}(input) {
    const formData = ${body}; await fetch('https://api.acme.dev/${path}', { method: 'POST', body: formData }); }`;
  expect(await said({}, code)).toContain(isTransfer ? 'healthy transfer' : 'AbortSignal.timeout(30000)');
});

describe('a client that retries', () => {
  const signal = '{ abortSignal: AbortSignal.timeout(30000) }';

  it('aborts the writes of AWS as a whole', async () => {
    const sqs = (command: string, config = '', options = ''): Promise<string> =>
      said(
        {},
        `import { SQSClient, ${command} } from '@aws-sdk/client-sqs'; const sqs = new SQSClient({ ${config} });
        export const run = async () => await sqs.send(new ${command}({}), ${options});`,
      );
    expect(await sqs('SendMessageCommand')).toContain(signal);
    expect(await sqs('SendMessageCommand', '', signal)).toBe('');
    expect(await sqs('SendMessageCommand', 'maxAttempts: 1')).toContain('socketTimeout');
    expect(await sqs('GetQueueUrlCommand')).toContain('socketTimeout');
  });

  it('does the same behind a document client', async () => {
    const table = (options: string): Promise<string> =>
      said(
        {},
        `import { DynamoDBClient } from '@aws-sdk/client-dynamodb'; import { DynamoDBDocumentClient, UpdateCommand } from '@aws-sdk/lib-dynamodb';
        const db = DynamoDBDocumentClient.from(new DynamoDBClient({}));
        export const run = async () => await db.send(new UpdateCommand({ UpdateExpression: 'ADD hits :one' }), ${options});`,
      );
    expect(await table('')).toContain(signal);
    expect(await table(signal)).toBe('');
  });

  it('races the posts of Slack', async () => {
    const slack = (call: string): Promise<string> =>
      said(
        {},
        `import { WebClient } from '@slack/web-api'; const slack = new WebClient('t'); export const run = async () => await ${call};`,
      );
    expect(await slack('slack.chat.postMessage({})')).toContain('Wrap each call in `Promise.race`');
    expect(await slack('Promise.race([slack.chat.postMessage({}), new Promise((_, reject) => setTimeout(reject, 5000))])')).toBe('');
    expect(await slack('slack.users.info({})')).toContain('`timeout: 5000`');
  });

  it('gives Octokit a fetch that aborts, which clears the finding', async () => {
    const github = (options = ''): Promise<string> =>
      said(
        {},
        `import { Octokit } from 'octokit'; const github = new Octokit({ ${options} }); export const run = () => github.rest.issues.createComment({});`,
      );
    const advised = /Set `(.*?)`/.exec(await github())?.[1];
    expect(advised).toContain('AbortError');
    expect(await github(advised)).toBe('');
  });
});

it.each(["{ connection: { host: 'db', query_timeout: 5 } }", "'postgres://db/shop?query_timeout=5'"])(
  "reads Drizzle's %s by its driver",
  async (config) => {
    const code = `import { drizzle } from 'drizzle-orm/postgres-js'; const db = drizzle(${config}); export const run = () => db.execute('select 1');`;
    expect(await said({ postgres: '4.4.0' }, code)).toBe('');
    expect(await said({ postgres: '4.4.0' }, code.replace('5', '0'))).toMatch(/query_timeout: (?:5|seconds)/);
  },
);

it.each([
  ['(await ky.get(url, { timeout: 3000 })).json()', true],
  ['(await ky.get(url)).json()', true],
  ['await ky.get(url, { timeout: 3000 }).json()', false],
  ['(await ky.get(url, { totalTimeout: 3000, signal: AbortSignal.timeout(30000) })).json()', false],
])('leaves the body of %s unbounded: %s', async (call, isReported) => {
  const text = await said({ ky: '2.2.0' }, `import ky from 'ky'; export const run = async (url) => ${call};`, 'require-timeout', {
    coverage: 'attempt',
  });
  expect(text).toMatch(isReported ? /response headers.*AbortSignal/ : /^$/);
});

it.each([
  ['10.5.0', /^$/],
  ['10.4.0', /Promise\.race/],
])('knows whether nodemailer %s takes a signal', async (nodemailer, expected) => {
  const code = `import { createTransport } from 'nodemailer'; const mail = createTransport({ host: 'smtp' });
    export const run = async (to) => await mail.sendMail({ to, signal: AbortSignal.timeout(9000) });`;
  expect(await said({ nodemailer }, code, 'require-timeout', { coverage: 'attempt' })).toMatch(expected);
});

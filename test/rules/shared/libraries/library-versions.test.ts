import { describe, expect, it } from 'vitest';
import { analyse } from '../../../../src/engine/analyse.ts';
import { runCase } from '../../../support/run-case.ts';
import { scratch } from '../../../support/scratch.ts';

type Texts = Readonly<Record<string, string>>;

async function judge(rule: string, dependencies: Texts, files: Texts) {
  const root = scratch({ 'package.json': JSON.stringify({ dependencies }), ...files });
  return (await analyse({ root, rules: [rule], contexts: ['server'] })).judgements;
}

/** The distinct verdicts on the code, joined. */
async function verdictOn(rule: string, dependencies: Texts, code: string, files: Texts = {}): Promise<string> {
  const judgements = await judge(rule, dependencies, { 'src/app.ts': code, ...files });
  return [...new Set(judgements.map(({ verdict }) => verdict))].filter((verdict) => verdict !== 'not-applicable').join();
}

const retried = (body: string): string => `import pRetry from 'p-retry';
  export const load = () => pRetry(async () => { ${body} }, { retries: 3 });`;

describe('the default retries of Supabase', () => {
  const name = '@supabase/supabase-js';
  const code = (db: string, ending: string): string => `import { createClient } from '${name}';
    const client = createClient(process.env.URL, process.env.KEY, { db: { ${db} } });
    ${retried(`const query = client.from('items').select().throwOnError()${ending}; return await query;`)}`;

  it.each([
    ['2.101.1', '', '', 'holds'],
    ['~2.49.0', '', '', 'holds'],
    ['^2.49.0', '', '', 'unknown'],
    ['^2.102.0', '', '', 'breaks'],
    ['2.111.0', 'retry: false', '', 'breaks'],
    ['^2.102.0', 'retry: false', '', 'unknown'],
    ['^2.112.0', 'retry: false', '', 'holds'],
    ['^2.112.0', 'retry: process.env.RETRY === "1"', '', 'unknown'],
    ['^2.112.0', 'retry: false', '.retry(true)', 'breaks'],
    ['^2.102.0', '', '.retry(false)', 'holds'],
    ['^2.102.0', '', '; if (process.env.ONCE) query.retry(false)', 'unknown'],
  ])('%s { %s } %s: %s', async (version, db, ending, expected) => {
    expect(await verdictOn('no-nested-retry', { [name]: version }, code(db, ending))).toBe(expected);
  });

  it.each([
    ['2.101.1', 'holds'],
    ['2.102.0', 'breaks'],
  ])('locked at %s: %s', async (version, expected) => {
    const lock = JSON.stringify({ lockfileVersion: 3, packages: { [`node_modules/${name}`]: { version } } });
    expect(await verdictOn('no-nested-retry', { [name]: '^2.49.0' }, code('', ''), { 'package-lock.json': lock })).toBe(expected);
  });
});

it('sees the switch of another library', async () => {
  const code = `import { Client } from '@notionhq/client'; const api = new Client({ retry: false }); ${retried('await api.users.list({});')}`;
  expect(await verdictOn('no-nested-retry', { '@notionhq/client': '5.26.0' }, code)).toBe('holds');
});

describe('withOptions', () => {
  it.each([
    ['openai', '', 'timeout: 5000', 'breaks'],
    ['openai', '', 'maxRetries: 0', 'holds'],
    ['openai', 'maxRetries: 0', 'timeout: 5000', 'holds'],
    ['openai', 'maxRetries: 0', 'maxRetries: 2', 'breaks'],
    ['@anthropic-ai/sdk', '', 'timeout: 5000', 'breaks'],
    ['groq-sdk', '', 'timeout: 5000', 'breaks'],
  ])('%s { %s } with { %s }: %s', async (name, base, copy, expected) => {
    const code = `import Client from '${name}'; const api = new Client({ ${base} }); ${retried(`await api.withOptions({ ${copy} }).models.list();`)}`;
    expect(await verdictOn('no-nested-retry', {}, code)).toBe(expected);
  });

  it.each([
    ['timeout: 5000', true],
    ['maxRetries: 0', false],
  ])('with { %s } repeats a write: %s', async (copy, isRepeated) => {
    const code = `import Telnyx from 'telnyx'; const api = new Telnyx();
      export const send = (to: string) => api.withOptions({ ${copy} }).messages.send({ to });`;
    const files = new Map([['src/app.ts', code]]);
    const { judgements } = await runCase({ rule: 'require-idempotency-key', files, marks: [], options: { libraryDefaults: true } });
    expect(judgements.some(({ verdict }) => verdict === 'breaks')).toBe(isRepeated);
  });
});

describe('timeouts', () => {
  it.each([
    ['7.1.5', 'generateText({ timeout: { stepMs: 5000 } })', 'holds'],
    ['6.0.22', 'generateText({ timeout: { stepMs: 5000 } })', 'breaks'],
    ['7.1.5', 'generateText({ timeout: { chunkMs: 5000 } })', 'breaks'],
    ['7.1.5', 'embed({ timeout: 5000 })', 'breaks'],
    ['6.0.326', 'generateObject({ timeout: { totalMs: 5000 } })', 'breaks'],
    ['7.1.5', 'transcribe({})', 'breaks'],
    ['7.1.5', 'new ToolLoopAgent({}).generate({})', 'breaks'],
    ['7.1.5', 'new ToolLoopAgent({}).stream({})', ''],
    ['7.1.5', 'new ToolLoopAgent({}).generate({ abortSignal: AbortSignal.timeout(5000) })', 'holds'],
    ['7.1.5', 'new ToolLoopAgent({ timeout: 5000 }).generate({})', 'holds'],
    ['6.0.250', 'new ToolLoopAgent({ timeout: 5000 }).generate({})', 'breaks'],
  ])('ai %s, %s: %s', async (version, call, expected) => {
    const code = `import { embed, generateObject, generateText, ToolLoopAgent, transcribe } from 'ai'; export const ask = () => ${call};`;
    expect(await verdictOn('require-timeout', { ai: version }, code)).toBe(expected);
  });

  it.each([
    ['6.4.0', 'timeout: 2000, rejectInFlight: true', 'holds'],
    ['6.4.0', 'rejectInFlight: true', 'holds'],
    ['6.4.0', 'timeout: 0, rejectInFlight: true', 'breaks'],
    ['6.4.0', 'timeout: 2000, rejectInFlight: false', 'breaks'],
    ['6.3.1', 'timeout: 2000, rejectInFlight: true', 'breaks'],
  ])('redis %s { %s }: %s', async (version, options, expected) => {
    const code = `import { createClient } from 'redis'; const redis = createClient({ commandOptions: { ${options} } });
      await redis.connect(); export const read = () => redis.get('key');`;
    expect(await verdictOn('require-timeout', { redis: version }, code)).toBe(expected);
  });

  it.each([
    ["Queue('q', { connection: { commandTimeout: 5000 } }, createPostgresBackend)", 'breaks'],
    ["Queue('q', { connection: { query_timeout: 5000 } }, createPostgresBackend)", 'holds'],
    ["Queue('q', { connection: { query_timeout: 5000 } })", 'breaks'],
    ["Queue('q', { connection: { connectionString: process.env.DATABASE_URL, commandTimeout: 5000 } })", 'breaks'],
    ["(withBackend(createPostgresBackend).Queue)('q', { connection: { commandTimeout: 5000 } })", 'breaks'],
  ])('new %s: %s', async (creation, expected) => {
    const code = `import { createPostgresBackend, Queue, withBackend } from 'bullmq';
      const queue = new ${creation}; export const add = () => queue.add('run', {});`;
    expect(await verdictOn('require-timeout', { bullmq: '^6.9.0' }, code)).toBe(expected);
  });

  it.each([
    ['axios', '{ text }', 'breaks'],
    ['axios', '{ text }, { timeout: 3000 }', 'holds'],
    ['got', '{ json: { text } }', 'breaks'],
  ])('%s.query(url, %s): %s', async (name, rest, expected) => {
    const code = `import http from '${name}'; export const find = (text: string) => http.query('https://a.acme.dev', ${rest});`;
    expect(await verdictOn('require-timeout', {}, code)).toBe(expected);
  });
});

it.each([
  ['openai', '7.4.0', 'breaks'],
  ['openai', '^7.5.0', 'holds'],
  ['@anthropic-ai/sdk', '1.19.0', 'breaks'],
  ['@anthropic-ai/sdk', '^1.20.0', 'holds'],
])('the timeout of %s %s as a limit on the body: %s', async (name, version, expected) => {
  const code = `import Client from '${name}'; const api = new Client({ timeout: 5000 }); export const list = () => api.models.list();`;
  const files = new Map([
    ['package.json', JSON.stringify({ dependencies: { [name]: version } })],
    ['src/app.ts', code],
  ]);
  const { judgements } = await runCase({ rule: 'require-timeout', files, marks: [], options: { coverage: 'attempt' } });
  expect(judgements.map(({ verdict }) => verdict)).toEqual([expected]);
});

describe('messages', () => {
  it.each([
    ['^6.0.0', true],
    ['^7.0.0', false],
  ])('for Prisma %s name socket_timeout: %s', async (version, isNamed) => {
    const code = `import { PrismaClient } from '@prisma/client';
      const db = new PrismaClient(); await db.user.findMany();`;
    const schema = 'datasource db {\n provider = "postgresql"\n url = env("DB_URL")\n}';
    const files = { 'src/app.ts': code, 'prisma/schema.prisma': schema, '.env.example': 'DB_URL=postgres://db/shop' };
    const [finding] = await judge('require-timeout', { '@prisma/client': version }, files);
    expect(finding?.message?.includes('socket_timeout')).toBe(isNamed);
  });

  it.each([
    ['', false],
    ["import { fetch } from 'undici';", true],
  ])('name undici only if it is imported: %s', async (imports, isNamed) => {
    const code = `${imports} export async function load(ids: string[]) { for (const id of ids) await fetch('https://a.acme.dev/' + id); }`;
    const [finding] = await judge('no-remote-call-in-loop', {}, { 'src/app.ts': code });
    expect(finding?.data?.library?.includes('undici')).toBe(isNamed);
  });

  it.each([
    ['^16.0.0', 'after()'],
    ['16', 'after()'],
    ['^15.0.0', 'waitUntil'],
  ])('for next %s advise %s', async (next, advice) => {
    const route = `export async function POST() { void fetch('https://a.acme.dev', { method: 'POST' }); return new Response(); }`;
    const [finding] = await judge('no-floating-publish', { next }, { 'vercel.json': '{}', 'app/api/route.ts': route });
    expect(finding?.message).toContain(advice);
  });
});

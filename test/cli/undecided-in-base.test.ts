import { describe, expect, it } from 'vitest';
import { commitAll, git, write } from '../support/git-repository.ts';
import { checkJson, fallacies, reported } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

type Files = Readonly<Record<string, string>>;

const SINCE = ['--new-since', 'HEAD'];
const MANIFEST = JSON.stringify({
  dependencies: {
    '@prisma/client': '^5.10.0',
    'async-retry': '^1.3.3',
    got: '^13.0.0',
    ioredis: '^5.0.0',
    axios: '^1.7.0',
    bullmq: '^5.0.0',
    express: '^4.19.0',
    knex: '^3.1.0',
    pg: '^8.11.0',
  },
});
const URL = 'postgresql://app:app@localhost:5432/plots';
const example = (url: string): Files => ({ '.env.example': `DATABASE_URL="${url}"\n` });
const PRISMA = {
  'prisma/schema.prisma': 'datasource db {\n  provider = "postgresql"\n  url = env("DATABASE_URL")\n}\n',
  'src/old.js': `import { PrismaClient } from '@prisma/client';\nconst prisma = new PrismaClient();
export const plots = async () => await prisma.plot.findMany({ take: 20 });\n`,
};
const options = (text: string): Files => ({ 'src/options.js': `export const options = ${text};\n` });
const WITH_IMPORT = { ...PRISMA, 'src/old.js': `import './options.js'; ${PRISMA['src/old.js']}` };
const QUEUE = {
  'src/old.js': `import { Queue } from 'bullmq'; import { options } from './options.js';
const queue = new Queue('mail', { connection: options });\nexport const send = async (mail) => await queue.add('send', mail);\n`,
};
const LOADER = {
  ...options('JSON.parse(process.env.OPTIONS)'),
  'src/old.js':
    "import axios from 'axios'; import { options } from './options.js';\nexport const load = async () => await axios.get('https://a.example', options);\n",
};
/** If no code set a timeout, the base would have the finding already. */
const WITHOUT_OPTIONS = {
  'src/old.js': LOADER['src/old.js'],
  'src/ping.js': "import axios from 'axios';\nexport const ping = async () => await axios.get('https://b.example', { timeout: 900 });\n",
};
const main = (code: string): Files => ({ 'src/main.js': `import express from 'express';\n${code}\nexpress().listen(3000);\n` });
const USING = main("import { plots } from './old.js';\nawait plots();");
/** Unused code is searched for only in a repository of some size. */
const PARTS = Array.from({ length: 100 }, (_, index) => `part${index}.js`);
const LARGE = {
  ...Object.fromEntries(PARTS.map((name) => [`src/${name}`, 'console.log(1);\n'])),
  'src/index.js': ['main.js', ...PARTS].map((name) => `import './${name}';\n`).join(''),
};
const TRANSACTION = {
  'src/old.js': `import knex from 'knex';\nimport { tell } from './tell.js';\nconst db = knex({ client: 'pg' });
export const save = (row, hooks) => db.transaction(async (trx) => { await trx('rows').insert(row); await hooks.run(); await tell(); });\n`,
};
const REQUEST = "await fetch('https://a.example', { signal: AbortSignal.timeout(900) });";
const telling = (body: string): Files => ({
  'src/tell.js': `export async function other() { ${REQUEST} }\nexport async function tell() { ${body} }\n`,
});
const RETRY = {
  'src/old.js': `import retry from 'async-retry'; import { settle } from './settle.js';
export const checkout = (order) => retry(() => settle(order), { retries: 3, randomize: true });\n`,
  'src/pay.js': `import axios from 'axios';
export async function pay(order, headers) { await axios.post('https://bank.example/v1/payments', order, { timeout: 900, headers }); }\n`,
};
const settling = (body: string): Files => ({
  'src/settle.js': `import axios from 'axios'; import { lookup, keyed } from '@acme/orders'; import { pay } from './pay.js';
export async function settle(order) { ${body} }\n`,
});
const UNTRACED: readonly string[] = [
  '{ timeout: Number(process.env.LIMIT) }',
  '{ timeout: 900, ...JSON.parse(process.env.OPTIONS) }',
  "{ timeout: (await import('config')).get('limit') }",
  "(await import('zod')).z.object({}).parse({ timeout: 900 })",
  'process.env.CI ? { timeout: 900 } : JSON.parse(process.env.OPTIONS)',
];
const OLD_STEPS: readonly string[] = [
  'await lookup(order);',
  'await order.hook();',
  "await axios.post('https://search.example/frob', order, { timeout: 900 });",
];
type NewFault = [name: string, rule: string, before: Files, change: Files];

function changed(before: Files, change: Files): string {
  const root = commitAll(scratch({ 'package.json': MANIFEST, ...before }));
  for (const [file, text] of Object.entries(change)) write(root, file, text);
  git(root, 'add', '-A');
  return root;
}

describe('a finding that a change elsewhere brings out', () => {
  it.each<[string, Files, Files]>([
    ['a hotspot', { ...PRISMA, ...example('') }, example(URL)],
    ['no module for the options', QUEUE, options('{}')],
    ['no module for the options of a request', WITHOUT_OPTIONS, options('{}')],
    ['no environment file', PRISMA, example(URL)],
    [
      'no folder for the options',
      { 'src/old.js': QUEUE['src/old.js'].replace('options.js', 'queue/options.js') },
      { 'src/queue/options.js': 'export const options = {};' },
    ],
    ['a hotspot, and an import is edited too', { ...WITH_IMPORT, ...options('1'), ...example('') }, { ...options('2'), ...example(URL) }],
    ['a hotspot in used code', { ...LARGE, ...PRISMA, ...USING, ...example('') }, example(URL)],
  ])('is old if the base had %s, and a note says so', async (_name, before, change) => {
    const root = changed(before, change);
    expect(await reported(root, '--rule', 'require-timeout')).toEqual(['src/old.js:2']);
    for (const flags of [[], ['--staged'], ['src/old.js']]) {
      const { findings, summary } = await checkJson(root, ...SINCE, ...flags);
      expect([findings, summary.preexisting], flags.join()).toEqual([[], 1]);
    }
    const { code, stdout, stderr } = await fallacies(root, 'check', ...SINCE);
    expect(code).toBe(0);
    expect((stdout + stderr).replace(/\s+/g, ' ')).toContain('the require-timeout finding at src/old.js:2 counts as old');
  });

  it('has a note of its own', async () => {
    const root = changed({ ...QUEUE, 'src/other.js': QUEUE['src/old.js'] }, options('{}'));
    const { stderr } = await fallacies(root, 'check', ...SINCE);
    expect(stderr.match(/src\/\w+\.js:2 counts as old/g)).toEqual(['src/old.js:2 counts as old', 'src/other.js:2 counts as old']);
  });

  it.each<NewFault>([
    ...UNTRACED.map((text): NewFault => [`${text} is removed`, 'require-timeout', { ...LOADER, ...options(text) }, options('{}')]),
    ...OLD_STEPS.map((step): NewFault => [
      `a retry calls a payment after ${step}`,
      'require-idempotency-key',
      { ...RETRY, ...settling(step) },
      settling(`${step} await pay(order, {});`),
    ]),
    [
      'untraced headers are removed from a retried payment',
      'require-idempotency-key',
      { ...RETRY, ...settling('await pay(order, keyed(order.id));') },
      settling('await pay(order, {});'),
    ],
    ['a missing module disables the timeout', 'require-timeout', WITHOUT_OPTIONS, options('{ timeout: 0 }')],
    ['a missing module brings a payment into a retry', 'require-idempotency-key', RETRY, settling('await pay(order, {});')],
    [
      'an untraced default is removed',
      'require-timeout',
      {
        'src/old.js':
          "import axios from 'axios'; import './setup.js';\nexport const load = async () => await axios.get('https://a.example');\n",
        'src/setup.js': "import axios from 'axios';\naxios.defaults.timeout = Number(process.env.LIMIT);\n",
      },
      { 'src/setup.js': '' },
    ],
    [
      'an untraced timeout is removed from a connection',
      'require-timeout',
      { ...QUEUE, ...options('{ commandTimeout: Number(process.env.LIMIT) }') },
      options('{}'),
    ],
    [
      'an untraced timeout is removed from a URL',
      'require-timeout',
      { ...PRISMA, ...example(`${URL}?socket_timeout=\${LIMIT}`) },
      example(URL),
    ],
    [
      'an untraced signal is removed',
      'require-timeout',
      {
        'src/old.js':
          "import { options } from './options.js';\nexport const load = async () => await fetch('https://a.example', { signal: options() });\n",
        'src/options.js': "import { limit } from '@acme/net';\nexport const options = () => limit(900);\n",
      },
      options('() => undefined'),
    ],
    [
      'a class gets its first use',
      'require-timeout',
      {
        // Without code that could pass a signal, the base would have the finding already.
        'src/load.js': "export const load = async (signal) => await fetch('https://b.example', { signal });\n",
        'src/run.js': "import { load } from './load.js';\nexport const run = async (ctx) => await load(ctx.signal);\n",
        'src/old.js': `import got from 'got';
export class Stock { constructor(options) { this.http = got.extend(options); } async list() { return await this.http.get('https://a.example'); } }\n`,
      },
      main("import { Stock } from './old.js';\nawait new Stock({ retry: { limit: 0 } }).list();"),
    ],
    [
      'a re-export leads a transaction to a request',
      'no-remote-call-in-transaction',
      { ...TRANSACTION, 'src/notify.js': telling('')['src/tell.js'], 'src/tell.js': "export { tell } from '@acme/audit';\n" },
      { 'src/tell.js': "export { other as tell } from './notify.js';\n" },
    ],
    ['a timeout is removed from a URL', 'require-timeout', { ...PRISMA, ...example(`${URL}?socket_timeout=10`) }, example(URL)],
    ['a timeout is removed from options', 'require-timeout', { ...LOADER, ...options('{ timeout: 900 }') }, options('{}')],
    ['a timeout is removed from a connection', 'require-timeout', { ...QUEUE, ...options('{ commandTimeout: 900 }') }, options('{}')],
    [
      'its file is edited too',
      'require-timeout',
      LOADER,
      { ...options('{}'), 'src/old.js': `${LOADER['src/old.js']}export const size = 1;\n` },
    ],
    ['the code was unused', 'require-timeout', { ...LARGE, ...PRISMA, ...main(''), ...example('') }, { ...example(URL), ...USING }],
    [
      'a helper gets its first caller',
      'require-timeout',
      { 'src/old.js': "export const load = async (init) => await fetch('https://a.example', init);\n" },
      main("import { load } from './old.js';\nawait load({ method: 'GET' });"),
    ],
    [
      'a helper gets a caller with options from elsewhere',
      'require-timeout',
      { 'src/old.js': "export const load = async (init) => await fetch('https://a.example', init);\n", ...options('{}') },
      main("import { load } from './old.js';\nimport { options } from './options.js';\nawait load(options);"),
    ],
    ['a request is copied into a helper', 'no-remote-call-in-transaction', { ...TRANSACTION, ...telling('') }, telling(REQUEST)],
  ])('is new if %s', async (_name, rule, before, change) => {
    const root = changed(before, change);
    const all = await reported(root, '--rule', rule);
    expect(all).toHaveLength(1);
    expect(await reported(root, '--rule', rule, ...SINCE)).toEqual(all);
  });
});

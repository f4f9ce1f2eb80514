import { describe, expect, it } from 'vitest';
import { commitAll, git, write } from '../support/git-repository.ts';
import { checkJson, fallacies, reported } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

type Files = Readonly<Record<string, string>>;

const SINCE = ['--new-since', 'HEAD'];
const MANIFEST = JSON.stringify({
  dependencies: { '@prisma/client': '^5.10.0', axios: '^1.7.0', bullmq: '^5.0.0', express: '^4.19.0', knex: '^3.1.0', pg: '^8.11.0' },
});
const URL = 'postgresql://app:app@localhost:5432/plots';
const example = (url: string): Files => ({ '.env.example': `DATABASE_URL="${url}"\n` });
const PRISMA = {
  'prisma/schema.prisma': 'datasource db {\n  provider = "postgresql"\n  url = env("DATABASE_URL")\n}\n',
  'src/old.js': `import { PrismaClient } from '@prisma/client';\nconst prisma = new PrismaClient();
export const plots = async () => await prisma.plot.findMany({ take: 20 });\n`,
};
const options = (text: string): Files => ({ 'src/options.js': `export const options = ${text};\n` });
const QUEUE = {
  'src/old.js': `import { Queue } from 'bullmq'; import { options } from './options.js';
const queue = new Queue('mail', { connection: options });\nexport const send = async (mail) => await queue.add('send', mail);\n`,
};
const LOADER = {
  ...options('JSON.parse(process.env.OPTIONS)'),
  'src/old.js':
    "import axios from 'axios'; import { options } from './options.js';\nexport const load = async () => await axios.get('https://a.example', options);\n",
};
const main = (code: string): Files => ({ 'src/main.js': `import express from 'express';\n${code}\nexpress().listen(3000);\n` });
const USING = main("import { load } from './old.js';\nawait load();");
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
    ['an undecided site', LOADER, options('{}')],
    ['an undecided site in used code', { ...LARGE, ...LOADER, ...USING }, options('{}')],
  ])('is old if the base had %s, and a note says so', async (_name, before, change) => {
    const root = changed(before, change);
    expect(await reported(root, '--rule', 'require-timeout')).toEqual(['src/old.js:2']);
    for (const flags of [[], ['--staged'], ['src/old.js']]) {
      const { findings, summary } = await checkJson(root, ...SINCE, ...flags);
      expect([findings, summary.preexisting], flags.join()).toEqual([[], 1]);
    }
    const { code, stdout, stderr } = await fallacies(root, 'check', ...SINCE);
    expect(code).toBe(0);
    expect((stdout + stderr).replace(/\s+/g, ' ')).toContain('src/old.js:2: this require-timeout finding counts as old');
  });

  it.each<[string, string, Files, Files]>([
    ['a timeout is removed from a URL', 'require-timeout', { ...PRISMA, ...example(`${URL}?socket_timeout=10`) }, example(URL)],
    ['a timeout is removed from options', 'require-timeout', { ...LOADER, ...options('{ timeout: 900 }') }, options('{}')],
    ['a timeout is removed from a connection', 'require-timeout', { ...QUEUE, ...options('{ commandTimeout: 900 }') }, options('{}')],
    [
      'its file is edited too',
      'require-timeout',
      LOADER,
      { ...options('{}'), 'src/old.js': `${LOADER['src/old.js']}export const size = 1;\n` },
    ],
    ['the code was unused', 'require-timeout', { ...LARGE, ...LOADER, ...main('') }, { ...options('{}'), ...USING }],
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

/** Mutated input never crashes or hangs a reader. PROPERTY_RUNS is the number of inputs, over all kinds. */
import { readdirSync, readFileSync } from 'node:fs';
import { createContext, Script } from 'node:vm';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseRendered, readDeployment } from '../../src/deployment/index.ts';
import { createFileHost, parseData, parseDocuments, type DiskHost } from '../../src/discover/index.ts';
import { analyseSync } from '../../src/engine/analyse.ts';
import { extract } from '../../src/extract/index.ts';
import { createBinder } from '../../src/link/index.ts';
import { assignments, insertedValues, parseSql } from '../../src/link/sql/clauses.ts';
import { withoutComments } from '../../src/link/sql/comments.ts';
import { effectOfStatement } from '../../src/link/sql/effect.ts';
import { leaseInterval } from '../../src/link/sql/intervals.ts';
import { keysOfMigrations } from '../../src/link/sql/migrations.ts';
import { boundColumns } from '../../src/link/sql/placeholders.ts';
import { keysOfPrismaSchema } from '../../src/link/sql/prisma-schema.ts';
import { ANY_STATEMENT } from '../../src/link/sql/statement-start.ts';
import { read, type Files } from '../deployment/read.ts';
import { scratch } from '../support/scratch.ts';
import { mutated } from './mutations.ts';
import { DEPLOYMENTS, LOCK_FILES, MANIFESTS, PACKAGE, SCHEMAS, SOURCES, STATEMENTS, TERRAFORM } from './samples.ts';

const TOTAL = Number(process.env.PROPERTY_RUNS ?? 2000);
const seed = Number(process.env.PROPERTY_SEED ?? 1);
const HANG_MS = 20_000;
const TERRAFORM_BATCH = 200;

const BASE: Files = {
  'package.json': PACKAGE,
  'lib/a.ts': 'export const a = 1;',
  'main.ts': `import { PrismaClient } from '@prisma/client';
const db = new PrismaClient();
export async function f(key) {
  if (await db.lock.findFirst({ where: { key } })) return;
  await db.lock.create({ data: { key } });
  try { await db.job.create({ data: { key } }); } finally { await db.lock.delete({ where: { key } }); }
}`,
};

const sqlFolder = new URL('../../src/link/sql/', import.meta.url);
const sqlModules = await Promise.all(
  readdirSync(sqlFolder)
    .filter((name) => name.endsWith('.ts'))
    .map((name) => import(new URL(name, sqlFolder).href) as Promise<Record<string, unknown>>),
);
const sqlPatterns = sqlModules.flatMap((module) => Object.values(module)).filter((value) => value instanceof RegExp);

const context = createContext({});
const call = new Script('work()');

/** A test's own timeout cannot interrupt a loop or a regular expression; that of `vm` can. */
async function check<T>(inputs: fc.Arbitrary<T>, numRuns: number, reader: (input: T) => unknown): Promise<void> {
  await fc.assert(
    fc.property(inputs, (input) => {
      context.work = () => reader(input);
      call.runInContext(context, { timeout: HANG_MS });
    }),
    { seed, numRuns: Math.ceil(numRuns), endOnFailure: true },
  );
}

function withTexts(disk: DiskHost, files: Files): DiskHost {
  const texts = new Map(Object.entries(files));
  const or =
    <T>(original: (file: string) => T, parse: (text: string, file: string) => T) =>
    (file: string): T => {
      const text = texts.get(file);
      return text === undefined ? original(file) : parse(text, file);
    };
  return {
    ...disk,
    readText: or(
      (file) => disk.readText(file),
      (text) => text,
    ),
    readSource: or(
      (file) => disk.readSource(file),
      (text) => ({ text }),
    ),
    readData: or(
      (file) => disk.readData(file),
      (text, file) => parseData(file, text),
    ),
    readDocuments: or((file) => disk.readDocuments(file), parseDocuments),
  };
}

function analyse(host: DiskHost): void {
  const { warnings } = analyseSync({ root: host.root, paths: [], contexts: ['server'], preset: 'all' }, host);
  // The engine turns an exception in one file into this warning.
  expect(warnings.filter(({ message }) => message.includes('fault in fallacies'))).toEqual([]);
}

function analyseStatement(host: DiskHost, sql: string): void {
  const source = `import { Pool } from 'pg';
export async function f(id) { for (;;) try { return await new Pool().query(${JSON.stringify(sql)}, [id, Date.now()]); } catch {} }`;
  analyse(withTexts(host, { 'main.ts': source }));
}

function readSql(text: string): unknown {
  const readers = [withoutComments, parseSql, assignments, insertedValues, effectOfStatement, boundColumns, keysOfPrismaSchema];
  const matches = sqlPatterns.map((pattern) => text.search(pattern));
  return [matches, readers.map((reader) => reader(text)), leaseInterval(text, () => true), keysOfMigrations([text])];
}

function bind(host: DiskHost): void {
  const binder = createBinder(host);
  for (const specifier of ['axios', 'lib', 'lib/a', '#a/a', '@/a']) binder.resolve('main.ts', specifier);
  binder.packageVersion('main.ts', 'axios');
}

const KINDS: readonly (readonly [string, percent: number, readonly Files[], (host: DiskHost, text: string) => unknown])[] = [
  ['sources', 25, SOURCES, (_, text) => extract({ text, language: 'ts' })],
  ['sources, with all rules', 3, SOURCES, analyse],
  ['package manifests', 14, MANIFESTS, bind],
  ['lock files', 20, LOCK_FILES, bind],
  ['deployment files', 18, DEPLOYMENTS, (host) => readDeployment(host)],
  ['SQL and Prisma text', 15, [...STATEMENTS, ...SCHEMAS], (_, text) => readSql(text)],
  ['SQL statements, with all rules', 2, STATEMENTS, analyseStatement],
  ['database schemas, with all rules', 1, SCHEMAS, analyse],
];

describe('no reader crashes or hangs', { timeout: 3_600_000 }, () => {
  it.each(KINDS)('on mutated %s', async (_, percent, samples, reader) => {
    const hosts = samples.map((files) => createFileHost(scratch({ ...BASE, ...files })));
    const inputs = samples.flatMap((files, sample) =>
      Object.entries(files).map(([name, original]) => mutated(original).map((text) => ({ sample, name, text }))),
    );
    await check(fc.oneof(...inputs), (TOTAL * percent) / 100, ({ sample, name, text }) =>
      reader(withTexts(hosts[sample] ?? expect.unreachable(), { [name]: text }), text),
    );
  });

  it('on many comments before an SQL statement', async () => {
    await check(fc.constant('/* a */ '.repeat(60)), 1, (comments) => {
      expect(['VACUUM', 'SELECT 1'].map((statement) => ANY_STATEMENT.test(withoutComments(comments + statement)))).toEqual([false, true]);
    });
  });

  it.each(['', '!', './', '/'])('on the workspace pattern %j', (pattern) => {
    const files = { 'package.json': JSON.stringify({ workspaces: ['lib', pattern] }), 'lib/package.json': '{ "name": "lib" }' };
    const binder = createBinder(createFileHost(scratch({ ...BASE, ...files })));
    expect(binder.resolve('main.ts', 'lib/a')).toMatchObject({ path: 'lib/a.ts' });
  });

  // The last 2%. The parser is a child process, so each run reads many modules.
  it('on mutated Terraform', async () => {
    const batches = fc.array(mutated(TERRAFORM), { minLength: TERRAFORM_BATCH, maxLength: TERRAFORM_BATCH });
    await check(batches, (TOTAL * 0.02) / TERRAFORM_BATCH, (texts) => {
      const { blindSpots } = read(Object.fromEntries(texts.map((text, index) => [`m${index}/main.tf`, text])));
      expect(blindSpots.filter(({ reason }) => reason.includes('parser failed'))).toEqual([]);
    });
  });
});

describe('mutated rendered manifests', () => {
  it.each(['helm.yaml', 'compose.yaml'])(
    'are read or rejected: %s',
    async (name) => {
      const root = scratch(BASE);
      const disk = createFileHost(root);
      await check(mutated(readFileSync(new URL(`../../fixtures/rendered/output/${name}`, import.meta.url), 'utf8')), TOTAL / 40, (text) => {
        const parsed = parseRendered([{ name, text }]);
        if ('documents' in parsed) readDeployment(disk, {}, { ...parsed, root });
      });
    },
    0,
  );
});

import { describe, expect, it } from 'vitest';
import { runCase } from '../../support/run-case.ts';

const RULE = 'no-wall-clock-ordering';
const CLIENTS = `import { PrismaClient } from '@prisma/client'; import { Pool } from 'pg'; import express from 'express';
const prisma = new PrismaClient(); const pool = new Pool(); const app = express();`;

/** The severity of each finding, and `hotspot` for each hotspot. */
async function reportsOn(code: string): Promise<readonly (string | undefined)[]> {
  const files = new Map([['service.ts', `${CLIENTS}\n${code}`]]);
  const { findings, hotspots } = await runCase({ rule: RULE, files, marks: [] }, true);
  return [...findings.map(({ severity }) => severity), ...hotspots.filter(({ rule }) => rule === RULE).map(() => 'hotspot')];
}

const page = (bound: string, order = 'asc'): string =>
  `prisma.note.findMany({ where: { updatedAt: { ${bound} } }, orderBy: { updatedAt: '${order}' }, take: 50 })`;
const sql = (condition: string): string => `pool.query("SELECT * FROM notes WHERE ${condition} ORDER BY updated_at, id", [since, id])`;
const pull = (query: string): string => `export async function pull(since, id) { return ${query}; }`;
const KEYSET = sql('(updated_at, id) > ($1, $2)');

describe('a time cursor', () => {
  it.each([
    pull(page('gt: new Date(since)')),
    pull(page('gt: since ? new Date(since) : new Date(Date.now() - 86_400_000)')),
    pull(`[await ${page('gt: since')}, await ${page('gt: since')}]`),
    `${pull(sql('updated_at > $1'))} export const touch = () => pool.query('UPDATE notes SET updated_at = $1', [new Date()]);`,
    pull("knex('notes').modify((query) => query.where('updated_at', '>', since)).orderBy('updated_at')"),
    pull('db.select().from(notes).where(gt(notes.updatedAt, since)).orderBy(asc(notes.updatedAt))'),
    pull('Note.find({ updatedAt: { $gt: since } }).sort({ updatedAt: 1 })'),
    pull("Note.findAll({ where: { updatedAt: { [Op.gt]: since } }, order: [['updatedAt', 'ASC']] })"),
    pull("notes.find({ where: { updatedAt: MoreThan(since) }, order: { updatedAt: 'ASC' } })"),
    pull("supabase.from('notes').select().gt('updated_at', since).order('updated_at', { ascending: true })"),
    `export async function list(after) { const rows = await ${page('gt: after')}; return [rows, rows[rows.length - 1].updatedAt]; }`,
    `let last = new Date(0); export async function tick() { for (const row of await ${page('gt: last')}) last = row.updatedAt; }`,
    pull(page('gte: since')),
    pull(page('gt: since', 'desc')),
    pull(KEYSET),
    pull(sql('updated_at > $1')),
    pull(sql('updated_at > $1 OR (updated_at = $1 AND id > $2)')),
    `${pull(sql('updated_at > $1'))} export const touch = () => pool.query('UPDATE notes SET updated_at = now()');`,
    pull('prisma.note.findMany({ where: { updatedAt: { gt: since } } })'),
    pull(page('gte: since, lte: new Date()')),
    `const read = (time) => ${page('gte: time')}; ${pull('read(since)')}`,
  ])('is one medium finding in %s', async (code) => {
    expect(await reportsOn(code)).toEqual(['medium']);
  });

  it.each([
    `export const chart = (since) => ${page('gt: since')};`,
    `export const changesReport = (since, until) => ${page('gte: since, lt: until')};`,
    "export const syncHistory = (since) => prisma.run.findMany({ where: { createdAt: { gte: since } }, orderBy: { createdAt: 'desc' } });",
    pull(KEYSET).replaceAll('since', 'cursor'),
    `export async function pull(since) { const rows = await ${page('gte: since')}; await saveCursor(rows.at(-1).updatedAt - 300_000); }`,
    pull(page('gt: new Date(since - 60_000)')),
    pull(page('gt: subMinutes(since, 1)')),
  ])('is a hotspot in %s', async (code) => {
    expect(await reportsOn(code)).toEqual(['hotspot']);
  });

  it.each([
    pull(page('gte: since, lt: new Date(Date.now() - 60_000)')),
    pull(sql("updated_at > $1::timestamptz - interval '1 minute'")),
    pull("Note.findAll({ attributes: [literal('SUM(size)')], where: { createdAt: { [Op.gte]: since } } })"),
    pull('prisma.note.count({ where: { updatedAt: { gt: since } } })'),
    `${pull(KEYSET)} export const run = (saved) => pull(new Date(saved.at - 60_000), 0);`,
    `${pull(page('gt: since'))} export const recent = () => pull(new Date(Date.now() - 60_000));`,
    `${pull(page('gt: since'))} export const recent = (days) => pull(dayjs().subtract(days, 'day').toDate());`,
    `export const browse = (since, id) => ${KEYSET};`,
    `export const chart = (since) => ${page('gte: since')};`,
    `export const recentPage = (after) => ${page('gt: after', 'desc')};`,
    `export const syncReport = (startDate) => ${page('gte: startDate')};`,
    "app.get('/notes', (req) => prisma.note.findMany({ where: { updatedAt: { gt: new Date(req.query.updatedAfter) } } }));",
    `const toDate = (at) => new Date(at - 60_000); ${pull(page('gt: toDate(since)'))}`,
  ])('is not reported in %s', async (code) => {
    expect(await reportsOn(code)).toEqual([]);
  });

  it.each([
    ['since', ['high']],
    ['new Date(since - 1)', ['high']],
    ['subSeconds(since, 1)', ['high']],
    ['new Date(since - 60_000)', ['hotspot']],
  ])('from the local clock, read as %s, gives %j', async (bound, expected) => {
    expect(await reportsOn(pull(`{ rows: await ${page(`gt: ${bound}`)}, serverTime: Date.now() }`))).toEqual(expected);
  });

  it.each([
    ['nextSince: new Date(Date.now() - 300_000)', []],
    ['cursor: rows.at(-1).updatedAt.getTime() - 300_000', []],
    ['cursor: btoa(JSON.stringify({ at: Date.now() - 300_000, id: 0 }))', []],
    ['serverTime: earlier(Date.now())', []],
    ['serverTime: settled()', []],
    ['next: Date.now() - 300_000', ['hotspot']],
    ['cursor: rows.at(-1).updatedAt.getTime() - 300', ['medium']],
    ['cursor: rows.at(-1).updatedAt.getTime() + 300_000', ['medium']],
    ['extra: rows.length - 20', ['medium']],
    ['since', ['medium']],
  ])('that returns %s gives %j', async (field, expected) => {
    const code = `const earlier = (at) => at - 300_000; const settled = () => Date.now() - 300_000;
    export async function pull(query) {
      const since = query.since ?? Date.now() - 86_400_000;
      const rows = await ${page('gt: since')};
      console.log({ cursor: Date.now() - 300_000 });
      return { rows, ${field} };
    }`;
    expect(await reportsOn(code)).toEqual(expected);
  });
});

it.each([
  ['boardEvent', 'timestamp', "at: 'asc'", ['hotspot']],
  ['boardEvent', 'timestamp', "at: 'desc'", []],
  ['boardEvent', 'timestamp', "seq: 'asc'", []],
  ['event', 'date', "at: 'asc'", []],
  ['auditLog', 'timestamp', "at: 'asc'", []],
])("a %s with its sender's %s, read by %s, gives %j", async (model, field, order, expected) => {
  const code = `app.post('/', (req) => prisma.${model}.create({ data: { at: new Date(req.body.${field}) } }));
    app.get('/', () => prisma.${model}.findMany({ orderBy: { ${order} } }));`;
  expect(await reportsOn(code)).toEqual(expected);
});

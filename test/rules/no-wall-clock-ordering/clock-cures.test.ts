import { describe, expect, it } from 'vitest';
import { runCase } from '../../support/run-case.ts';

const CLIENTS = `import { PrismaClient } from '@prisma/client'; import { Pool } from 'pg'; import mongoose from 'mongoose';
const prisma = new PrismaClient(); const pool = new Pool(); const Note = mongoose.model('Note', new mongoose.Schema({}));`;

async function reportsOf(rule: string, code: string): Promise<readonly string[]> {
  const { findings, hotspots } = await runCase({ rule, files: new Map([['service.ts', `${CLIENTS}\n${code}`]]), marks: [] }, true);
  return [...findings.map(({ message }) => message), ...hotspots.filter((one) => one.rule === rule).map(({ question }) => question)];
}

const saying = (text: string | undefined): readonly unknown[] => (text === undefined ? [] : [expect.stringContaining(text)]);

describe('the overlap of a cursor', () => {
  it.each([
    ['cursor.getTime() - 5 * 60', 'no margin was found'],
    ['cursor.getTime() + 600_000', 'no margin was found'],
    ['cursor.getTime() - 5 * 60 * 1000', undefined],
    ['cursor.getTime() + 1', undefined],
    ['(cursor - 300) * 1000', undefined],
  ])('%s', async (start, report) => {
    const code = `export function read(cursor, id) {
      return pool.query('SELECT * FROM notes WHERE (sent_at, id) > ($1, $2) ORDER BY sent_at, id', [new Date(${start}), id]);
    }`;
    expect(await reportsOf('no-wall-clock-ordering', code)).toEqual(saying(report));
  });

  it.each([
    ['Note.find({ updatedAt: { $gt: since } }).sort({ updatedAt: 1 })', false],
    ["prisma.note.findMany({ where: { updatedAt: { gt: since } }, orderBy: { updatedAt: 'asc' } })", true],
  ])('in %s has a caution about microseconds: %s', async (query, hasCaution) => {
    const files = new Map([['service.ts', `${CLIENTS} export const pull = (since) => ${query};`]]);
    const { findings } = await runCase({ rule: 'no-wall-clock-ordering', files, marks: [] }, true);
    expect(findings.map((finding) => JSON.stringify(finding).includes('microseconds'))).toEqual([hasCaution]);
  });
});

describe('a helper that writes if the stored time is in the past', () => {
  it.each([
    ['{ text, updatedAt: new Date() }', '', 'The later `updatedAt` wins'],
    ['{ updatedAt: new Date() }', '', undefined],
    ['{ text, updatedAt: new Date() }', 'now.setHours(0, 0, 0, 0);', undefined],
  ])('with %s %s', async (data, adjustment, report) => {
    const code = `async function put(id, text) { await prisma.note.update({ where: { id }, data: ${data} }); }
    export async function edit(id, text) {
      const now = new Date(); ${adjustment}
      const note = await prisma.note.findUnique({ where: { id } });
      if (note.updatedAt >= now) return;
      await put(id, text);
    }`;
    expect(await reportsOf('no-wall-clock-ordering', code)).toEqual(saying(report));
  });
});

describe('a version that guards a write', () => {
  const update = (where: string, data: string): string => `await prisma.note.updateMany({ where: { ${where} }, data: { text, ${data} } });`;
  const RAISED = 'version: { increment: 1 }';
  const compared = (lock: string): string => `const client = await pool.connect(); await client.query('BEGIN');
    const { rows } = await client.query('SELECT version FROM notes WHERE id = $1${lock}', [id]);
    if (rows[0].version !== base) return;
    await client.query('UPDATE notes SET text = $2, version = $3 WHERE id = $1', [id, text, base + 1]);
    await client.query('COMMIT');`;

  it.each([
    [update('id, version: base', ''), 'does not raise it'],
    [update('id', 'version: base + 1'), 'does not test the current one'],
    [compared(''), 'does not test the current one'],
    [update('id, version: { gte: base }', RAISED), 'accepts a row that is newer'],
    [update('id, version: base', RAISED), undefined],
    [update('id, version: base', 'version: base + 1'), undefined],
    [update('id, version: { lt: base }', 'version: base'), undefined],
    [update('id', RAISED), undefined],
    [update('name: id, version: base', ''), undefined],
    [update('id, version: base', '') + update('id', RAISED), undefined],
    [compared(' FOR UPDATE'), undefined],
  ])('%s', async (body, report) => {
    expect(await reportsOf('no-lost-update', `export async function save(id, text, base) { ${body} }`)).toEqual(saying(report));
  });
});

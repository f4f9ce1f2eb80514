import { describe, expect, it } from 'vitest';
import { CLIENTS, reportsOf, saying } from '../../support/rules/clock-cures.ts';
import { runCase } from '../../support/run-case.ts';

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

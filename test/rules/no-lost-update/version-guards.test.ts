import { describe, expect, it } from 'vitest';
import { reportsOf, saying } from '../../support/rules/clock-cures.ts';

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

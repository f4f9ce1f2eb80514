import { describe, expect, it } from 'vitest';
import { analyse } from '../../../../src/engine/analyse.ts';
import { scratch } from '../../../support/scratch.ts';

const RULES = ['no-wall-clock-lease', 'require-lock-owner-check'];
const CLIENTS = `import { PrismaClient } from '@prisma/client'; import { Pool } from 'pg';
  const prisma = new PrismaClient(), pool = new Pool();`;
const EXPIRED = 'lockedUntil: { lt: new Date() }';

async function rulesBroken(worker: string, other = ''): Promise<readonly string[]> {
  const root = scratch({
    'src/worker.ts': `${CLIENTS} export async function run(id) { ${worker} }`,
    'src/other.ts': `${CLIENTS} export async function change(id, input) { ${other} }`,
  });
  return (await analyse({ root, rules: RULES, contexts: ['server'] })).findings.map(({ rule }) => rule);
}

const claim = (filter: string): string => `
  const won = await prisma.job.updateMany({
    where: { id, ${filter} },
    data: { status: 'running', lockedUntil: new Date(Date.now() + 10_000) },
  });
  if (won.count === 0) return;
  await prisma.job.update({ where: { id }, data: { status: 'done', lockedUntil: null } });`;

describe('a lease that is claimed by status', () => {
  it.each([
    ["job.create({ data: { status: 'queued' } })", []],
    ["mail.update({ where: { id }, data: { status: 'queued' } })", []],
    ["job.update({ where: { id }, data: { status: 'queued' } })", RULES],
    ['job.update({ where: { id }, data: { status: input } })', RULES],
    ['job.update({ where: { id }, data: input })', RULES],
  ])('beside %s breaks %j', async (write, rules) => {
    expect(await rulesBroken(claim(`status: 'queued', ${EXPIRED}`), `await prisma.${write};`)).toEqual(rules);
  });

  it.each([`OR: [{ status: 'queued' }, { ${EXPIRED} }]`, `status: { in: ['queued', 'running'] }, ${EXPIRED}`])(
    'can be taken over with %s',
    async (filter) => {
      expect(await rulesBroken(claim(filter))).toEqual(RULES);
    },
  );

  it.each([
    ["status = 'queued' AND (locked_until IS NULL OR locked_until < $3)", []],
    ["(status = 'queued' OR locked_until < $3)", RULES],
  ])('in SQL with %s breaks %j', async (filter, rules) => {
    const worker = `
      const won = await pool.query("UPDATE jobs SET status = 'running', locked_until = $2 WHERE id = $1 AND ${filter}",
        [id, new Date(Date.now() + 10_000), new Date()]);
      if (won.rowCount === 0) return;
      await pool.query("UPDATE jobs SET status = 'done', locked_until = NULL WHERE id = $1", [id]);`;
    expect(await rulesBroken(worker)).toEqual(rules);
  });
});

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { callerPaths } from '../../../bench/scale/caller-paths.ts';
import { analyse } from '../../../src/index.ts';
import { runCase } from '../../support/run-case.ts';
import { scratch } from '../../support/scratch.ts';

async function verdictsOn(code: string) {
  const { judgements } = await runCase({ rule: 'no-lost-update', files: new Map([['main.ts', code]]), marks: [] });
  return judgements.map(({ verdict }) => verdict);
}

describe('an update with a trillion call paths', () => {
  const unlocked = callerPaths(12);
  const locked = `import Redlock from 'redlock';
    const redlock = new Redlock([]);
    ${unlocked.replace('await step12(', 'await redlock.acquire([req.params.id], 5000); await step12(')}`;
  const cycle = 'export async function a(id) { await step3(id, 1); await b(id); } async function b(id) { await a(id); }';

  it.each([
    ['no lock', 'breaks', unlocked],
    ['a lock at the entry', 'holds', locked],
    ['recursion under the lock', 'holds', locked.replace('await step2(', 'await step9(')],
    ['a second entry without the lock', 'unknown', `${locked} export const other = (id) => step3(id, 1);`],
    ['a cycle of callers without the lock', 'unknown', locked + cycle],
  ])('with %s is %s', async (_title, verdict, code) => {
    expect(await verdictsOn(code)).toEqual([verdict]);
  });
});

describe('the message of a write that is not atomic with its read', () => {
  it.each([
    ['no-lost-update', 'compare-then-set', '`redis.set` overwrites a value after comparing its `version`', 'Lua script'],
    ['no-lost-update', 'compare-then-set', '`pool.query` overwrites a value after comparing its `version`', "the write's filter"],
    ['require-fencing', 'token-at-read', 'read without the fencing token', 'at the read too'],
  ])('%s in %s says: %s', async (rule, fixture, fault, cure) => {
    const code = readFileSync(new URL(`../../../fixtures/rules/${rule}/${fixture}.ts`, import.meta.url), 'utf8');
    const { findings } = await analyse({ root: scratch({ 'main.ts': code }), rules: [rule] });
    expect(findings.find(({ message }) => message.includes(fault))?.message).toContain(cure);
  });
});

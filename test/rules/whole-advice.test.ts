import path from 'node:path';
import { expect, it } from 'vitest';
import { readCases, type Case } from '../support/cases.ts';
import { runCase } from '../support/run-case.ts';
import { adviceIn, hasCautions } from '../support/whole-advice.ts';

/** A fixture for each distinct fix and notes. */
async function fixturesWithNotes(): Promise<ReadonlySet<Case>> {
  const cases = readCases(path.resolve(import.meta.dirname, '../../fixtures/rules'));
  const byAdvice = new Map<string, Case>();
  for (const fixture of cases.filter(({ marks }) => marks.some(({ verdict }) => verdict === 'breaks'))) {
    const { findings } = await runCase(fixture);
    for (const { fix, notes = [] } of findings.filter(hasCautions)) byAdvice.set([fix, ...notes].join(' '), fixture);
  }
  return new Set(byAdvice.values());
}

it('the fixtures of the rules print no fix without its notes, in any output', { timeout: 900_000 }, async () => {
  const found = [];
  for (const { name, files } of await fixturesWithNotes()) found.push(...(await adviceIn(files)).map((advice) => ({ name, ...advice })));
  expect(found.filter(({ isWhole }) => !isWhole)).toEqual([]);
  // Only the table of items and the brief review print no fix.
  expect(new Set(found.map(({ output }) => output)).size).toBe(11);
});

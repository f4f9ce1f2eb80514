import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { readCases } from '../support/cases.ts';
import { sample } from '../support/sample.ts';
import { adviceIn } from '../support/whole-advice.ts';

// fixtures.test.ts keeps this list complete.
const lines = readFileSync(path.join(import.meta.dirname, 'with-cautions.txt'), 'utf8').split(/\r?\n/);
const shapes = new Map(lines.map((line) => line.split(' ')).map(([name, ...rest]) => [name, rest]));
const fixtures = readCases(path.resolve(import.meta.dirname, '../../fixtures/rules')).filter(({ name }) => shapes.has(name));

it('the fixtures of the rules print no fix without its notes, in any output', { timeout: 900_000 }, async () => {
  const found = [];
  for (const { name, files } of sample(fixtures, ({ rule, name }) => shapes.get(name).map((shape) => `${rule} ${shape}`)))
    found.push(...(await adviceIn(files)).map((advice) => ({ name, ...advice })));
  expect(found.filter(({ isWhole }) => !isWhole)).toEqual([]);
  // Only the table of items and the brief review print no fix.
  expect(new Set(found.map(({ output }) => output)).size).toBe(11);
});

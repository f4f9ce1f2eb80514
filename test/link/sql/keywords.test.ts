import { expect, it } from 'vitest';
import { FOR_UPDATE } from '../../../src/link/sql/locks.ts';

it.each([
  ["SELECT 1 FROM t WHERE a = 'held' FOR UPDATE", true],
  ["SELECT 1 FROM t WHERE a = 'it''s due for update'", false],
  ['SELECT 1 FROM t WHERE a = $$due for update$$', false],
  ['DO $$ BEGIN PERFORM 1 FROM t FOR UPDATE; END $$', true],
  ["' AND b = 'x' FOR UPDATE", true],
])('%s locks rows: %s', (sql, expected) => {
  expect(FOR_UPDATE.test(sql)).toBe(expected);
});

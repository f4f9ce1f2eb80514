import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { numbersOf, severities } from '../../checklist/index.ts';

it('gives entries without a number the lowest free ones, by severity, stakes and file order', () => {
  const numbers = numbersOf([
    { id: 'low', severity: 'low', stakes: 'money' },
    { id: 'z', severity: 'high' },
    { id: 'a', severity: 'high' },
    { id: 'money', severity: 'high', stakes: 'money' },
    { id: 'stated', severity: 'low', number: 2 },
    { id: 'R4', severity: 'low' },
  ]);
  expect(Object.fromEntries(numbers)).toEqual({ money: 1, stated: 2, z: 3, R4: 4, a: 5, low: 6 });
});

it('gives any entries distinct numbers, and keeps each number that only one of them states', async () => {
  const entry = fc.record({ number: fc.integer({ min: 1, max: 6 }), severity: fc.constantFrom(...severities) }, { requiredKeys: [] });
  await fc.assert(
    fc.property(fc.array(entry), (generated) => {
      const entries = generated.map((one, index) => ({ ...one, id: `entry-${index}` }));
      const numbers = numbersOf(entries);
      expect(new Set(numbers.values()).size).toBe(entries.length);
      const unique = entries.filter(({ number }) => number !== undefined && entries.filter((one) => one.number === number).length === 1);
      expect(unique.map(({ id }) => numbers.get(id))).toEqual(unique.map(({ number }) => number));
    }),
  );
});

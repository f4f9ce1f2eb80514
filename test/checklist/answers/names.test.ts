import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { joinNames, namesIn } from '../../../checklist/answers/record/names.ts';
import { answersText } from '../../support/answer-project.ts';
import { fallacies } from '../../support/real-cli.ts';
import { scratch } from '../../support/scratch.ts';

it('reads back any names that it has joined', async () => {
  const name = fc.string({ unit: fc.constantFrom('a', 'B', ',', ' ', '"'), minLength: 1 }).filter((text) => text === text.trim());
  await fc.assert(
    fc.property(fc.array(name), (names) => {
      expect(namesIn(joinNames(names))).toEqual(names);
    }),
    { seed: 1, numRuns: 2000 },
  );
});

it('keeps a name with a comma whole when others change its risk', async () => {
  const root = scratch({ '.git/': '', 'package.json': '{}', 'a.ts': "export const place = () => fetch('https://orders.example.com');" });
  await fallacies(
    root,
    'answer',
    'a.ts:1',
    '--risk',
    'Orders get lost',
    '--item',
    '3.4',
    '--severity',
    'high',
    '--reason',
    'No outbox',
    '--by',
    'Doe, Jane',
  );
  await fallacies(root, 'answer', 'R1', '--severity', 'low', '--by', 'Doe, John');
  await fallacies(root, 'answer', 'R1', '--severity', 'medium', '--by', 'Jane');
  expect(answersText(root).replaceAll('\\', '')).toContain('"Doe, John", "Doe, Jane"');
});

import { expect, test } from 'vitest';
import { toWarnings } from '../../src/report/warnings.ts';

test('prints a note shared by several files once, with a count', () => {
  const notes = [
    'a/tsconfig.json: tsconfig.json extends a preset',
    'b/tsconfig.json: tsconfig.json extends a preset',
    'b/tsconfig.json: tsconfig.json extends another',
    'c/tsconfig.json: tsconfig.json extends a preset',
  ];
  expect(toWarnings([{ path: 'x.ts', line: 3, message: 'broken' }], notes)).toBe(
    [
      'warning: x.ts:3: broken',
      'note: a/tsconfig.json: tsconfig.json extends a preset (and the same of 2 more)',
      'note: b/tsconfig.json: tsconfig.json extends another',
      '',
    ].join('\n'),
  );
});

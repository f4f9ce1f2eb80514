import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { FileUnit } from '../../src/link/ir/unit.ts';

const read = (file: string): string => readFileSync(new URL(`../../src/recognisers/${file}`, import.meta.url), 'utf8');
const guide = read('writing-a-recogniser.md');

it('quotes a recogniser as it is written', () => {
  const [, quoted = 'no code block'] = /```ts\n(.+?)```/s.exec(guide) ?? [];
  expect(read('retries/recursion/intervals.ts')).toContain(quoted);
});

it('names every accessor, and no other', () => {
  const named = [...guide.matchAll(/`unit\.(\w+)/g)].map(([, name]) => name);
  expect(new Set([...named, 'constructor', 'heights', 'index'])).toEqual(new Set(Object.getOwnPropertyNames(FileUnit.prototype)));
});

import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import jsTokens from 'js-tokens';
import { expect, it } from 'vitest';

const FOLDER = path.resolve(import.meta.dirname, '../../dist/types');
const files = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.d.ts'));
const read = (file: string): string => readFileSync(path.join(FOLDER, file), 'utf8');

it('the shipped declarations stay small', () => {
  const advice = 'Does a public type name an internal one, or does a new export lack @internal?';
  expect(files).toContain(path.join('src', 'index.d.ts'));
  expect(files.length, advice).toBeLessThanOrEqual(150);
  expect(files.flatMap((file) => read(file).split('\n')).length, advice).toBeLessThanOrEqual(7500);
});

// The build does not check types, so this is how an import that was wrongly pruned would show.
it('no shipped type is `any`', () => {
  expect(files.filter((file) => [...jsTokens(read(file))].some(({ value }) => value === 'any'))).toEqual([]);
});

import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { expect, it } from 'vitest';
import { decode, encode } from '../../src/cache/codec.ts';
import { languageOf } from '../../src/engine/language.ts';
import { extract } from '../../src/extract/index.ts';

function distinctObjects(value: unknown, seen = new Set<object>()): number {
  if (typeof value === 'object' && value !== null && !seen.has(value)) {
    seen.add(value);
    for (const child of Object.values(value)) distinctObjects(child, seen);
  }
  return seen.size;
}

it('restores the facts of every rule fixture, with their shared objects', () => {
  const root = path.resolve(import.meta.dirname, '../../fixtures/rules');
  const files = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((file) => /\.[cm]?[jt]sx?$/.test(file));
  const changed = files.filter((file) => {
    const facts = extract({ text: readFileSync(path.join(root, file), 'utf8'), language: languageOf(file) });
    const restored = decode(encode(facts));
    return !isDeepStrictEqual(restored, facts) || distinctObjects(restored) !== distinctObjects(facts);
  });
  expect(files.length).toBeGreaterThan(100);
  expect(changed).toEqual([]);
});

it('restores what JSON would change, and numbers at the limits of a token', () => {
  const numbers = [0, -0, -1, 0.5, 15, 16, 2 ** 27 - 1, 2 ** 27, 2 ** 32, 1e300, Infinity, NaN];
  const value = { numbers, absent: undefined, others: [undefined, null, true, false, '', '-1', '\ud800', 'é\0', {}, []] };
  expect(decode(encode(value))).toStrictEqual(value);
});

it.each<unknown>([new Map(), 1n, JSON.parse('{ "__proto__": 1 }')])('refuses %o, which it could not restore', (value) => {
  expect(() => encode({ value })).toThrow('cannot encode');
});

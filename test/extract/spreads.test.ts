import { describe, expect, it } from 'vitest';
import { read } from './reading.ts';

const seen = (text: string): string | undefined => read(text).seen[0];

describe('the members of an object with spreads', () => {
  it('are those of a literal that is spread in place, the last of each name', () => {
    expect(seen('see({ a: 1, ...{ a: 2, b: 3 }, b: 4 })')).toBe(seen('see({ a: 2, b: 4 })'));
  });

  it('keep the spread of a named object, which may have gained members', () => {
    expect(seen('const usual = { a: 1, b: 2 }; see({ ...usual, b: 3 })')).toBe('{ ...{ a: 1, b: 2 }, a: 1, b: 3 }');
  });

  it.each([
    ['{ ...(x && { a: 1 }) }', '{ a: x ? 1 : undefined }'],
    ['{ a: 2, ...(x ? { a: 1 } : null) }', '{ a: x ? 1 : 2 }'],
    ['{ ...(x ? { a: 1 } : { a: 2, b: 3 }) }', '{ a: x ? 1 : 2, b: x ? undefined : 3 }'],
  ])('of %s are those of %s', (spread, plain) => {
    expect(seen(`see(${spread})`)).toBe(seen(`see(${plain})`));
  });

  it('do not say that a name is missing where an earlier spread may hold it', () => {
    expect(seen('see({ ...given, ...(x && { a: 1 }) })')).not.toContain('undefined');
  });

  it.each(['{ ...(x ? given : { a: 1 }) }', '{ ...(given ?? { a: 1 }) }', '{ ...(x && { ...given, a: 1 }) }'])(
    'of %s are as written',
    (text) => {
      expect(read(`see(${text})`).facts.values.some((value) => 'written' in value)).toBe(false);
    },
  );

  it('stay few in a chain of spreads', () => {
    const chain = Array.from(
      { length: 300 },
      (_, at) => `const o${String(at + 1)} = { ...o${String(at)}, ...o${String(at)}, k${String(at)}: 1 };`,
    );
    const { values } = read(`const o0 = { ...given }; ${chain.join('\n')}`).facts;
    expect(Math.max(...values.map((value) => (value.kind === 'object' ? value.members.length : 0)))).toBeLessThan(200);
  });
});

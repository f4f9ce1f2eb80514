import { runInNewContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { lowered } from '../../scripts/lower-idioms.mjs';
import { loweredFlatMap } from '../../scripts/lowered-idioms.mjs';

const lower = (code: string): string => lowered(code, 'module.ts').replace(/^import [^;]+; /, '');
const run = (code: string): string => JSON.stringify(runInNewContext(code, { loweredFlatMap }));

describe('the idioms that the build replaces', () => {
  it.each([
    '[1, 2].flatMap((one, index, all) => [one, [index], all.length])',
    '(null ?? [1, 2])\n  .flatMap((one) => [one].flatMap((inner) => inner))\n  .flatMap((one) => (one > 1 ? [] : "text"))',
    '({ ...{ ...{ a: 1, b: 2 }, b: undefined }, c: "ü…", ...{ a: 3 }, })',
    '({ ...(false && { a: 1 }), ...[1].flatMap((b) => ({ ...null, b })) })',
    'const one = { a: 1 }; [{ ...one, a: 2 }, one]',
  ])('mean the same: %s', (code) => {
    expect(lower(code)).not.toBe(code);
    expect(run(lower(code))).toBe(run(code));
  });

  it.each(['a?.b.c().flatMap(f)', 'a.flatMap?.(f)', 'a.flatMap(f, self)', '({ ...a, get b() { return 1; } })'])('stay where they would not: %s', (code) => {
    expect(lower(code)).toBe(code);
  });
});

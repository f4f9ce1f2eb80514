import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { spansAround } from '../../src/extract/spans-around.ts';
import { TextIndex } from '../../src/reachability/text-index.ts';
import { usesOf } from '../../src/reachability/syntax/uses.ts';

it('finds the same spans around an offset as a scan', async () => {
  const item = fc.tuple(fc.nat(20), fc.nat(10)).map(([start, length]) => ({ span: [start, start + length] as const }));
  await fc.assert(
    fc.property(fc.array(item), fc.nat(30), (items, offset) => {
      expect(spansAround(items, offset)).toEqual(items.filter(({ span }) => span[0] <= offset && offset < span[1]));
    }),
    { seed: 1, numRuns: 500 },
  );
});

it('finds the same files as a scan, before and after the texts are indexed', async () => {
  // 'a' and 'á' share their low seven bits.
  const unit = fc.constantFrom('a', 'á', 'b', '/');
  const files = (await fc.sample(fc.string({ unit }), { seed: 1, numRuns: 50 })).map((text) => ({ text }));
  const index = new TextIndex(files);
  for (const part of await fc.sample(fc.string({ unit, maxLength: 5 }), { seed: 2, numRuns: 2000 })) {
    // A search that stops early must not shorten the next one.
    const [first] = index.containing(part);
    expect(first).toBe(files.find(({ text }) => text.includes(part)));
    expect([...index.containing(part)]).toEqual(files.filter(({ text }) => text.includes(part)));
  }
});

it.each([0, 20_000])('finds the uses of a name before %i further lines', (lines) => {
  const text = `import { pay } from './pay';\nrepay($pay, pays); // pay\npay();\n${'other();\n'.repeat(lines)}`;
  const file = { path: 'a.ts', text };
  // Enough searches for a long text to be indexed.
  for (let search = 0; search < 60; search += 1) expect(usesOf(file, 'pay')).toEqual([text.indexOf('pay();')]);
});

import path from 'node:path';
import { runInNewContext } from 'node:vm';
import { build } from 'rolldown';
import { expect, it } from 'vitest';
import { sharedShapesPlugin } from '../../scripts/shared-shapes.mjs';
import { scratch } from '../support/scratch.ts';

const SOURCE = `const text = 'é😀 { ...old, a: 1 }';
const { a, ...rest } = old;
let copy;
({ ...copy } = old);
print([text, a, rest, copy, { ...old }, { z: 1, ...old }, { ...Object.freeze({ ...old, c: 3 }), a: { ...rest, get d() { return this.b; } } }]);`;

function outputOf(code: string) {
  let printed = '';
  runInNewContext(code, { old: { a: 1, b: 2 }, print: (value: unknown) => (printed = JSON.stringify(value)) });
  return printed;
}

it('rewrites only the literals that extend a spread, and keeps their values and the order of their keys', async () => {
  const input = path.join(scratch({ 'main.js': SOURCE }), 'main.js');
  const { output } = await build({ input, plugins: [sharedShapesPlugin], write: false, output: { minify: false } });
  expect(output[0].code.match(/\.{3}null/g)).toHaveLength(3);
  expect(outputOf(output[0].code)).toBe(outputOf(SOURCE));
  expect(outputOf(SOURCE)).toContain('{"a":{"b":2,"d":2},"b":2,"c":3}');
});

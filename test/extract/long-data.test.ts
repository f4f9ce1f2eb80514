import { expect, it } from 'vitest';
import { extract } from '../../src/extract/index.ts';
import { checkJson } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const many = (element: (index: number) => string): string => Array.from({ length: 40_000 }, (_, index) => element(index)).join(',\n');
const ROWS = many((index) => `{ id: ${index}, "name": 'a [b', at: [-1.5e-3, null, true] }`);

it.each([
  ['an array', `export const rows = [${ROWS}];`],
  ['an object', `export default { ${many((index) => `"key${index}": ${index}`)} };`],
  ['an array beside code', `module.exports = { rows: [${ROWS}], more: [${ROWS}], count() { return 1; } };`],
  ['nested arrays', `export const rows = [[${ROWS}], [${ROWS}], [${ROWS}]];`],
])('builds few facts for %s of long data', (_, text) => {
  const { values, syntaxErrors } = extract({ text, language: 'ts' });
  expect(syntaxErrors).toEqual([]);
  expect(values.length).toBeLessThan(10_000);
});

it('leaves a long type as it is', () => {
  expect(extract({ text: `export type Names = { ${many((index) => `"key${index}": 1`)} };`, language: 'ts' }).syntaxErrors).toEqual([]);
});

it('judges the code in and after long data at its place, and assumes nothing about removed options', async () => {
  const code = `import axios from 'axios';
const rows = [${ROWS}, await fetch('https://a.acme.dev')];
const options = { ${many((index) => `k${index}: 1`)}, timeout: 900 };
await axios.get('https://b.acme.dev', options);
await axios.get('https://c.acme.dev');`;
  const { findings } = await checkJson(scratch({ 'package.json': '{}', 'main.js': code }), '--context', 'server,generated');
  expect(findings.map(({ location }) => location.start.line)).toEqual([40_001, 80_003]);
});

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { compareRatios, documentedRatios } from '../../../bench/release/parser-ratios.ts';

const DOCS = readFileSync(new URL('../../../bench/measurements.md', import.meta.url), 'utf8');
const TABLES = `| Repository | Parser alone | Keystroke | Save |
|---|---|---|---|
| shop | 40 | 80 | 400 |

| Repository | Cold check | Keystroke | Save |
|---|---|---|---|
| blog | 3 | 4 | 5 |
| shop | 4.5 | 2 | 10 |
`;

it('finds the ratios of outline in the docs', () => {
  for (const ratio of Object.values(documentedRatios(DOCS, 'outline+outline'))) expect(ratio).toBeGreaterThan(1);
});

it('fails a save that is far slower than the docs say, but not a slow day', () => {
  const documented = documentedRatios(TABLES, 'shop');
  expect(compareRatios({ 'Cold check': 6, Keystroke: 1, Save: 15 }, documented).holds).toBe(true);
  const { lines, holds } = compareRatios({ 'Cold check': 4, Keystroke: 2, Save: 98 }, documented);
  expect(holds).toBe(false);
  expect(lines.filter((line) => line.includes('more than'))).toEqual([expect.stringMatching(/^Save .* 98\.0, and 10 in the docs/)]);
});

it('passes no repository that the docs lack', () => {
  expect(() => documentedRatios(TABLES, 'acme+wiki')).toThrow('only for: blog, shop');
});

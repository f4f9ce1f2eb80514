import { stripVTControlCharacters } from 'node:util';
import { describe, expect, it } from 'vitest';
import type { Review } from '../../../checklist/index.ts';
import { toSummary } from '../../../checklist/render/index.ts';
import { fallacies } from '../../support/real-cli.ts';
import { DEMO, DEMO_DATE } from './reviews.ts';

const reviewOf = async (...flags: string[]) => {
  const review = JSON.parse((await fallacies(DEMO, 'review', '--json', '--date', DEMO_DATE, ...flags)).stdout) as Review;
  return { ...review, repository: { name: 'shop', commit: '0123456789abcdef' } };
};
const [blank, answered] = [await reviewOf('--no-answers'), await reviewOf()];
const screen = (review: Review, width: number, colours = false) => toSummary(review, { colours, brief: true, width });

it.each([60, 80, 120])('draws the demo in %i columns', async (width) => {
  await expect(screen(blank, width)).toMatchFileSnapshot(`screens/demo-${width}.txt`);
});

it('draws ratings, changes and an incomplete run in the same columns', async () => {
  const looked = { ...answered.looked, notCheckedInFull: ['orders/src/broken.ts'] };
  const changes = { since: { date: '2026-12-01' }, new: [], fixed: [], unchanged: 9, notCompared: [] };
  await expect(screen({ ...answered, looked, changes }, 80)).toMatchFileSnapshot('screens/answered-80.txt');
});

it('counts two columns for a wide character', () => {
  const text = screen({ ...blank, repository: { name: '座席' } }, 80);
  expect(text.split('\n')[0]).toHaveLength(78);
});

describe.each([40, 50, 60, 77, 78, 80, 109, 110, 120, 200])('in %i columns', (width) => {
  it.each([blank, answered])('nothing is cut or too long, and the verdicts and titles keep their columns', (review) => {
    const text = screen(review, width);
    const lines = text.split('\n');
    expect(text).not.toContain('…');
    expect(lines.filter((line) => line.length > width && line.trim().includes(' '))).toEqual([]);
    for (const { number, title, standing } of review.guidelines)
      expect(text).toMatch(new RegExp(`^(?=.{17}${String(number).padStart(2)} ${title.split(' ')[0]}). ${standing.label} `, 'm'));
    for (const { at } of review.pageAgenda.slice(0, 3)) expect(lines.map((line) => line.trim())).toContain(`${at.path}:${at.line}`);
    expect(stripVTControlCharacters(screen(review, width, true))).toBe(text);
  });
});

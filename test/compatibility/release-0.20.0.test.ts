import { rmSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { analyse } from '../../src/engine/analyse.ts';
import { answersText } from '../support/answer-project.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { runCli } from '../support/run-cli.ts';
import { violations } from '../support/schemas.ts';
import { decisions, GATES, identities, storedRelease } from './stored-release.ts';

const { released, releasedCheck, readJson, copyOfService, review, reviewSinceRelease, mergedPage } = storedRelease('0.20.0', 'ferry');
const stored = (file: string) => path.resolve(import.meta.dirname, '../../fixtures/compatibility/0.20.0', file);

it("has files that are valid by today's schemas", () => {
  expect([
    ...violations('findings', releasedCheck),
    ...violations('review', released),
    ...violations('baseline', readJson('ferry/fallacies-baseline.json')),
    ...violations('answers', parse(answersText(copyOfService()))),
  ]).toEqual([]);
});

it('keeps each finding and hotspot, with its severity and ignore comment', async () => {
  const root = copyOfService();
  rmSync(path.join(root, 'design-review.yml'));
  expect(releasedCheck.findings).toHaveLength(3);
  expect(identities(await checkJson(root, '--no-baseline', '--show', 'hotspots,risks'))).toEqual(identities(releasedCheck));
});

it('has a baseline that passes, also once pruned', async () => {
  const root = copyOfService();
  expect(await fallacies(root, 'check', ...GATES)).toMatchObject({ code: 0 });
  expect(await fallacies(root, 'baseline', '--prune')).toMatchObject({ code: 0 });
  expect(await fallacies(root, 'check', ...GATES)).toMatchObject({ code: 0 });
});

it('keeps every answer, risk and rating', async () => {
  const today = await review(copyOfService());
  expect(decisions(today)).toEqual(decisions(released));
  expect(today.hotspotAnswers).toMatchObject([{ why: 'The read locks the row', status: 'applied' }]);
  expect(today.closedRisks).toMatchObject([{ what: 'Seats are oversold' }]);
  expect(today.guidelines.map(({ rating }) => rating)).toEqual(released.guidelines.map(({ rating }) => rating));
});

it('takes nothing for new since its outcome or its report', async () => {
  const { conclusion, changes } = await reviewSinceRelease(copyOfService());
  expect(conclusion.meeting.since).toMatchObject({ problems: [], places: [] });
  expect(changes).toMatchObject({ new: [], fixed: [] });
});

it('has a review that merges with a new one', async () => {
  expect(await mergedPage()).toContain('Two calls can hang');
});

it('loses no entry when the record is written again', async () => {
  const root = copyOfService();
  const entries = parse(answersText(root)) as object;
  expect(await fallacies(root, 'answer', 'G2', '--rating', 'partly', '--why', 'Few calls', '--by', 'team')).toMatchObject({ code: 0 });
  expect(parse(answersText(root))).toMatchObject(entries);
});

it('imports what two people saved, with their conflict and its outcome', async () => {
  const root = copyOfService();
  const before = answersText(root);
  expect(await fallacies(root, 'answer', '--import', stored('answers-kept.json'))).toMatchObject({ code: 0 });
  expect(answersText(root)).toBe(before);
  rmSync(path.join(root, 'design-review.yml'));
  // "Keep mine" names the entry that it replaces, which has the date of its import.
  const env = { SOURCE_DATE_EPOCH: String(Date.parse(released.date) / 1000) };
  const codes = [];
  for (const file of ['answers.json', 'answers-refused.json', 'answers-kept.json'])
    codes.push((await runCli(['answer', '--import', stored(file)], { cwd: root, analyse, env })).code);
  expect(codes).toEqual([0, 1, 0]);
  for (const text of ['Seats are oversold', 'The read locks the row', 'The load balancer drains first', 'rating: met'])
    expect(answersText(root)).toContain(text);
});

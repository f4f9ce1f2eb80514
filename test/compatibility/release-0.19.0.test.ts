import { rmSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { toChecklist, type Review } from '../../src/index.ts';
import { answersText } from '../support/answer-project.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { decisions, GATES, identities, storedRelease } from './stored-release.ts';

const { released, releasedCheck, readJson, copyOfService, output, review, reviewSinceRelease, mergedPage } = storedRelease(
  '0.19.0',
  'ferry',
);
const stored = (file: string) => path.resolve(import.meta.dirname, '../../fixtures/compatibility/0.19.0', file);

it("has files that are valid by today's schemas", () => {
  expect([
    ...violations('findings', releasedCheck),
    ...['review.json', 'review-blank.json'].flatMap((file) => violations('review', readJson(file))),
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

it('keeps every answer, risk and rating, also the answer to the hotspot whose words have changed', async () => {
  const today = await review(copyOfService());
  expect(decisions(today)).toEqual(decisions(released));
  expect(today.hotspotAnswers).toMatchObject([{ why: 'The read locks the row', status: 'applied' }]);
  expect(today.guidelines.map(({ rating }) => rating)).toEqual(released.guidelines.map(({ rating }) => rating));
});

it('takes nothing for new since its outcome or its report', async () => {
  const { conclusion, changes } = await reviewSinceRelease(copyOfService());
  expect(conclusion.meeting.since).toMatchObject({ problems: [], places: [] });
  expect(changes).toMatchObject({ new: [], fixed: [], reviewers: { new: [], closed: [], recheck: [] } });
});

it("gives its reviews today's verdicts, and keeps their credits", async () => {
  const blank = readJson('review-blank.json') as Review;
  expect(blank.guidelines.slice(1, 3).map(({ standing }) => standing.label)).toEqual(['Has gaps', 'No fault found']);
  for (const text of [toChecklist(blank), await output(copyOfService(), 'merge', stored('review-blank.json'))]) {
    expect(text).toMatch(/Remote calls are not local calls\S* \| For the team[^]+Retries are designed\S* \| For the team/);
    expect(text).toContain('TLS to AWS SQS');
  }
  expect(await mergedPage()).toContain('A ticket is sold twice');
});

it('loses no entry when the record is written again', async () => {
  const root = copyOfService();
  const entries = parse(answersText(root)) as object;
  expect(await fallacies(root, 'answer', 'G2', '--rating', 'partly', '--why', 'Few calls', '--by', 'team')).toMatchObject({ code: 0 });
  expect(parse(answersText(root))).toMatchObject(entries);
});

it('imports all that its page saved, and changes nothing if the record has it already', async () => {
  const root = copyOfService();
  const before = answersText(root);
  expect(await fallacies(root, 'answer', '--import', stored('answers.json'))).toMatchObject({ code: 0 });
  expect(answersText(root)).toBe(before);
  rmSync(path.join(root, 'design-review.yml'));
  expect(await fallacies(root, 'answer', '--import', stored('answers.json'))).toMatchObject({ code: 0 });
  for (const text of ['The read locks the row', 'The load balancer drains first', 'rating: met']) expect(answersText(root)).toContain(text);
});

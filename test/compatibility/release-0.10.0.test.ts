import { rmSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Review } from '../../checklist/index.ts';
import { answersText } from '../support/answer-project.ts';
import { placesOf } from '../support/places-project.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { edit, storedRelease } from './stored-release.ts';

const { released, releasedCheck, readJson, copyOfService, review, output } = storedRelease('0.10.0', 'market');
const stored = (name: string) => path.resolve(import.meta.dirname, `../../fixtures/compatibility/0.10.0/${name}.json`);
const SAVED = ['answers-wallet', 'answers-notes'].map(stored);

const lineOf = (at: { path: string; line: number }) => `${path.basename(at.path)}:${at.line}`;
const answered = (report: Review) =>
  Object.fromEntries(placesOf(report).flatMap(({ id, state }) => (state === 'open' ? [] : [[id, state]])));
const risks = ({ reviewerRisks }: Review) =>
  new Set(reviewerRisks.map(({ id, what, severity, by, owner, due, stale }) => ({ id, what, severity, by, owner, due, stale })));
const ofFindings = ({ triage = [] }: Review) =>
  Object.fromEntries(
    triage.flatMap(({ target, dismissed, risk, by }) =>
      target?.kind === 'finding' ? [[lineOf(target.at), `${by}: ${dismissed ?? risk}`]] : [],
    ),
  );
const failing = ({ pageProblems }: Review) => pageProblems.flatMap(({ places }) => places.map(({ at }) => lineOf(at)));
const INHERITED = {
  'jobs.js:4': 'Ann: Top-ups are reconciled every night',
  'gifts.js:4': 'Ann: A gift is worth one cent',
  'jobs.js:7': 'Ann: a-fee-is-booked-twice',
  'sync.js:3': 'Bo: Clients subtract a minute',
  'exports.js:3': 'Bo: An export can be printed twice',
};

it("has files that are valid by today's schemas, and a baseline that still matches", async () => {
  const root = copyOfService();
  expect(violations('findings', releasedCheck)).toEqual([]);
  expect(violations('baseline', readJson('market/fallacies-baseline.json'))).toEqual([]);
  expect(violations('answers', parse(answersText(root)))).toEqual([]);
  const timeouts = async () =>
    (await checkJson(root)).findings.filter(({ rule }) => rule === 'require-timeout').map(({ fingerprint }) => fingerprint);
  expect(await timeouts()).toEqual([]);
  rmSync(path.join(root, 'fallacies-baseline.json'));
  expect(await timeouts()).toEqual(releasedCheck.findings.map(({ fingerprint }) => fingerprint));
});

it.each([['review'], ['review-wallet', '--service', 'wallet'], ['review-notes', '--service', 'notes']])(
  'reopens nothing of %s',
  async (name, ...flags) => {
    const before = readJson(`${name}.json`) as Review;
    const today = await review(copyOfService(), ...flags, '--since', stored(name));
    expect([...violations('review', before), ...violations('review', today)]).toEqual([]);
    expect(answered(today)).toEqual(answered(before));
    expect(risks(today)).toEqual(risks(before));
    expect(today.guidelines.map(({ rating }) => rating?.rating)).toEqual(before.guidelines.map(({ rating }) => rating?.rating));
    expect(today.conclusion?.meeting.verdict).toBe(before.conclusion?.meeting.verdict);
    expect(JSON.stringify(today)).not.toMatch(/"(?:stale|reopened|orphaned)"|Xk4f8A7b/);
  },
);

it('keeps the answer of a hotspot that is now a finding, for that finding alone and until its code changes', async () => {
  const root = copyOfService();
  const today = await review(root);
  expect(ofFindings(today)).toEqual(INHERITED);
  expect(new Set(failing(today).filter((line) => /^(?:jobs|gifts|referrals|sync|exports)/.test(line)))).toEqual(
    new Set(['jobs.js:7', 'jobs.js:10', 'referrals.js:4', 'sync.js:7']),
  );
  for (const format of ['md', 'html'])
    expect(await output(root, 'review', '--format', format)).toMatch(/now a \w+ finding[^]*Clients subtract a minute/);
  edit(root, 'services/notes/src/sync.js', 'changes: rows', 'notes: rows');
  await fallacies(root, 'answer', 'cb91d09c', '--remove');
  expect(failing(await review(root))).toEqual(expect.arrayContaining(['sync.js:3', 'exports.js:3']));
  await fallacies(root, 'answer', '75bd27d8', '--rechecked', '--by', 'Bo');
  expect(failing(await review(root))).not.toContain('sync.js:3');
});

it('imports the saved answers of both services, again or for the first time', async () => {
  const root = copyOfService();
  const before = answersText(root);
  expect(await fallacies(root, 'answer', '--import', ...SAVED)).toMatchObject({ code: 0 });
  expect(answersText(root)).toBe(before);
  rmSync(path.join(root, 'design-review.yml'));
  expect(await fallacies(root, 'answer', '--import', ...SAVED)).toMatchObject({ code: 0 });
  const today = await review(root);
  expect(answered(released)).toMatchObject(answered(today));
  expect([Object.keys(answered(today)).length, ofFindings(today)]).toEqual([8, INHERITED]);
  expect(today.recordScope.services.map(({ meeting }) => meeting.verdict).sort()).toEqual(['approved', 'approved with conditions']);
});

it('closes the risk that its page withdrew for another chair', async () => {
  const root = copyOfService();
  await fallacies(root, 'answer', '--import', stored('answers-withdrawal'));
  expect((await review(root)).closedRisks).toMatchObject([
    { what: 'Seats are sold twice', by: 'Ann', owner: 'seats team', outcome: { by: 'Bo' } },
  ]);
});

it.each(['md', 'html'])('merges its reviews as %s', async (format) => {
  const merged = await output(copyOfService(), 'merge', stored('review-wallet'), stored('review-notes'), '--format', format);
  for (const { what, owner = what } of released.reviewerRisks) for (const text of [what, owner]) expect(merged).toContain(text);
  expect(merged).toMatch(/approved with conditions/i);
});

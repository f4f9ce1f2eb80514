import { rmSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Review } from '../../checklist/index.ts';
import type { CheckReport } from '../../src/report/index.ts';
import { answersText } from '../support/answer-project.ts';
import { placesOf } from '../support/places-project.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { decisions, edit, lostLines, storedRelease } from './stored-release.ts';

const { released, readJson, copyOfService, review, reviewSinceRelease } = storedRelease('0.12.0', 'returns');
const states = (of: Review) => new Map(placesOf(of).map(({ id, state }) => [id, state]));

it('keeps its answers, risk and outcome, and shows no change since that meeting', async () => {
  const today = await reviewSinceRelease(copyOfService());
  expect(decisions(today)).toEqual(decisions(released));
  expect(states(today)).toEqual(states(released));
  expect(today.conclusion.meeting).toEqual({ ...released.conclusion.meeting, since: { problems: [], places: [] } });
  expect(today.changes).toMatchObject({ new: [], fixed: [] });
});

it('keeps assigned payments open, although nothing retries them', async () => {
  const root = copyOfService();
  edit(root, 'design-review.yml', 'dismissed:', 'owner:');
  const { openWork, conclusion } = await review(root);
  expect(openWork[0]).toMatchObject({ id: 'double-payment', count: 2 });
  expect(conclusion.meeting.since.problems).toMatchObject([{ places: [{ at: { line: 11 }, reopened: true }] }]);
});

it('imports the owner that its page saved for those payments', async () => {
  const root = copyOfService();
  rmSync(path.join(root, 'design-review.yml'));
  const saved = path.resolve(import.meta.dirname, '../../fixtures/compatibility/0.12.0/answers.json');
  expect(await fallacies(root, 'answer', '--import', saved)).toMatchObject({ code: 0 });
  expect((await review(root)).systemRisks.find(({ id }) => id === 'double-payment')?.owner).toBe('payments team');
});

describe.each([
  ['returns', '', []],
  ['lockers', 'lockers-', ['require-fencing', 'no-nested-retry']],
])('the files of %s', (service, prefix, corrected: string[]) => {
  const copy = storedRelease('0.12.0', service).copyOfService;
  const check = readJson(`${prefix}findings.json`) as CheckReport;

  it("are valid by today's schemas", () => {
    expect([
      ...violations('findings', check),
      ...violations('review', readJson(`${prefix}review.json`)),
      ...violations('answers', parse(answersText(copy()))),
    ]).toEqual([]);
  });

  it('have the rule, message id, range and fingerprint of each finding that remains', async () => {
    const outline = (findings: CheckReport['findings']) =>
      findings.map(({ rule, messageId, location, fingerprint }) => ({ rule, messageId, location, fingerprint }));
    const remaining = outline(check.findings.filter(({ rule }) => !corrected.includes(rule)));
    expect(remaining).not.toEqual([]);
    expect(outline((await checkJson(copy(), '--no-baseline')).findings)).toEqual(expect.arrayContaining(remaining));
  });

  it('lose no line when the record is written again', async () => {
    const root = copy();
    const before = answersText(root);
    const risk = ['--risk', 'The port is fixed', '--severity', 'low', '--reason', 'It is a literal [src/server.js:1].', '--by', 'team'];
    expect(await fallacies(root, 'answer', ...risk)).toMatchObject({ code: 0 });
    expect(lostLines(before, answersText(root))).toEqual([]);
  });
});

describe('a service whose findings and questions have changed', () => {
  const copy = storedRelease('0.12.0', 'lockers').copyOfService;

  it('has a baseline that leaves only the new kinds of finding, and passes after the upgrade step', async () => {
    const root = copy();
    expect(violations('baseline', readJson('lockers/fallacies-baseline.json'))).toEqual([]);
    expect((await checkJson(root)).findings.map(({ messageId }) => messageId)).toEqual(['unheard', 'markedFirst', 'refunded']);
    for (const command of ['baseline', 'check']) expect(await fallacies(root, command)).toMatchObject({ code: 0 });
  });

  it('keeps its risks, its outcome, and the answers to questions that are gone', async () => {
    const recorded = ({ hotspotAnswers, reviewerRisks, conclusion }: Review) => ({
      answers: hotspotAnswers.map(({ answer, why, by }) => ({ answer, why, by })),
      risks: reviewerRisks.map(({ id, what, severity, stale }) => ({ id, what, severity, stale })),
      verdict: conclusion.meeting.verdict,
    });
    const today = await review(copy());
    expect(recorded(today)).toEqual(recorded(readJson('lockers-review.json') as Review));
    expect(today.conclusion.meeting.since.problems.map(({ id }) => id)).toEqual([
      'refund-after-lost-reply',
      'marked-before-work',
      'dropped-connection',
    ]);
    expect(today.conclusion.meeting.since.risks).toBeUndefined();
  });
});

import { rmSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { toChecklist } from '../../src/api/index.ts';
import type { CheckReport } from '../../src/report/index.ts';
import { answersText } from '../support/answer-project.ts';
import { checkJson, fallacies, reported } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { decisions, edit, GATES, storedRelease } from './stored-release.ts';

const { released, releasedCheck, readJson, copyOfService, review, reviewSinceRelease, mergedPage } = storedRelease('0.17.0', 'depot');
const SAVED = path.resolve(import.meta.dirname, '../../fixtures/compatibility/0.17.0/answers.json');
const NOTHING_NEW = { problems: [], places: [] };

it("has files that are valid by today's schemas", () => {
  expect([
    ...violations('findings', releasedCheck),
    ...violations('review', released),
    ...violations('baseline', readJson('depot/fallacies-baseline.json')),
    ...violations('answers', parse(answersText(copyOfService()))),
  ]).toEqual([]);
});

it('keeps the rule, message id, range, fingerprint and ignore comment of each finding', async () => {
  const outline = ({ findings }: CheckReport) =>
    findings.map(({ rule, messageId, location, fingerprint, suppression }) => ({ rule, messageId, location, fingerprint, suppression }));
  expect(outline(releasedCheck)).toHaveLength(5);
  expect(outline(await checkJson(copyOfService(), '--no-baseline'))).toEqual(outline(releasedCheck));
});

it('has a baseline that passes, also once pruned', async () => {
  const root = copyOfService();
  expect(await fallacies(root, 'check', ...GATES)).toMatchObject({ code: 0 });
  expect(await fallacies(root, 'baseline', '--prune')).toMatchObject({ code: 0 });
  expect(await fallacies(root, 'check', ...GATES)).toMatchObject({ code: 0 });
});

it.each([
  ['another API version', 'orders/src/main.js', 'v1/stock', 'v2/stock', []],
  ['another payment', 'billing/src/main.js', '/payouts', '/refunds', ['billing/src/main.js:9']],
])('judges an accepted call with %s', async (_name, file, from, to, shown) => {
  const root = copyOfService();
  edit(root, file, from, to);
  expect(await reported(root)).toEqual(shown);
});

it('keeps every answer and risk, also of the hotspot that is gone', async () => {
  const today = await review(copyOfService());
  expect(decisions(today)).toEqual(decisions(released));
  expect(today.namedDependencies).toEqual(released.namedDependencies);
});

it('takes nothing for new or fixed since its outcome and its report', async () => {
  const { conclusion, changes } = await reviewSinceRelease(copyOfService());
  expect(conclusion.meeting.since).toMatchObject(NOTHING_NEW);
  expect(changes).toMatchObject({ new: [], fixed: [], reviewers: { new: [], closed: [], recheck: [] } });
});

it("merges its report with one of today's, and prints its checklist", async () => {
  expect(await mergedPage()).toContain('An invoice is printed twice');
  expect(toChecklist(released)).toContain('An invoice is printed twice');
});

it('loses no entry when the record is written again', async () => {
  const root = copyOfService();
  const stored = parse(answersText(root)) as object;
  expect(await fallacies(root, 'answer', 'G2', '--rating', 'partly', '--why', 'Few calls', '--by', 'team')).toMatchObject({ code: 0 });
  expect(parse(answersText(root))).toMatchObject(stored);
});

it('imports all that its page saved', async () => {
  const root = copyOfService();
  rmSync(path.join(root, 'design-review.yml'));
  const { code, stdout, stderr } = await fallacies(root, 'answer', '--import', SAVED, '--by', 'team');
  expect(code, stdout + stderr).toBe(0);
  const { entries } = readJson('answers.json') as { entries: Record<string, string | undefined>[] };
  for (const { dismissed, title, owner, rating, verdict } of entries) {
    expect(answersText(root)).toContain(dismissed ?? title ?? owner ?? rating ?? verdict);
  }
  expect((await review(root)).conclusion.meeting.since).toMatchObject(NOTHING_NEW);
});

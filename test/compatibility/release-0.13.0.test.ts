import { rmSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Review } from '../../checklist/index.ts';
import type { CheckReport } from '../../src/report/index.ts';
import { answersText } from '../support/answer-project.ts';
import { placesOf } from '../support/places-project.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { GATES, storedRelease } from './stored-release.ts';

const { released, releasedCheck, readJson, copyOfService, review, reviewSinceRelease, mergedPage } = storedRelease('0.13.0', 'club');
const SAVED = path.resolve(import.meta.dirname, '../../fixtures/compatibility/0.13.0/answers.json');
const lineOf = ({ location }: Pick<CheckReport['findings'][number], 'location'>) => `${location.path}:${location.start.line}`;

it("has files that are valid by today's schemas", () => {
  expect([
    ...violations('findings', releasedCheck),
    ...violations('review', released),
    ...violations('baseline', readJson('club/fallacies-baseline.json')),
    ...violations('answers', parse(answersText(copyOfService()))),
  ]).toEqual([]);
});

it('keeps the rule, message id, range and fingerprint of each finding that remains', async () => {
  const outline = ({ findings }: CheckReport) =>
    findings.map(({ rule, messageId, location, fingerprint }) => ({ rule, messageId, location, fingerprint }));
  const nowHotspots = ['src/peers.js:14', 'src/peers.js:18'];
  const [falseMark, equalMark, ...others] = outline(releasedCheck).filter((finding) => !nowHotspots.includes(lineOf(finding)));
  // Equal code is numbered in order.
  const remaining = [{ ...equalMark, fingerprint: falseMark.fingerprint }, ...others];
  expect(outline(await checkJson(copyOfService(), '--no-baseline'))).toEqual(expect.arrayContaining(remaining));
});

it('keeps the rule, range, fingerprint and state of each hotspot that remains', async () => {
  const outline = ({ guidelines }: Review) =>
    guidelines
      .flatMap(({ items }) => items.flatMap(({ hotspots = [] }) => hotspots))
      .map(({ rule, location, fingerprint, status }) => ({ rule, location, fingerprint, status }));
  const today = await review(copyOfService());
  const remaining = outline(released).filter((hotspot) => ['src/clients.js:7', 'src/members.js:25'].includes(lineOf(hotspot)));
  expect(new Set(remaining.map(lineOf)).size).toBe(2);
  expect(outline(today)).toEqual(expect.arrayContaining(remaining));

  const states = new Map(placesOf(today).map(({ id, state }) => [id, state]));
  const gone = placesOf(released).filter(({ id, state }) => states.get(id) !== state);
  expect(gone.map(({ at }) => `${at.path}:${at.line}`)).toEqual([
    'src/hooks.js:6',
    'src/members.js:7',
    'src/members.js:13',
    'src/peers.js:18',
  ]);
});

it('has a baseline that leaves only the new findings, also once pruned, and passes after the upgrade step', async () => {
  const root = copyOfService();
  const added = ['src/clients.js:8', 'src/hooks.js:19', 'src/money.js:4', 'src/money.js:13', 'src/peers.js:11', 'src/peers.js:21'];
  expect((await checkJson(root)).findings.map(lineOf)).toEqual(added);
  expect(await fallacies(root, 'baseline', '--prune')).toMatchObject({ code: 0 });
  expect((await checkJson(root)).findings.map(lineOf)).toEqual(added);
  expect(await fallacies(root, 'baseline')).toMatchObject({ code: 0 });
  expect(await fallacies(root, 'check', ...GATES)).toMatchObject({ code: 0 });
});

it('keeps its entries, and each no as a risk, also where the hotspot is gone', async () => {
  const recorded = ({ hotspotAnswers, reviewerRisks, namedDependencies, conclusion }: Review) => ({
    answers: hotspotAnswers.map(({ answer, why, by, stale }) => ({ answer, why, by, stale })),
    risks: new Set(reviewerRisks.map(({ id, severity, stale }) => ({ id, severity, stale }))),
    namedDependencies,
    meeting: { ...conclusion.meeting, since: undefined },
  });
  const today = await review(copyOfService());
  expect(recorded(today)).toEqual(recorded(released));
  expect(today.hotspotAnswers.filter(({ status }) => status === 'orphaned').map(({ answer }) => answer)).toEqual(['no', 'yes', 'no']);
});

it("leaves a renumbered finding its owner, and does not give it the false finding's dismissal", async () => {
  const { triage } = await review(copyOfService());
  expect(triage.slice(0, 2)).toMatchObject([
    { dismissed: 'Both writes are in one transaction', status: 'orphaned' },
    { owner: 'payments', target: { at: { path: 'src/hooks.js', line: 12 } } },
  ]);
});

it('takes no call of a renamed peer for new since its outcome or its report', async () => {
  const { conclusion, changes } = await reviewSinceRelease(copyOfService());
  const localCall = { at: { path: 'src/peers.js', line: 11 } };
  expect(conclusion.meeting.since.problems.find(({ id }) => id === 'no-timeout').places).toMatchObject([localCall]);
  expect(conclusion.meeting.since.fixed).toBe(1);
  expect(conclusion.meeting.since.risks).toBeUndefined();
  expect(changes.new.filter(({ rule }) => rule === 'require-timeout')).toMatchObject([localCall]);
  expect(changes.fixed.filter(({ rule }) => rule === 'no-early-ack')).toMatchObject([{ at: { path: 'src/hooks.js', line: 5 } }]);
  expect(changes.newDependencies).toBeUndefined();
  expect(changes.reviewers).toMatchObject({ new: [], closed: [], recheck: [] });
});

it("merges its report with one of today's", async () => {
  expect(await mergedPage()).toContain('A late holder overwrites the balance');
});

it('loses no entry when the record is written again', async () => {
  const root = copyOfService();
  const record = () => parse(answersText(root)) as { triage: object };
  const { triage, ...rest } = record();
  expect(await fallacies(root, 'answer', 'src/members.js:8', '--dismiss', 'A job ships paid orders', '--by', 'team')).toMatchObject({
    code: 0,
  });
  expect(record()).toMatchObject(rest);
  // The dismissal gets another id, since its fingerprint has passed to other code.
  const [dismissal, assignment] = Object.values(triage) as object[];
  expect(Object.values(record().triage)).toMatchObject([assignment, { ...dismissal, places: [{ at: 'src/hooks.js:5' }] }]);
});

it('imports all that its page saved', async () => {
  const root = copyOfService();
  rmSync(path.join(root, 'design-review.yml'));
  expect(await fallacies(root, 'answer', '--import', SAVED)).toMatchObject({ code: 0 });
  const { entries } = readJson('answers.json') as { entries: Partial<Record<string, string>>[] };
  for (const { dismissed, title, owner, why } of entries) expect(answersText(root)).toContain(dismissed ?? title ?? owner ?? why);
  const today = await review(root);
  expect(today.reviewerRisks.map(({ severity }) => severity)).toEqual(['high', 'high', 'medium']);
  expect(placesOf(today).filter(({ state }) => state === 'risk')).toMatchObject([{ at: { line: 12 } }, { at: { line: 4 } }]);
  expect(today.triage.find(({ dismissed }) => dismissed === 'Both writes are in one transaction').status).toBe('orphaned');
  expect(today.conclusion.meeting.verdict).toBe('changes required');
});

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

const { released, releasedCheck, readJson, copyOfService, review, reviewSinceRelease, mergedPage } = storedRelease('0.15.0', 'harbour');
const SAVED = path.resolve(import.meta.dirname, '../../fixtures/compatibility/0.15.0/answers.json');
const OFFLINE = 'functions/src/declare.js:4';
const REMINDER = 'app/src/routes.js:23';
const lineAt = ({ at }: { at: { path: string; line: number } }) => `${at.path}:${at.line}`;

it("has files that are valid by today's schemas", () => {
  expect([
    ...violations('findings', releasedCheck),
    ...violations('review', released),
    ...violations('baseline', readJson('harbour/fallacies-baseline.json')),
    ...violations('answers', parse(answersText(copyOfService()))),
  ]).toEqual([]);
});

it('keeps the rule, message id, range, fingerprint and ignore comment of each finding that remains', async () => {
  const outline = ({ findings }: CheckReport) =>
    findings
      .filter(({ location }) => `${location.path}:${location.start.line}` !== OFFLINE)
      .map(({ rule, messageId, location, fingerprint, suppression }) => ({ rule, messageId, location, fingerprint, suppression }));
  expect(outline(await checkJson(copyOfService(), '--no-baseline'))).toEqual(outline(releasedCheck));
});

it('has a baseline that passes, also once pruned', async () => {
  const root = copyOfService();
  expect(await fallacies(root, 'check', ...GATES)).toMatchObject({ code: 0 });
  expect(await fallacies(root, 'baseline', '--prune')).toMatchObject({ code: 0 });
  expect(await fallacies(root, 'check', ...GATES)).toMatchObject({ code: 0 });
});

it('keeps the id and state of each hotspot that remains, and the answer of the one that is gone', async () => {
  const states = (one: Review) => placesOf(one).map((place) => [lineAt(place), place.id, place.state]);
  const answers = ({ hotspotAnswers }: Review) => hotspotAnswers.map(({ fingerprint, answer, why }) => ({ fingerprint, answer, why }));
  const today = await review(copyOfService());
  expect(states(today)).toEqual(states(released).filter(([line]) => line !== REMINDER));
  expect(answers(today)).toEqual(answers(released));
  expect(today.reviewerRisks).toMatchObject([{ what: 'A pilot is paid twice', severity: 'high', number: 1 }]);
});

it('counts the entries of a renamed service under both its names, with nothing new since its outcome', async () => {
  const root = copyOfService();
  for (const name of ['functions', 'customs']) {
    const { service, guidelines, triage, conclusion, recordScope } = await review(root, '--service', name);
    expect([service, guidelines[0].rating.rating]).toEqual(['customs', 'met']);
    expect(triage).toMatchObject([{ id: 'no-timeout', status: 'applied' }]);
    expect(conclusion.meeting).toMatchObject({ verdict: 'approved', since: { problems: [], places: [] } });
    expect(recordScope.toConfirm).toMatchObject([{ recordedFor: 'functions' }]);
  }
});

it('keeps the entries of a service that was split, and names them on the page of its new part', async () => {
  const root = copyOfService();
  const cranes = await review(root, '--service', 'cranes');
  expect([cranes.guidelines[2].rating.rating, cranes.conclusion.meeting.verdict]).toEqual(['partly', 'changes required']);
  expect(cranes.triage).toMatchObject([{ id: 'duplicate-write', owner: 'billing' }]);
  const [{ text }] = (await review(root, '--service', 'quay')).recordScope.toConfirm;
  expect(text).toMatch(/took quay to be a part of cranes.+the outcome, the rating of guideline 3 and the entry for duplicate-write/);
});

it('takes no problem or hotspot for new since its outcome', async () => {
  const { conclusion, changes } = await reviewSinceRelease(copyOfService());
  expect(conclusion.meeting.since).toMatchObject({ problems: [], places: [] });
  expect(changes.new.filter(({ severity }) => severity !== 'low')).toEqual([]);
  expect(new Set(changes.fixed.map(lineAt).filter((line) => line.startsWith('functions/')))).toEqual(new Set([OFFLINE]));
  expect(changes.reviewers).toMatchObject({ new: [], closed: [] });
});

it("merges its report with one of today's", async () => {
  expect(await mergedPage()).toContain('A pilot is paid twice');
});

it('loses no entry when the record is written again', async () => {
  const root = copyOfService();
  const stored = parse(answersText(root)) as object;
  expect(await fallacies(root, 'answer', '--service', 'quay', '--meeting', 'approved', '--by', 'team')).toMatchObject({ code: 0 });
  expect(parse(answersText(root))).toMatchObject(stored);
});

it('imports all that its page saved', async () => {
  const root = copyOfService();
  rmSync(path.join(root, 'design-review.yml'));
  const { code, stdout, stderr } = await fallacies(root, 'answer', '--import', SAVED);
  expect(code, stdout + stderr).toBe(0);
  const { entries } = readJson('answers.json') as { entries: Record<string, string | undefined>[] };
  for (const { dismissed, title, rating, verdict } of entries) {
    expect(answersText(root)).toContain(dismissed ?? title ?? rating ?? verdict);
  }
});

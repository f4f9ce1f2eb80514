import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Review } from '../../checklist/index.ts';
import type { CheckReport } from '../../src/report/index.ts';
import { answersText } from '../support/answer-project.ts';
import { placesOf } from '../support/places-project.ts';
import { checkJson, fallacies, reported } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { decisions, edit, GATES, storedRelease } from './stored-release.ts';

const { released, releasedCheck, readJson, copyOfService, review, reviewSinceRelease, mergedPage } = storedRelease('0.16.0', 'ferry');
const FROZEN = path.resolve(import.meta.dirname, '../../fixtures/compatibility/0.16.0');
const FREIGHT = 'services/freight/backend/src/main.js';
const DESK = 'services/tickets/backend/src/desk.js';
const GONE = [`${DESK}:31`, `${DESK}:32`];
const NOTHING_NEW = { problems: [], places: [] };

/** With enough files for unused code to be looked for. */
function ferry(): string {
  const root = copyOfService();
  mkdirSync(path.join(root, 'filler'));
  for (let index = 0; index < 100; index++) writeFileSync(path.join(root, `filler/${index}.js`), 'export {};\n');
  return root;
}

function withoutRecord(): string {
  const root = ferry();
  rmSync(path.join(root, 'design-review.yml'));
  return root;
}

it("has files that are valid by today's schemas", () => {
  expect([
    ...violations('findings', releasedCheck),
    ...violations('review', released),
    ...violations('baseline', readJson('ferry/fallacies-baseline.json')),
    ...violations('answers', parse(answersText(copyOfService()))),
  ]).toEqual([]);
});

it('keeps the rule, message id, range, fingerprint, traits and ignore comment of each finding', async () => {
  const outline = ({ findings }: CheckReport) =>
    findings.map(({ rule, messageId, location, fingerprint, severity, suppression, unused, traits }) => {
      return { rule, messageId, location, fingerprint, severity, suppression, unused, traits };
    });
  expect(releasedCheck.findings.filter(({ unused }) => unused)).toHaveLength(1);
  expect(outline(await checkJson(ferry(), '--no-baseline'))).toMatchObject(outline(releasedCheck));
});

it('keeps the rule, range and fingerprint of each hotspot that remains', async () => {
  const outline = ({ hotspots = [] }: CheckReport) =>
    hotspots.map(({ rule, source, location, fingerprint, status }) => ({ rule, source, location, fingerprint, status }));
  const remaining = outline(releasedCheck).filter(({ location }) => !GONE.includes(`${location.path}:${location.start.line}`));
  expect(remaining).not.toEqual([]);
  expect(new Set(outline(await checkJson(ferry(), '--show', 'hotspots')))).toEqual(new Set(remaining));
});

it('keeps the id of each row that remains, also where it joins another', async () => {
  const ids = (one: Review, gone: readonly string[] = []) =>
    placesOf(one).flatMap(({ id, at, members = [] }) => (gone.includes(`${at.path}:${at.line}`) ? [] : [id, ...members]));
  const today = await review(withoutRecord());
  expect(new Set(ids(today))).toEqual(new Set(ids(released, GONE)));
  expect(placesOf(today).filter(({ members }) => members)).toHaveLength(2);
});

it('has a baseline that passes, also once pruned', async () => {
  const root = ferry();
  expect(await fallacies(root, 'check', ...GATES)).toMatchObject({ code: 0 });
  expect(await fallacies(root, 'baseline', '--prune')).toMatchObject({ code: 0 });
  expect(await fallacies(root, 'check', ...GATES)).toMatchObject({ code: 0 });
});

const SLOT = "await axios.post('https://deck.example.com/slots', req.body, { timeout: 9000 });";
const PAYOUT = "await axios.post('https://bank.example.com/payouts', { amount: req.body.amount, currency: 'eur' }, { timeout: 9000 });";

it.each([
  ['gains a write', `${SLOT} ${SLOT.replace('slots', 'ramps')}`, [`${FREIGHT}:11`]],
  ['now moves money', PAYOUT, [`${FREIGHT}:11`]],
  ['gains a read', `${SLOT} await axios.get('https://deck.example.com/slots', { timeout: 9000 });`, []],
])('judges an accepted retry that %s by the writes in its baseline', async (_name, work, shown) => {
  const root = ferry();
  edit(root, FREIGHT, SLOT, work);
  expect(await reported(root)).toEqual(shown);
});

it('keeps every answer and risk, also of a hotspot that is gone or shares its row', async () => {
  const states = (one: Review) => placesOf(one).map(({ id, at, state }) => ({ id, at, state }));
  const today = await review(ferry());
  expect(states(today)).toEqual(states(released));
  expect(decisions(today)).toEqual(decisions(released));
  expect(today.reviewerRisks.map(({ origin, severity }) => [origin, severity])).toContainEqual(['hotspot', 'high']);
  expect(today.reviewerRisks).toHaveLength(2);
});

it('keeps the dependencies that were described, although one has no row and one was renamed', async () => {
  const names = ({ pageDependencies }: Review) => pageDependencies.map(({ name }) => name);
  const today = await review(ferry());
  expect(names(released).filter((name) => !names(today).includes(name))).toEqual(['Stripe', 'Host called by client.js']);
  expect(today.namedDependencies).toEqual(released.namedDependencies);
});

it.each([
  { name: 'backend', verdict: 'changes required', ratings: ['not met'], dependencies: ['Host called by client.js'] },
  { name: 'services-freight-backend', verdict: 'changes required', ratings: ['not met'], dependencies: ['Host called by client.js'] },
  { name: 'services-tickets-backend', verdict: 'approved with conditions', ratings: ['partly'], dependencies: ['Stripe'] },
  { name: 'gates', verdict: 'approved', ratings: [], dependencies: [] },
  { name: '(other code)', verdict: 'approved', ratings: ['partly'], dependencies: [] },
])('gives $name its own entries and no others, with nothing new since its outcome', async ({ name, verdict, ratings, dependencies }) => {
  const { conclusion, guidelines, namedDependencies = [], triage = [], recordScope } = await review(ferry(), '--service', name);
  expect(conclusion.meeting).toMatchObject({ verdict, since: NOTHING_NEW });
  expect(guidelines.flatMap(({ rating }) => rating?.rating ?? [])).toEqual(ratings);
  expect(namedDependencies.map((one) => one.name)).toEqual(dependencies);
  expect(triage.some(({ owner }) => owner === 'billing')).toBe(verdict === 'changes required');
  expect(recordScope.toConfirm).toBeUndefined();
});

it('takes nothing for new or fixed since its outcome and its report', async () => {
  const { conclusion, changes } = await reviewSinceRelease(ferry());
  expect(conclusion.meeting.since).toEqual(NOTHING_NEW);
  expect(changes).toMatchObject({ new: [], fixed: [], reviewers: { new: [], closed: [], recheck: [] } });
});

it("merges its report with one of today's", async () => {
  expect(await mergedPage()).toContain('A ticket is printed twice');
});

it('loses no entry when the record is written again', async () => {
  const root = ferry();
  const stored = parse(answersText(root)) as object;
  expect(
    await fallacies(root, 'answer', 'G2', '--service', 'backend', '--rating', 'partly', '--why', 'Few retries', '--by', 'team'),
  ).toMatchObject({ code: 0 });
  expect(parse(answersText(root))).toMatchObject(stored);
});

it.each([
  { file: 'answers.json', flags: [], risks: ['A cabin is reserved twice', 'Luggage is reported twice'] },
  { file: 'answers-backend.json', flags: ['--service', 'backend'], risks: [] },
])('imports all that its page saved in $file', async ({ file, flags, risks }) => {
  const root = withoutRecord();
  const { code, stdout, stderr } = await fallacies(root, 'answer', '--import', path.join(FROZEN, file));
  expect(code, stdout + stderr).toBe(0);
  const { entries } = readJson(file) as { entries: Record<string, string | undefined>[] };
  for (const { dismissed, title, rating, verdict } of entries) {
    expect(answersText(root)).toContain(dismissed ?? title ?? rating ?? verdict);
  }
  const { conclusion, reviewerRisks = [] } = await review(root, ...flags);
  expect(conclusion.meeting.since).toEqual(NOTHING_NEW);
  expect(reviewerRisks.map(({ what }) => what).toSorted()).toEqual(risks);
});

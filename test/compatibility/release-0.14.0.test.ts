import { readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Review } from '../../checklist/index.ts';
import type { CheckReport } from '../../src/report/index.ts';
import { answersText } from '../support/answer-project.ts';
import { placesOf } from '../support/places-project.ts';
import { checkJson, fallacies, reported } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { edit, GATES, storedRelease } from './stored-release.ts';

const { released, releasedCheck, readJson, copyOfService, review, reviewSinceRelease, mergedPage } = storedRelease('0.14.0', 'studio');
const SAVED = path.resolve(import.meta.dirname, '../../fixtures/compatibility/0.14.0/answers.json');
const lineOf = ({ location }: Pick<CheckReport['findings'][number], 'location'>) => `${location.path}:${location.start.line}`;
const lineAt = ({ at }: { at: { path: string; line: number } }) => `${at.path}:${at.line}`;
const outline = ({ findings }: CheckReport) =>
  findings.map(({ rule, messageId, location, fingerprint, suppression }) => ({ rule, messageId, location, fingerprint, suppression }));

/** Wrong findings: one is a hotspot now, and two are gone. */
const CORRECTED = ['src/clocks.js:16', 'src/members.js:24', 'src/peers.js:4'];
const ADDED = [
  ...['src/clocks.js:5', 'src/clocks.js:8', 'src/clocks.js:11', 'src/hooks.js:15', 'src/hooks.js:22'],
  ...['src/money.js:5', 'src/money.js:13', 'src/money.js:21', 'src/money.js:29'],
];

it("has files that are valid by today's schemas", () => {
  expect([
    ...violations('findings', releasedCheck),
    ...violations('review', released),
    ...violations('baseline', readJson('studio/fallacies-baseline.json')),
    ...violations('answers', parse(answersText(copyOfService()))),
  ]).toEqual([]);
});

it('keeps the rule, message id, range, fingerprint and ignore comment of each finding that remains, also of one that is low now', async () => {
  const remaining = outline(releasedCheck).filter((finding) => !CORRECTED.includes(lineOf(finding)));
  expect(remaining.filter(({ suppression }) => suppression !== undefined).map(lineOf)).toEqual(['src/money.js:23', 'src/peers.js:10']);
  expect(outline(await checkJson(copyOfService(), '--no-baseline'))).toEqual(expect.arrayContaining(remaining));
});

it('keeps the rule, range, fingerprint and state of each hotspot that remains', async () => {
  const hotspotsOf = ({ guidelines }: Review) =>
    guidelines
      .flatMap(({ items }) => items.flatMap(({ hotspots = [] }) => hotspots))
      .map(({ rule, location, fingerprint, status }) => ({ rule, location, fingerprint, status }));
  const today = await review(copyOfService());
  const remaining = hotspotsOf(released).filter((hotspot) => ['src/clients.js:7', 'src/members.js:5'].includes(lineOf(hotspot)));
  expect(new Set(remaining.map(lineOf)).size).toBe(2);
  expect(hotspotsOf(today)).toEqual(expect.arrayContaining(remaining));

  // A new kind of finding reopens the first. The next two have become one finding, and the last is a request for a token.
  const states = new Map(placesOf(today).map(({ id, state }) => [id, state]));
  const changed = placesOf(released).filter(({ id, state }) => states.get(id) !== state);
  expect(changed.map(lineAt)).toEqual(['src/money.js:5', 'src/clocks.js:11', 'src/clocks.js:11', 'src/members.js:8']);
});

it('has a baseline that leaves only the new findings, also once pruned, and passes after the upgrade step', async () => {
  const root = copyOfService();
  expect(await reported(root)).toEqual(ADDED);
  expect(await fallacies(root, 'baseline', '--prune')).toMatchObject({ code: 0 });
  expect(await reported(root)).toEqual(ADDED);
  expect(await fallacies(root, 'baseline')).toMatchObject({ code: 0 });
  expect(await fallacies(root, 'check', ...GATES)).toMatchObject({ code: 0 });
});

it('gets the stored key and traits, with the route, for each finding that remains', async () => {
  interface Baseline {
    findings: { fingerprint: string; traits: { route?: string } }[];
  }
  const corrected = releasedCheck.findings.filter((finding) => CORRECTED.includes(lineOf(finding))).map(({ fingerprint }) => fingerprint);
  const { findings: stored } = readJson('studio/fallacies-baseline.json') as Baseline;
  const remaining = stored.filter(({ fingerprint }) => !corrected.includes(fingerprint));
  expect(new Set(remaining.map(({ traits }) => traits.route)).size).toBeGreaterThan(1);

  const root = copyOfService();
  rmSync(path.join(root, 'fallacies-baseline.json'));
  await fallacies(root, 'baseline');
  const { findings: written } = JSON.parse(readFileSync(path.join(root, 'fallacies-baseline.json'), 'utf8')) as Baseline;
  expect(remaining.map(({ fingerprint }) => written.find((entry) => entry.fingerprint === fingerprint))).toMatchObject(remaining);
});

it('tells a new call from two equal ones by their stored routes', async () => {
  const root = copyOfService();
  const route = "app.get('/v3/charts', async (req, res) => res.json((await axios.get(`${process.env.CHARTS_URL}/top`)).data));";
  edit(root, 'src/peers.js', "app.get('/charts'", `${route}\napp.get('/charts'`);
  expect(await reported(root)).toEqual([...ADDED, 'src/peers.js:6']);
});

it('keeps its entries, also where their target is gone', async () => {
  const recorded = ({ hotspotAnswers, namedDependencies, conclusion }: Review) => ({
    answers: hotspotAnswers.map(({ fingerprint, answer, why, by }) => ({ fingerprint, answer, why, by })),
    namedDependencies,
    meeting: { ...conclusion.meeting, since: undefined },
  });
  const triageOf = ({ triage }: Review) => triage.map(({ id, dismissed, owner, due, risk }) => ({ id, dismissed, owner, due, risk }));
  const today = await review(copyOfService());
  expect(recorded(today)).toEqual(recorded(released));
  expect(triageOf(today)).toEqual(expect.arrayContaining(triageOf(released)));
});

it('keeps each risk and each no, with no lower severity, though its finding is low or its hotspot is gone', async () => {
  const severities = ({ reviewerRisks }: Review) => Object.fromEntries(reviewerRisks.map(({ id, severity }) => [id, severity]));
  // One hotspot of this answer is gone, and the record does not hold its stakes.
  const atLeastMedium = { '3d76a148': expect.stringMatching(/^(?:medium|high)$/) as string };
  expect(severities(await review(copyOfService()))).toEqual({ ...severities(released), ...atLeastMedium });
});

it('applies the dismissal, the cover and the owner of findings that are low now', async () => {
  const { triage } = await review(copyOfService());
  expect(triage.filter(({ target }) => target?.severity === 'low')).toMatchObject([
    { status: 'applied', dismissed: 'There are at most ten gigs', target: { at: { line: 18 } } },
    { status: 'applied', risk: 'the-covers-exhaust-our-quota', target: { at: { line: 14 } } },
    { status: 'applied', owner: 'bookings', target: { at: { line: 21 } } },
  ]);
});

it('applies the dismissal and the owner of a race whose payment has a finding of its own now', async () => {
  const { triage } = await review(copyOfService());
  expect(triage.filter(({ target }) => ['src/money.js:6', 'src/money.js:14'].includes(target && lineAt(target)))).toMatchObject([
    { status: 'applied', owner: 'payments' },
    { status: 'applied', dismissed: 'The gateway runs one release at a time' },
  ]);
});

it('gives a yes to the finding that asks the same, and asks again where a new kind of finding asks more', async () => {
  const { triage, hotspotAnswers } = await review(copyOfService());
  const dismissed = triage
    .filter((entry) => entry.status === 'applied' && entry.dismissed !== undefined)
    .map(({ target }) => lineAt(target));
  expect(dismissed).toContain('src/clocks.js:5');
  expect(dismissed).not.toContain('src/money.js:5');
  expect(hotspotAnswers.filter(({ stale }) => stale).map(({ why }) => why)).toEqual(['The button works only once']);
});

it('takes only new findings for new since its outcome or its report', async () => {
  const { conclusion, changes } = await reviewSinceRelease(copyOfService());
  const newSinceOutcome = conclusion.meeting.since.problems.flatMap(({ places }) => places.map(lineAt));
  expect(newSinceOutcome.filter((line) => !ADDED.includes(line))).toEqual([]);
  expect(newSinceOutcome).toContain('src/money.js:29');
  expect(conclusion.meeting.since.fixed).toBe(1);
  expect(conclusion.meeting.since.risks).toBeUndefined();
  // The release left this write undecided, so its fault may be an old one.
  const undecided = 'src/hooks.js:15';
  expect(new Set(changes.new.map(lineAt))).toEqual(new Set(ADDED.filter((line) => line !== undecided)));
  expect(changes.notCompared).toContainEqual(expect.objectContaining({ in: 'current', count: 1 }));
  expect(changes.fixed.map(lineAt).filter((line) => !CORRECTED.includes(line))).toEqual([]);
  expect(changes.newDependencies).toBeUndefined();
  expect(changes.reviewers).toMatchObject({ new: [], closed: [] });
});

it("merges its report with one of today's", async () => {
  expect(await mergedPage()).toContain('A prize is paid twice');
});

it('loses no entry when the record is written again', async () => {
  const root = copyOfService();
  const record = () => parse(answersText(root)) as object;
  const stored = record();
  expect(await fallacies(root, 'answer', 'src/money.js:29', '--dismiss', 'The page is shown once', '--by', 'team')).toMatchObject({
    code: 0,
  });
  expect(answersText(root)).toContain('The page is shown once');
  expect(record()).toMatchObject(stored);
});

it('imports all that its page saved', async () => {
  const root = copyOfService();
  rmSync(path.join(root, 'design-review.yml'));
  expect(await fallacies(root, 'answer', '--import', SAVED)).toMatchObject({ code: 0 });
  const { entries } = readJson('answers.json') as { entries: Partial<Record<string, string>>[] };
  for (const { dismissed, title, owner, why } of entries) expect(answersText(root)).toContain(dismissed ?? title ?? owner ?? why);
  const today = await review(root);
  expect(today.reviewerRisks.map(({ severity }) => severity)).toEqual(['high', 'medium', 'low']);
  const answered = placesOf(today).filter(({ state }) => state !== 'open');
  expect(Object.fromEntries(answered.map((place) => [lineAt(place), place.state]))).toEqual({
    'src/clocks.js:5': 'settled',
    'src/members.js:13': 'risk',
    'src/money.js:6': 'settled',
    'src/money.js:13': 'risk',
  });
  expect(today.triage.find(({ id }) => id === 'unbounded-fanout')).toMatchObject({ owner: 'catalogue', status: 'applied' });
  expect(today.conclusion.meeting.verdict).toBe('changes required');
});

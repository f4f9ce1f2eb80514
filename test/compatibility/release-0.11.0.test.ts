import path from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Review } from '../../checklist/index.ts';
import type { CheckReport } from '../../src/report/index.ts';
import { answersText } from '../support/answer-project.ts';
import { placesOf } from '../support/places-project.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { lostLines, storedRelease } from './stored-release.ts';

const { released, releasedCheck, readJson, copyOfService, reviewSinceRelease } = storedRelease('0.11.0', 'market');
const risks = ({ reviewerRisks }: Review) =>
  new Set(reviewerRisks.map(({ id, what, severity, by, stale }) => ({ id, what, severity, by, stale })));

it("has files that are valid by today's schemas, and a baseline that leaves only the new kinds of finding", async () => {
  const root = copyOfService();
  expect([
    ...violations('findings', releasedCheck),
    ...violations('review', released),
    ...violations('baseline', readJson('market/fallacies-baseline.json')),
    ...violations('answers', parse(answersText(root))),
  ]).toEqual([]);
  expect((await checkJson(root)).findings.map(({ messageId }) => messageId)).toEqual(['unheard', 'unheard', 'unattended', 'unattended']);
});

it('keeps its risks, and the answers to payments that are now findings', async () => {
  const today = await reviewSinceRelease(copyOfService());
  expect(risks(today)).toEqual(risks(released));
  expect(today.triage?.map(({ dismissed }) => dismissed)).toContain('Transfers are reconciled every night');
  expect(JSON.stringify(today)).not.toMatch(/"(?:stale|reopened|orphaned)"/);
});

it("keeps a risk's service and earlier signers when the file is written again", async () => {
  const root = copyOfService();
  const before = answersText(root);
  expect(before).toContain('service: notes');
  expect(before).toContain('alsoBy:');
  expect(
    await fallacies(
      root,
      'answer',
      '--risk',
      'Exports pile up',
      '--severity',
      'low',
      '--reason',
      'Nothing deletes them [services/notes/src/exports.js:3].',
      '--by',
      'notes team',
    ),
  ).toMatchObject({
    code: 0,
  });
  expect(lostLines(before, answersText(root))).toEqual([]);
});

it('keeps the rule, message id, range and fingerprint of each finding', async () => {
  const outline = ({ findings }: CheckReport) =>
    findings.map(({ rule, messageId, location, fingerprint }) => ({ rule, messageId, location, fingerprint }));
  expect(outline(await checkJson(copyOfService(), '--no-baseline'))).toEqual(expect.arrayContaining(outline(releasedCheck)));
});

it('fails no default run for the suppression or baseline entry of a finding that is now low, a hotspot or gone', async () => {
  const root = storedRelease('0.11.0', 'desk').copyOfService();
  await fallacies(root, 'fix', '--rule', 'require-error-listener');
  const { findings, hotspots } = await checkJson(root, '--no-baseline', '--show', 'hotspots');
  expect((readJson('desk-findings.json') as CheckReport).findings).toHaveLength(8);
  expect(findings.map(({ severity }) => severity)).toEqual(['low', 'low']);
  expect(hotspots.map(({ location }) => location.start.line)).toContain(11);
  for (const command of ['check', 'review']) expect(await fallacies(root, command)).toMatchObject({ code: 0 });
});

it('imports the answers that its page saved', async () => {
  const root = copyOfService();
  const saved = path.resolve(import.meta.dirname, '../../fixtures/compatibility/0.11.0/answers.json');
  const { code, stdout, stderr } = await fallacies(root, 'answer', '--import', saved);
  expect(code, stdout + stderr).toBe(0);
  const today = await reviewSinceRelease(root);
  const pairs = placesOf(today).filter(({ kind, at }) => kind === 'separate-writes' && at.path.includes('wallet'));
  expect(pairs.map(({ state }) => state)).toEqual(['settled', 'risk']);
  expect(today.guidelines[2].rating.why).toBe('Payments have no keys');
  expect(JSON.stringify(today.conclusion.meeting)).toContain('Add the keys first');
});

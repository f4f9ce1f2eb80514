import { expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Review } from '../../checklist/index.ts';
import { answersText } from '../support/answer-project.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { lostLines, storedRelease } from './stored-release.ts';

const { released, releasedCheck, readJson, copyOfService, reviewSinceRelease } = storedRelease('0.11.0', 'market');
const risks = ({ reviewerRisks }: Review) =>
  new Set(reviewerRisks.map(({ id, what, severity, by, stale }) => ({ id, what, severity, by, stale })));

it("has files that are valid by today's schemas, and a baseline that leaves only the new kind of finding", async () => {
  const root = copyOfService();
  expect([
    ...violations('findings', releasedCheck),
    ...violations('review', released),
    ...violations('baseline', readJson('market/fallacies-baseline.json')),
    ...violations('answers', parse(answersText(root))),
  ]).toEqual([]);
  expect((await checkJson(root)).findings.map(({ messageId }) => messageId)).toEqual(['unattended', 'unattended']);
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

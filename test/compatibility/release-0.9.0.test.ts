/** What 0.9.0 added to the stored files. `full-reviews.test.ts` tests the rest. */
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { answersText } from '../support/answer-project.ts';
import { write } from '../support/git-repository.ts';
import { placesOf } from '../support/places-project.ts';
import { fallacies } from '../support/real-cli.ts';
import { edit, lostLines, storedRelease } from './stored-release.ts';

const { released, copyOfService, review, reviewSinceRelease } = storedRelease('0.9.0', 'billing');
const SAVED = path.resolve(import.meta.dirname, '../../fixtures/compatibility/0.9.0/answers-20270101-020117-369.json');

const statesById = (report: Review) =>
  Object.fromEntries(placesOf(report).map(({ id, at, state }) => [id, `${at.path}:${at.line} ${state}`]));

describe('the files of 0.9.0', () => {
  it('keep the id and state of every place', async () => {
    expect(released.progress.places).toEqual({ open: 4, settled: 16, risk: 5 });
    const current = await reviewSinceRelease(copyOfService());
    expect(statesById(current)).toMatchObject(statesById(released));
    expect(current.changes.places).toBeUndefined();
  });

  it('include saved answers that give the same record as they did in that release', async () => {
    const root = copyOfService();
    write(root, 'design-review.yml', answersText(storedRelease('0.8.0', 'billing').copyOfService()));
    for (const flags of [
      ['--import', SAVED],
      ['src/refunds.ts:6', '--accept', 'Refunds have one replica', '--expires', '2099-01-01'],
      ['src/workers.ts:22', '--covered-by', 'R1'],
    ]) {
      const { code, stdout, stderr } = await fallacies(root, 'answer', ...flags, '--by', 'billing team');
      expect(code, stdout + stderr).toBe(0);
    }
    const current = await review(root);
    expect(statesById(current)).toMatchObject(statesById(released));
    expect(current.guidelines.map(({ rating }) => rating?.why)).toEqual(released.guidelines.map(({ rating }) => rating?.why));
    expect(current.reviewerRisks.find(({ number }) => number === 18)).toMatchObject({
      what: 'A cancelled plan is paused',
      owner: 'plans team',
    });
    expect(current.triage.find(({ id }) => id === 'stuck-lock')).toMatchObject({ owner: 'ledger team', due: '2099-01-31' });
    expect(JSON.stringify(current)).not.toContain('"stale"');
  });

  it('keep every line when those answers are imported again', async () => {
    const root = copyOfService();
    const before = answersText(root);
    const { code, stdout } = await fallacies(root, 'answer', '--import', SAVED);
    expect(code, stdout).toBe(0);
    expect(lostLines(before, answersText(root))).toEqual([]);
  });

  it('reopen only the places of an edited function', async () => {
    const root = copyOfService();
    edit(root, 'src/plans.ts', 'addSeat(body.id, body.user)', 'addSeat(body.id, body.owner)');
    const current = statesById(await review(root));
    const changed = Object.entries(statesById(released)).flatMap(([id, state]) => (current[id] === state ? [] : current[id]));
    expect(changed).toEqual(['src/plans.ts:10 open', 'src/plans.ts:12 open']);
  });
});

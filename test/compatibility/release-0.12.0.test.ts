import { rmSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { placesOf } from '../support/places-project.ts';
import { fallacies } from '../support/real-cli.ts';
import { decisions, edit, storedRelease } from './stored-release.ts';

const { released, copyOfService, review, reviewSinceRelease } = storedRelease('0.12.0', 'returns');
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
  expect((await review(root)).systemRisks?.find(({ id }) => id === 'double-payment')?.owner).toBe('payments team');
});

/** What 0.8.0 added to the stored files. `full-reviews.test.ts` tests the rest. */
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { answersText } from '../support/answer-project.ts';
import { placesOf } from '../support/places-project.ts';
import { answerBatch, fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { lostLines, storedRelease } from './stored-release.ts';

const { released, copyOfService, review, reviewSinceRelease } = storedRelease('0.8.0', 'billing');

async function record(root: string, entries: readonly object[]): Promise<void> {
  const { code, stderr } = await answerBatch(root, entries, '--by', 'billing team');
  expect(code, stderr).toBe(0);
}

describe('the files of 0.8.0', () => {
  it('show no place as new or gone', async () => {
    expect(released.inventory).toHaveLength(4);
    const { changes } = await reviewSinceRelease(copyOfService());
    expect(changes?.places).toMatchObject({ new: [], gone: [], ratedGuidelines: [] });
    // The copy has no git history, which alone can date a kind that 0.8.0 did not list.
    expect(new Set(changes?.places?.notCompared.map(({ kind }) => kind))).toEqual(new Set(['ignored-finding']));
  });

  it('answer the places of their hotspots', async () => {
    const places = placesOf(await review(copyOfService()));
    const statesIn = (file: string) =>
      Object.fromEntries(places.filter(({ at }) => at.path === file).map(({ at, state }) => [at.line, state]));
    expect(statesIn('src/feeds.ts')).toEqual({ 4: 'settled', 15: 'risk', 26: 'settled' });
    expect(statesIn('src/notices.ts')).toEqual({ 6: 'settled', 7: 'settled', 8: 'settled', 9: 'risk', 10: 'open' });
  });

  it('give no retired label to a new entry', async () => {
    const root = copyOfService();
    await record(root, [
      { id: 'src/refunds.ts:6', title: 'Unpaid refund' },
      { id: 'pay-later', question: 'Do we pay from a job?', risks: ['two-locks'] },
      { id: 'add-job', action: 'Add the job', risks: ['two-locks'] },
    ]);
    const { reviewerRisks = [], decisions = [], plannedActions = [] } = await review(root);
    const numbers = Object.fromEntries([...reviewerRisks, ...decisions, ...plannedActions].map(({ id, number }) => [id, number]));
    expect(numbers).toMatchObject({ 'unpaid-refund': 18, 'pay-later': 5, 'add-job': 5 });
  });

  it.each([
    [['--dismiss', 'A job repairs it'], 'settled'],
    [['--accept', 'Rare', '--expires', '2999-01-01'], 'settled'],
    [['--covered-by', 'R1'], 'risk'],
    [['--risk', 'Unpaid refund'], 'risk'],
  ])('keep every line when a row of the inventory is answered with %j', async (flags, state) => {
    const root = copyOfService();
    const before = answersText(root);
    const { code, stderr } = await fallacies(root, 'answer', 'src/refunds.ts:6', ...flags, '--by', 'billing team');
    expect(code, stderr).toBe(0);
    expect(lostLines(before, answersText(root))).toEqual([]);
    expect(violations('answers', parse(answersText(root)))).toEqual([]);
    const current = await review(root);
    expect(placesOf(current).filter(({ kind }) => kind === 'process-state')).toMatchObject([{ state }]);
    expect(JSON.stringify(current)).not.toContain('"stale"');
  });

  it('keep the names with = in usedBy when their entries are edited', async () => {
    const root = copyOfService();
    await record(
      root,
      ['mail-server', 'tax-service'].map((id) => ({ id, role: 'Handles invoices' })),
    );
    for (const { namedDependencies = [] } of [released, await review(root)]) {
      expect(Object.fromEntries(namedDependencies.map(({ id, usedBy, purposes }) => [id, { usedBy, purposes }]))).toEqual({
        'mail-server': {
          usedBy: ['worker --queue=mail'],
          purposes: [{ user: 'worker --queue=mail', purpose: 'sends with priority=high' }],
        },
        'tax-service': { usedBy: ['ROLE=api', 'worker --queue=tax'] },
        postgresql: { usedBy: ['Server', 'Workers'], purposes: [{ user: 'Server', purpose: 'settles accounts' }] },
      });
    }
  });
});

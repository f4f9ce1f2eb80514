import { describe, expect, it } from 'vitest';
import { answersText } from '../support/answer-project.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { acceptPools, decisions, identities, lostLines, storedRelease } from './stored-release.ts';

const { released, releasedCheck, copyOfService, reviewSinceRelease } = storedRelease('0.5.0', 'billing');

describe('the files of 0.5.0', () => {
  it('give the same findings, hotspots and recorded risks, and a baseline that holds them all', async () => {
    const root = copyOfService();
    const current = await checkJson(root, '--no-baseline', '--show', 'hotspots', '--show', 'risks');
    expect(releasedCheck.findings).toHaveLength(23);
    // The finding at src/server.ts:11 already reports the write of the consumer at line 22.
    const hotspots = releasedCheck.hotspots.filter(({ location }) => location.path !== 'src/workers.ts' || location.start.line !== 22);
    expect(identities(current)).toEqual(identities({ ...releasedCheck, hotspots }));
    expect((await fallacies(await acceptPools(root), 'check', '--fail-on', 'low', '--strict-input')).code).toBe(0);
  });

  it('keep every answer, risk, draft, dismissal and action, with nothing stale or fixed', async () => {
    const current = await reviewSinceRelease(copyOfService());
    expect(decisions(current)).toEqual(decisions(released));
    expect(current.changes).toMatchObject({ new: [], fixed: [], reviewers: { new: [], closed: [], recheck: [], dismissed: [] } });
  });

  it('take an outcome and a conclusion, and keep the lines of the other entries', async () => {
    const root = copyOfService();
    const before = answersText(root);
    for (const request of [
      ['reported-invoice-can-go-unsent', '--fixed'],
      ['--scope', 'Read everything.'],
    ]) {
      const { code, stderr } = await fallacies(root, 'answer', ...request, '--by', 'billing team');
      expect(code, stderr).toBe(0);
    }
    expect(lostLines(before, answersText(root))).toEqual([]);
    const { reviewerRisks = [], closedRisks, conclusion } = await reviewSinceRelease(root);
    expect(reviewerRisks.map(({ id }) => id)).toContain('scope');
    expect(closedRisks).toMatchObject([{ id: 'reported-invoice-can-go-unsent', outcome: { status: 'fixed' } }]);
    expect(conclusion?.scope?.text).toBe('Read everything.');
  });
});

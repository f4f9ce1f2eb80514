import { renameSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import type { CheckReport } from '../../src/report/index.ts';
import { answersText } from '../support/answer-project.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { acceptPools, decisions, edit, GATES, storedRelease, withSqlHidden } from './stored-release.ts';

const { released, releasedCheck, copyOfService, review, reviewSinceRelease, mergedPage } = storedRelease('0.2.0', 'shop');

/** Both were answered no. Only the first is still asked about. */
const CLAIM = '9d12c9e7';
const CLEARED_CLAIM = 'd446fa66';

describe('the files of 0.2.0', () => {
  it('give the same findings under the same settings', async () => {
    const outline = ({ findings }: CheckReport): object[] =>
      findings.map(({ rule, location, fingerprint, severity, suppression }) => ({ rule, location, fingerprint, severity, suppression }));
    const before = outline(releasedCheck);
    expect(before).toHaveLength(9);
    expect(outline(await checkJson(copyOfService(), '--no-baseline'))).toEqual(expect.arrayContaining(before));
  });

  it('pass every gate of `check` after the upgrade step', async () => {
    const root = await acceptPools(copyOfService());
    const { code, stdout, stderr } = await fallacies(root, 'check', '--format', 'json', '--show', 'hotspots', ...GATES);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    const { summary, hotspots = [] } = JSON.parse(stdout) as CheckReport;
    expect(summary.baselined).toBe(9);
    expect(hotspots.filter(({ source }) => source === 'lock-write').map(({ fingerprint }) => fingerprint.slice(0, 8))).toEqual([CLAIM]);
  });

  it('keep every answer, risk, draft, dismissal and action, and show no change with --since', async () => {
    const current = await reviewSinceRelease(copyOfService());
    expect(violations('review', current)).toEqual([]);
    expect(decisions(withSqlHidden(current))).toEqual(decisions(released));
    expect(current.changes).toMatchObject({
      new: [],
      fixed: [],
      reviewers: { new: [], closed: [], recheck: [], dismissed: [], unchanged: 7 },
    });
  });

  it('go stale where the cited code changes', async () => {
    const root = copyOfService();
    edit(root, 'src/orders.ts', 'settled = true', 'settled = false');
    const { changes } = await reviewSinceRelease(root);
    expect(changes?.reviewers?.recheck.map(({ id }) => id)).toEqual(['charged-orders-stay-unsettled', '4.6', '6.1']);
  });

  it("merge with a review of today's release", async () => {
    const stdout = await mergedPage('--expiring-within', '100');
    for (const text of ['Charged orders stay unsettled', 'A late worker clears', 'Breakers arrive', 'mail.example'])
      expect(stdout).toContain(text);
  });

  it('keep all other text through a further `answer`, and their drafts can be confirmed', async () => {
    const root = copyOfService();
    const before = answersText(root);
    await fallacies(root, 'answer', '9.7', '--answer', 'no', '--why', 'No alerts.', '--by', 'platform');
    expect(answersText(root)).toContain('No alerts.');
    expect(answersText(root).replace(/ {2}"9\.7":\n(?: {4}.*\n)+/, '')).toBe(before);
    const drafts = ['6b08bdd5', '6.1', 'both-replicas-share-a-node', 'retry-storm'];
    expect(await fallacies(root, 'answer', ...drafts, '--confirm', '--by', 'platform')).toMatchObject({ code: 0 });
    expect(answersText(root)).not.toContain('proposed');
  });
});

describe('an answer to a hotspot that is no longer asked about', () => {
  it('still fails its item if it is no, also in a renamed file', async () => {
    const root = copyOfService();
    renameSync(path.join(root, 'src/claims.ts'), path.join(root, 'src/jobs.ts'));
    edit(root, 'src/server.ts', './claims.ts', './jobs.ts');
    const { guidelines, hotspotAnswers = [] } = await review(root, '--service', 'shop');
    expect(guidelines.flatMap(({ items }) => items).find(({ id }) => id === '4.2')?.verdict).toBe('fail');
    expect(hotspotAnswers.find(({ due }) => due === '2027-02-28')?.status).toBe('applied');
  });

  it('can be reassigned, and leaves no question when it is removed', async () => {
    const root = copyOfService();
    await fallacies(root, 'answer', CLEARED_CLAIM, '--owner', 'platform');
    expect(answersText(root)).toContain('owner: platform');
    await fallacies(root, 'answer', CLEARED_CLAIM, '--remove');
    expect(JSON.stringify(await review(root))).not.toContain(CLEARED_CLAIM);
  });

  it('stays a risk if it is no and matches nothing, although its code is unchanged', async () => {
    const root = copyOfService();
    edit(root, 'fallacies.config.json', '"rules": {', '"rules": { "no-wall-clock-id": "off",');
    const { hotspotAnswers = [], reviewerRisks = [] } = await review(root);
    expect(hotspotAnswers.filter(({ status }) => status === 'orphaned').map(({ why }) => why)).toEqual([
      'Two uploads can share a millisecond.',
    ]);
    expect(reviewerRisks.find(({ id }) => id === '6b08bdd5')).toMatchObject({ at: { path: 'src/orders.ts', line: 29 }, items: [] });
  });
});

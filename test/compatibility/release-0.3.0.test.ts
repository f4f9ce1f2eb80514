import { describe, expect, it } from 'vitest';
import type { CheckReport } from '../../src/report/index.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { acceptPools, decisions, edit, GATES, identities, storedRelease } from './stored-release.ts';

const { released, releasedCheck, copyOfService, reviewSinceRelease, mergedPage } = storedRelease('0.3.0', 'depot');

describe('the files of 0.3.0', () => {
  it('give the same findings and hotspots under the same settings', async () => {
    const outline = (report: CheckReport): object[] => [...identities(report)];
    const before = outline(releasedCheck);
    expect(before).toHaveLength(8);
    expect(outline(await checkJson(copyOfService(), '--no-baseline', '--show', 'hotspots'))).toEqual(expect.arrayContaining(before));
  });

  it('pass every gate of `check` after the upgrade step', async () => {
    const root = await acceptPools(copyOfService());
    const { code, stdout, stderr } = await fallacies(root, 'check', '--format', 'json', ...GATES);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect((JSON.parse(stdout) as CheckReport).summary.baselined).toBe(7);
  });

  it('keep every answer, risk, draft, dismissal and action, with nothing stale, new or fixed', async () => {
    const current = await reviewSinceRelease(copyOfService());
    expect(decisions(current)).toEqual(decisions(released));
    expect(current.changes).toMatchObject({ new: [], fixed: [], reviewers: { new: [], closed: [], recheck: [], dismissed: [] } });
    expect(current.guidelines.flatMap(({ items }) => items).find(({ id }) => id === '6.5')?.verdict).toBe('accepted');
  });

  it('go stale where the cited code changes', async () => {
    const root = copyOfService();
    edit(root, 'src/parcels.ts', "'booked'", "'ordered'");
    expect((await reviewSinceRelease(root)).changes?.reviewers?.recheck.map(({ id }) => id)).toEqual(['booking-without-a-notice', '2.5']);
  });

  it("merge with a review of today's release", async () => {
    const stdout = await mergedPage();
    for (const text of ['A booking can lack its notice', 'A stalled job prints two labels', 'mail.example']) expect(stdout).toContain(text);
  });
});

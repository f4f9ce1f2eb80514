import { describe, expect, it } from 'vitest';
import type { CheckReport } from '../../src/report/index.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { decisions, edit, GATES, POOL_NOT_COMPARED, storedRelease } from './stored-release.ts';

const { released, releasedCheck, copyOfService, reviewSinceRelease, mergedPage } = storedRelease('0.4.0', 'billing');

/** 0.4.0 showed these two as notes on `require-backoff`. */
const NESTED_RETRIES = [{ rule: 'no-nested-retry' }, { rule: 'no-nested-retry' }];

describe('the files of 0.4.0', () => {
  it('give the same findings and hotspots, and lower only the severities of repeated mails, queue jitter and bounded delays', async () => {
    const outline = ({ findings, hotspots = [] }: CheckReport): object[] => [
      ...findings.map(({ rule, location, fingerprint, suppression }) => ({ rule, location, fingerprint, suppression })),
      ...hotspots.map(({ rule, location, fingerprint, status }) => ({ rule, location, fingerprint, status })),
    ];
    const current = await checkJson(copyOfService(), '--no-baseline', '--show', 'hotspots');
    expect(outline(releasedCheck)).toHaveLength(22);
    expect(outline(current)).toEqual(expect.arrayContaining(outline(releasedCheck)));

    const before = new Map(releasedCheck.findings.map(({ fingerprint, severity }) => [fingerprint, severity]));
    const changed = current.findings.filter(({ fingerprint, severity }) => (before.get(fingerprint) ?? severity) !== severity);
    expect(changed.map(({ rule, location, severity }) => `${location.path} ${rule} ${severity}`).toSorted()).toEqual([
      'src/server.ts require-idempotency-key low',
      'src/server.ts require-jitter low',
      'src/summaries.ts require-backoff low',
      'src/summaries.ts require-backoff low',
      'src/workers.ts require-idempotency-key medium',
      'src/workers.ts require-jitter low',
    ]);
  });

  it('fail `check` only for the pool and the nested retries, until the baseline is renewed', async () => {
    const root = copyOfService();
    const { code, stdout, stderr } = await fallacies(root, 'check', '--format', 'json', ...GATES);
    const { findings, summary } = JSON.parse(stdout) as CheckReport;
    expect({ code, baselined: summary.baselined }).toEqual({ code: 1, baselined: 19 });
    expect(stderr).toMatch(/^note: [^\n]*3 entries are too old to notice a write[^\n]*\n$/);
    expect(findings.filter(({ suppression }) => suppression === undefined)).toMatchObject([
      { rule: 'require-error-listener' },
      ...NESTED_RETRIES,
    ]);

    const renewed = await fallacies(root, 'baseline');
    expect(renewed.stdout + renewed.stderr).toContain('3 added, 0 removed');
    expect((await fallacies(root, 'check', ...GATES)).code).toBe(0);
  });

  it('keep every answer, risk, draft, dismissal and action, with nothing stale or fixed', async () => {
    const current = await reviewSinceRelease(copyOfService());
    // A comment with a reason ignores the last open place of this problem. Its entry stays, but is no work to do.
    const actions = released.actions.filter(({ id }) => id !== 'retry-storm');
    expect(decisions(current)).toEqual(decisions({ ...released, actions }));
    expect(current.changes).toMatchObject({
      new: [],
      notCompared: [POOL_NOT_COMPARED, { in: 'current', count: NESTED_RETRIES.length }],
      fixed: [],
      verdicts: [],
      reviewers: { new: [], closed: [], recheck: [], dismissed: [] },
    });
  });

  it('go stale where the cited code changes', async () => {
    const root = copyOfService();
    edit(root, 'src/server.ts', "'issued'", "'sent'");
    const { changes } = await reviewSinceRelease(root);
    expect(changes?.reviewers?.recheck.map(({ id }) => id)).toEqual(['reported-invoice-can-go-unsent', '2.5']);
  });

  it("merge with a review of today's release", async () => {
    const stdout = await mergedPage();
    for (const text of ['A reported invoice can go unsent', 'A stalled job records two deliveries', 'mail.example']) {
      expect(stdout).toContain(text);
    }
  });
});

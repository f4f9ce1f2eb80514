import { describe, expect, it } from 'vitest';
import { buildReview, groupByCause, reaches, type Review } from '../../checklist/index.ts';
import type { Analysis } from '../../src/engine/result.ts';
import { analysis, at, file, finding, judgement, meta } from '../support/analysis-literals.ts';

const review = (more: Partial<Analysis>): Review => buildReview(analysis(more), meta());

describe('principal risks', () => {
  const cause = { location: at('http.ts', 1), message: 'the client' };

  it('join the findings of one cause', () => {
    const findings = [
      finding('require-jitter', at('a.ts', 1), { severity: 'medium' }),
      finding('require-timeout', at('b.ts', 1), { related: [cause] }),
      finding('require-timeout', at('c.ts', 1), { related: [cause], severity: 'critical' }),
      finding('require-timeout', at('d.ts', 1)),
    ];
    const groups = groupByCause(findings).map((group) => group.findings.map(({ location }) => location.path).sort());
    expect(groups.sort()).toEqual([['a.ts'], ['b.ts', 'c.ts'], ['d.ts']]);
  });

  it('stay separate when findings share a related location but differ in rule or message', () => {
    const findings = [
      finding('require-timeout', at('b.ts', 1), { related: [cause] }),
      finding('require-backoff', at('b.ts', 2), { related: [cause] }),
      finding('require-timeout', at('b.ts', 3), { related: [cause], messageId: 'disabled' }),
    ];
    expect(groupByCause(findings).map((group) => group.findings.length)).toEqual([1, 1, 1]);
  });

  it('stay separate when the shared related location is not their cause', () => {
    const findings = [1, 2].map((line) => finding('no-swallowed-remote-error', at('b.ts', line), { related: [cause] }));
    expect(groupByCause(findings).map((group) => group.findings.length)).toEqual([1, 1]);
  });

  it('reach a threshold at or below their severity', () => {
    expect([reaches('high', 'medium'), reaches('medium', 'medium'), reaches('low', 'medium')]).toEqual([true, true, false]);
  });
});

describe('the scope of a review', () => {
  it('counts files by context, sites by rule, and the unknown ones', () => {
    const { looked } = review({
      files: [file('a.ts', { lines: 30 }), file('b.ts', { contextCertain: false }), file('b.test.ts', { context: 'test', judged: false })],
      judgements: [
        judgement('require-timeout', 'unknown', at('a.ts', 9), { reason: 'options come from outside' }),
        judgement('require-jitter', 'unknown', at('a.ts', 2), { reason: 'options come from outside' }),
        judgement('require-timeout', 'unknown', at('b.ts', 1), { reason: 'the URL is not known' }),
        judgement('require-timeout', 'holds', at('b.ts', 2)),
      ],
    });
    expect(looked.files.slice(0, 3)).toEqual([
      { context: 'server', files: 2, lines: 40, judged: 2, uncertain: 1 },
      { context: 'browser', files: 0, lines: 0, judged: 0, uncertain: 0 },
      { context: 'test', files: 1, lines: 10, judged: 0, uncertain: 0 },
    ]);
    expect(looked.sites.find(({ rule }) => rule === 'require-timeout')).toEqual({
      rule: 'require-timeout',
      holds: 1,
      breaks: 0,
      unknown: 2,
      notApplicable: 0,
    });
    expect(looked.unknown.total).toBe(3);
  });
});

it('states that the review does not prove the system correct', () => {
  expect(review({}).statement).toContain('does not say that the system is correct');
});

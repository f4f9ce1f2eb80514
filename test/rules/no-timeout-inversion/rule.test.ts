import { describe, expect, it } from 'vitest';
import rule from '../../../rules/no-timeout-inversion/index.ts';
import type { TimeoutBound } from '../../../src/link/program-facts.ts';
import { at, judgeOne } from '../../support/facts.ts';

const judge = (some: Partial<TimeoutBound>) =>
  judgeOne(rule, { inversions: [{ location: at(1), outer: { location: at(9), what: 'pTimeout', ms: 10_000 }, related: [], ...some }] });

describe('no-timeout-inversion', () => {
  it('reports a retry that outlasts the outer timeout, with the formula', () => {
    const judgement = judge({ inner: { what: 'this loop', ms: 15_600, formula: '3 × 5 s + 600 ms', by: 'retry' } });
    expect(judgement).toMatchObject({ verdict: 'breaks', messageId: 'retry', severity: 'medium' });
    expect(judgement.message).toContain(
      'The retry in this loop can take 15.6 s, but `pTimeout` allows 10 s. It takes 3 × 5 s + 600 ms, so',
    );
    expect(judge({ inner: { what: 'pRetry', ms: 31_000, formula: '31 s', by: 'retry' } }).message).toContain(
      '`pRetry` can take 31 s, but `pTimeout` allows 10 s. It takes the sum of its delays,',
    );
  });

  it('reports a single call whose timeout exceeds the outer one', () => {
    expect(judge({ inner: { what: 'fetch', ms: 30_000, formula: '30 s', by: 'call' } })).toMatchObject({
      verdict: 'breaks',
      messageId: 'call',
    });
  });

  it('accepts inner work that fits the outer timeout or has no duration', () => {
    expect(judge({ inner: { what: 'fetch', ms: 10_000, formula: '10 s', by: 'call' } })).toMatchObject({
      verdict: 'holds',
      reason: 'at most 10 s inside 10 s',
    });
    expect(judge({ inner: { what: 'send', ms: 10_020, formula: '2 × 5 s + 20 ms', by: 'retry' } }).verdict).toBe('holds');
    expect(judge({}).verdict).toBe('holds');
  });

  it('is unknown when the outer timeout is unresolved', () => {
    expect(judge({ unknown: 'the outer timeout could not be resolved' })).toMatchObject({ verdict: 'unknown' });
  });
});

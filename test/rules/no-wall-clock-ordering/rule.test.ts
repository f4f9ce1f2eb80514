import { describe, expect, it } from 'vitest';
import rule from '../../../rules/no-wall-clock-ordering/index.ts';
import type { ClockDecision } from '../../../src/link/program-facts.ts';
import { at, clock, judgeOne, sites } from '../../support/facts.ts';

const judge = (some: Partial<ClockDecision>) => judgeOne(rule, { clocks: [clock(some)] });

describe('no-wall-clock-ordering', () => {
  it.each([
    ['order', 'order', 'Order is decided by `updatedAt`'],
    ['last-write-wins', 'lastWriteWins', 'The later `updatedAt` wins'],
    ['version', 'version', 'The wall clock supplies `updatedAt`'],
    ['watermark', 'watermark', 'Reading resumes from `updatedAt`'],
  ] as const)('reports %s', (decides, messageId, what) => {
    const judgement = judge({ decides });
    expect(judgement).toMatchObject({ verdict: 'breaks', messageId, severity: 'high', related: [{ location: at(1) }] });
    expect(judgement.message).toContain(what);
  });

  it('reports ordering by monotonic clocks of two processes with a specific message', () => {
    expect(judge({ decides: 'order', clock: 'monotonic' })).toMatchObject({ verdict: 'breaks', messageId: 'monotonicAcross' });
  });

  it.each(['duration', 'expiry', 'written', 'schedule', 'cleanup', 'display', 'one-clock', 'hybrid'] as const)('accepts %s', (harmless) => {
    expect(judge({ harmless })).toMatchObject({ verdict: 'holds', reason: expect.any(String) as string });
  });

  it('leaves a reading unknown if its purpose was not recognised', () => {
    expect(judge({})).toMatchObject({ verdict: 'unknown' });
    expect(judge({ harmless: 'other' })).toMatchObject({ verdict: 'unknown' });
  });

  it('leaves ids and leases to their own rules', () => {
    expect(rule.judgeSites(sites({ clocks: [clock({ decides: 'id' }), clock({ decides: 'lease' })] }), {})).toEqual([]);
  });

  it('yields to no-wall-clock-id on the same clock reading', () => {
    const [judgement] = rule.judgeSites(sites({ clocks: [clock({ decides: 'version' }), clock({ decides: 'id', location: at(9) })] }), {});
    expect(judgement?.yieldsTo).toEqual({ rules: ['no-wall-clock-lease', 'no-wall-clock-id'], at: [at(9)] });
  });

  it('does not yield to an id built from a different clock reading', () => {
    const other = clock({ decides: 'id', location: at(9), readings: [{ location: at(8), message: 'read here' }] });
    const [judgement] = rule.judgeSites(sites({ clocks: [clock({ decides: 'version' }), other] }), {});
    expect(judgement).not.toHaveProperty('yieldsTo');
  });
});

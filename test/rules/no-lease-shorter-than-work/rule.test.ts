import { describe, expect, it } from 'vitest';
import rule from '../../../rules/no-lease-shorter-than-work/index.ts';
import type { LockAcquisition, SectionTime } from '../../../src/link/program-facts.ts';
import { at, effect, judgeOne, lock } from '../../support/facts.ts';

const judge = (lasts: Partial<SectionTime> | undefined, more: Partial<LockAcquisition> = {}) =>
  judgeOne(rule, {
    locks: [
      lock({
        section: {
          seen: 'here',
          effects: [],
          complete: true,
          ...(lasts && { lasts: { ms: 0, end: 'known', formula: '', extended: false, waits: [], ...lasts } }),
        },
        ...more,
      }),
    ],
  });

describe('no-lease-shorter-than-work', () => {
  it('reports work that outlasts the lease, with the formula', () => {
    const judgement = judge({ ms: 20_100, formula: '2 × 10 s + 100 ms' });
    expect(judgement).toMatchObject({ verdict: 'breaks', messageId: 'longer', severity: 'high' });
    expect(judgement.message).toContain(
      '`redlock.acquire` locks for 10 s, but the work can take 20.1 s. Another process can take the lock before the work (2 × 10 s + 100 ms) ends.',
    );
    expect(judge({ ms: 20_000, end: 'unknown', because: 'n' }).verdict).toBe('breaks');
  });

  it('reports an unbounded call under the lock, with the call path', () => {
    const judgement = judge({ end: 'unbounded', because: 'fetch has no deadline', endless: [{ location: at(7), message: 'calls fetch' }] });
    expect(judgement).toMatchObject({ verdict: 'breaks', messageId: 'endless', related: [{ message: 'calls fetch' }] });
    expect(judge({ end: 'unbounded', because: 'pool.query has no deadline' }).verdict).toBe('unknown');
  });

  it('omits the duration of unbounded work, and unknown terms of a formula', () => {
    expect(judge({ ms: 90_000, end: 'unbounded', endless: [{ location: at(7), message: 'calls fetch' }] })).toMatchObject({
      messageId: 'endless',
    });
    expect(judge({ ms: 60_000, end: 'unknown', formula: '2 × 30 s + ?' }).message).toContain('the work (2 × 30 s) ends.');
    expect(judge({ ms: 60_000, end: 'unknown', formula: 'n × ? + ? × 60 s' }).message).toContain('before the work ends.');
  });

  it('accepts work that fits in the lease, and a lease that is extended', () => {
    expect(judge({ ms: 9000 })).toMatchObject({ verdict: 'holds', reason: 'at most 9 s of 10 s' });
    expect(judge({ ms: 90_000, extended: true }).verdict).toBe('holds');
    expect(judge({ ms: 90_000 }, { extends: true }).verdict).toBe('holds');
  });

  it("is unknown for work of unknown length, even if it checks the lock's signal", () => {
    expect(judge(undefined, { section: { seen: 'here', effects: [effect({ fence: 'signal-checked' })], complete: true } }).verdict).toBe(
      'unknown',
    );
  });

  it('is unknown for unresolved durations, and does not apply to session locks or cooldowns', () => {
    expect(judge({ end: 'unknown', because: 'a delay could not be resolved' })).toMatchObject({
      verdict: 'unknown',
      reason: 'a delay could not be resolved',
    });
    expect(judge(undefined).verdict).toBe('unknown');
    expect(judge({ ms: 90_000 }, { ttl: { kind: 'finite' } }).verdict).toBe('unknown');
    expect(judge({ ms: 90_000 }, { scope: 'session' }).verdict).toBe('not-applicable');
    expect(judge({ ms: 90_000 }, { purpose: 'cooldown' }).verdict).toBe('not-applicable');
  });
});

import { describe, expect, it } from 'vitest';
import rule from '../../../rules/require-lock-ttl/index.ts';
import type { LockAcquisition } from '../../../src/link/program-facts.ts';
import { at, judgeOne, lock } from '../../support/facts.ts';

const judge = (some: Partial<LockAcquisition>) => judgeOne(rule, { locks: [lock(some)] });

describe('require-lock-ttl', () => {
  it('reports a lease that never ends, and why', () => {
    const judgement = judge({ what: 'redis.setnx', ttl: { kind: 'none', why: 'the expiry is set by a second command' } });
    expect(judgement).toMatchObject({ verdict: 'breaks', messageId: 'none', severity: 'high' });
    expect(judgement.message).toBe(
      '`redis.setnx` takes a lock that never expires: the expiry is set by a second command. If the holder crashes, the lock stays until someone removes it. Take the lock with a TTL longer than the work. Once the lock can expire, release it only with an atomic owner check.',
    );
  });

  it('reports a lock row without an expiry with a specific message', () => {
    expect(judge({ scope: 'row', ttl: { kind: 'none' } })).toMatchObject({ verdict: 'breaks', messageId: 'row' });
  });

  it('yields to no-homegrown-leader-election for a leadership lock', () => {
    expect(judge({ purpose: 'leadership', ttl: { kind: 'none' } }).yieldsTo).toEqual({
      rules: ['no-homegrown-leader-election'],
      at: [at(1)],
    });
  });

  it.each(['session', 'transaction'] as const)('accepts a lock that ends with its %s', (scope) => {
    expect(judge({ scope, ttl: { kind: 'none' } })).toMatchObject({ verdict: 'holds', reason: `it ends with its ${scope}` });
  });

  it('accepts a lease that ends', () => {
    expect(judge({})).toMatchObject({ verdict: 'holds', reason: 'it expires after 10 s' });
    expect(judge({ ttl: { kind: 'finite' } })).toMatchObject({ verdict: 'holds', reason: 'it expires' });
    expect(judge({ ttl: { kind: 'bound' } }).verdict).toBe('holds');
  });

  it('is unknown when the TTL is unresolved', () => {
    expect(judge({ ttl: { kind: 'unknown', reason: 'ttl comes from env LOCK_TTL' } })).toMatchObject({
      verdict: 'unknown',
      reason: 'ttl comes from env LOCK_TTL',
    });
  });

  it('does not apply to a permanent claim', () => {
    expect(judge({ purpose: 'claim', ttl: { kind: 'none' } }).verdict).toBe('not-applicable');
  });
});

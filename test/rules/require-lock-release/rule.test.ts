import { describe, expect, it } from 'vitest';
import rule from '../../../rules/require-lock-release/index.ts';
import type { LockAcquisition } from '../../../src/link/program-facts.ts';
import { at, judgeOne, lock } from '../../support/facts.ts';

const judge = (some: Partial<LockAcquisition>) => judgeOne(rule, { locks: [lock(some)] });

describe('require-lock-release', () => {
  it.each([
    [{ kind: 'finite', ms: 1000 } as const, 'until the lock expires'],
    [{ kind: 'none' } as const, 'forever'],
    [{ kind: 'bound' } as const, 'until the lock expires or its session ends'],
  ])('reports a path that leaves it locked', (ttl, until) => {
    const judgement = judge({ ttl, release: { kind: 'some-paths', leak: at(7) } });
    expect(judgement).toMatchObject({
      verdict: 'breaks',
      messageId: 'somePaths',
      related: [{ location: at(7), message: 'exits without releasing the lock' }],
    });
    expect(judgement.message).toContain(`stays held if line 7 throws or exits. Other processes then wait ${until}.`);
  });

  it('reports a session lock that nobody releases', () => {
    expect(judge({ scope: 'session', ttl: { kind: 'bound' }, release: { kind: 'never' } })).toMatchObject({
      verdict: 'breaks',
      messageId: 'never',
    });
  });

  it.each(['finally', 'callback', 'using', 'transaction', 'every-path'] as const)('accepts %s', (kind) => {
    expect(judge({ release: { kind } }).verdict).toBe('holds');
  });

  it('does not report an unreleased cooldown key or transaction lock', () => {
    expect(judge({ purpose: 'cooldown', release: { kind: 'never' } }).reason).toBe('left to expire on purpose');
    expect(judge({ purpose: 'cooldown', release: { kind: 'some-paths', leak: at(7) } }).verdict).toBe('not-applicable');
    expect(judge({ scope: 'transaction', release: { kind: 'never' } }).verdict).toBe('holds');
  });

  it('does not pass a lease whose release was not found', () => {
    expect(judge({ release: { kind: 'never' } }).verdict).toBe('unknown');
    expect(judge({ ttl: { kind: 'none' }, release: { kind: 'never' } }).verdict).toBe('unknown');
  });

  it('is unknown when the release or the TTL is unresolved', () => {
    expect(judge({ release: { kind: 'unknown', reason: 'the lock is returned' } })).toMatchObject({
      verdict: 'unknown',
      reason: 'the lock is returned',
    });
    expect(judge({ ttl: { kind: 'unknown', reason: 'ttl is a parameter' }, release: { kind: 'never' } }).verdict).toBe('unknown');
  });
});

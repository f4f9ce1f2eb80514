import { describe, expect, it } from 'vitest';
import rule from '../../../rules/no-homegrown-leader-election/index.ts';
import { judgeOne, lock } from '../../support/facts.ts';

describe('no-homegrown-leader-election', () => {
  it('reports a leadership key, with its TTL', () => {
    const judgement = judgeOne(rule, { locks: [lock({ purpose: 'leadership', ttl: { kind: 'finite', ms: 10_000 } })] });
    expect(judgement).toMatchObject({ verdict: 'breaks', messageId: 'lease', severity: 'high' });
    expect(judgement.message).toContain('by holding a key for 10 s.');
  });

  it('reports a database row used for leadership', () => {
    expect(judgeOne(rule, { locks: [lock({ purpose: 'leadership', scope: 'row' })] })).toMatchObject({
      verdict: 'breaks',
      messageId: 'row',
    });
  });

  it('accepts a quorum election and a session-scoped lock', () => {
    expect(judgeOne(rule, { locks: [lock({ purpose: 'leadership', quorum: true })] })).toMatchObject({
      verdict: 'holds',
      reason: 'a quorum service elects the leader',
    });
    expect(judgeOne(rule, { locks: [lock({ purpose: 'leadership', scope: 'session', ttl: { kind: 'bound' } })] })).toMatchObject({
      verdict: 'holds',
    });
  });

  it('does not apply to a lock that is not used for leadership', () => {
    expect(judgeOne(rule, { locks: [lock({})] })).toMatchObject({ verdict: 'not-applicable' });
  });
});

import { describe, expect, it } from 'vitest';
import rule from '../../../rules/no-per-call-resilience/index.ts';
import type { ShortLivedGuard } from '../../../src/link/program-facts.ts';
import { at, judgeOne, shortLived } from '../../support/facts.ts';

const judge = (some: Partial<ShortLivedGuard>) => judgeOne(rule, { shortLived: [shortLived(some)] });

describe('no-per-call-resilience', () => {
  it('reports a per-call breaker, limiter or pool, each with a specific message', () => {
    const judgement = judge({});
    expect(judgement).toMatchObject({
      verdict: 'breaks',
      messageId: 'breaker',
      severity: 'medium',
      location: at(2),
      related: [{ location: at(3), message: 'used here' }],
    });
    expect(judgement.message).toContain('`new CircuitBreaker` creates a new circuit breaker on every call.');
    expect(judge({ sort: 'limiter', what: 'pLimit' }).message).toContain('limits nothing');
    expect(judge({ sort: 'connections', what: 'new Pool', library: { id: 'pg', title: 'pg' } }).message).toContain(
      '`new Pool` opens new connections every time its function runs.',
    );
  });

  it('accepts a stored instance, with the reason', () => {
    expect(judge({ life: { kind: 'kept', how: 'it is stored' } })).toMatchObject({ verdict: 'holds', reason: 'it is stored' });
  });

  it('is unknown when the lifetime of the instance is unresolved', () => {
    expect(judge({ life: { kind: 'unknown', reason: 'cannot tell where it is used' } })).toMatchObject({
      verdict: 'unknown',
      reason: 'cannot tell where it is used',
    });
  });
});

import { describe, expect, it } from 'vitest';
import rule from '../../../rules/require-idempotency-key/index.ts';
import type { RetryConstruct } from '../../../src/link/program-facts.ts';
import { at, judgeOne, repeated, retry } from '../../support/facts.ts';

const judge = (some: Partial<RetryConstruct>) => judgeOne(rule, { retries: [retry(some)] });

describe('require-idempotency-key: what breaks', () => {
  it('reports retried writes without a key, and points to each', () => {
    const judgement = judge({ runs: [repeated({ effect: 'read' }), repeated({}), repeated({ callee: 'queue.add', location: at(3) })] });
    expect(judgement).toMatchObject({
      verdict: 'breaks',
      messageId: 'none',
      severity: 'high',
      related: [
        { location: at(2), message: 'payments.post is repeated' },
        { location: at(3), message: 'queue.add is repeated' },
      ],
    });
    expect(judgement.message).toContain('`payments.post` (orders.ts:2) is retried without an idempotency key.');
  });

  it('reports a key generated per attempt with a specific message', () => {
    expect(judge({ runs: [repeated({ key: 'per-attempt' })] })).toMatchObject({ verdict: 'breaks', messageId: 'perAttempt' });
  });

  it('reports a redelivered job with a specific message', () => {
    expect(judge({ form: 'queue', what: "the queue's attempts", runs: [repeated({})] })).toMatchObject({
      verdict: 'breaks',
      messageId: 'redelivered',
    });
  });

  it('reports one write without a key even if other calls are unresolved', () => {
    expect(judge({ runs: [repeated({ effect: 'unknown' }), repeated({})], runsKnown: false }).verdict).toBe('breaks');
  });
});

describe('require-idempotency-key: what is not reported', () => {
  it.each(['stable', 'automatic'] as const)('accepts a key that is %s', (key) => {
    expect(judge({ runs: [repeated({ key })] })).toMatchObject({ verdict: 'holds', reason: 'every attempt sends the same key' });
  });

  it.each(['read', 'idempotent'] as const)('needs no key for what is %s', (effect) => {
    expect(judge({ runs: [repeated({ effect })] })).toMatchObject({ verdict: 'holds', reason: 'the operation is safe to repeat' });
  });

  it('accepts a write that is retried only after failures that had no effect', () => {
    expect(judge({ retries: 'nothing-done', runs: [repeated({})] }).verdict).toBe('holds');
  });

  it('does not apply to a single attempt or to waiting for a lock', () => {
    expect(judge({ attempts: { kind: 'finite', count: 1, by: 'count' }, runs: [repeated({})] }).verdict).toBe('not-applicable');
    expect(judge({ purpose: 'contention', runs: [repeated({})] }).verdict).toBe('not-applicable');
  });

  it('is unknown when the effect, the key or the retried calls are unresolved', () => {
    expect(judge({ runs: [repeated({ effect: 'unknown' })] })).toMatchObject({
      verdict: 'unknown',
      reason: 'cannot tell whether payments.post is safe to repeat',
    });
    expect(judge({ runs: [repeated({ key: 'unknown' })] }).verdict).toBe('unknown');
    expect(judge({ runsKnown: false }).verdict).toBe('unknown');
  });
});

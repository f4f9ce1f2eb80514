import { describe, expect, it } from 'vitest';
import rule from '../../../rules/no-retry-on-permanent-error/index.ts';
import type { PermanentErrorRetry } from '../../../src/link/program-facts.ts';
import { at, judgeOne, permanent } from '../../support/facts.ts';

const judge = (some: Partial<PermanentErrorRetry>) => judgeOne(rule, { permanents: [permanent(some)] });

describe('no-retry-on-permanent-error', () => {
  it('reports a retry of every error, with the call that is made again', () => {
    const judgement = judge({});
    expect(judgement).toMatchObject({
      verdict: 'breaks',
      messageId: 'all',
      severity: 'low',
      location: at(2),
      related: [{ location: at(4), message: 'billing.get is retried' }],
    });
    expect(judgement.message).toContain('`billing.get` is retried after any error');
  });

  it('accepts a retry that filters errors, and is unknown when the filter is unresolved', () => {
    expect(judge({ tried: { kind: 'some' } }).verdict).toBe('holds');
    expect(judge({ tried: { kind: 'unknown', reason: 'cannot tell which errors are retried' } })).toMatchObject({
      verdict: 'unknown',
      reason: 'cannot tell which errors are retried',
    });
  });
});

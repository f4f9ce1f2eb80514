import { describe, expect, it } from 'vitest';
import rule from '../../../rules/require-jitter/index.ts';
import type { RetryConstruct } from '../../../src/link/program-facts.ts';
import { at, judgeOne, retry } from '../../support/facts.ts';

const judge = (some: Partial<RetryConstruct>) => judgeOne(rule, { retries: [retry({ jitter: { kind: 'no' }, ...some })] });
const times = (count: number): RetryConstruct['attempts'] => ({ kind: 'finite', count, by: 'count' });

describe('require-jitter', () => {
  it('reports a delay without randomness', () => {
    const judgement = judge({});
    expect(judgement).toMatchObject({ verdict: 'breaks', messageId: 'none', severity: 'medium' });
    expect(judgement.message).toContain('The delay between retry attempts has no jitter.');
    expect(judgement.message).toContain('On each attempt, multiply the delay by `1 + Math.random() / 2`.');
  });

  it("advises the library's own jitter option", () => {
    expect(judge({ what: 'pRetry', remedy: { jitter: 'Set `randomize: true`.' } }).message).toContain('Set `randomize: true`.');
  });

  it('points to the branch that has no jitter', () => {
    expect(judge({ jitter: { kind: 'no', at: at(8) } })).toMatchObject({
      messageId: 'branch',
      data: { line: '8' },
      related: [{ location: at(8) }],
    });
  });

  it('reports waiting for a lock with a fixed delay', () => {
    expect(judge({ purpose: 'contention', delay: { kind: 'constant', ms: 100 } })).toMatchObject({
      verdict: 'breaks',
      messageId: 'contention',
    });
  });

  it('does not apply to a retry without a delay', () => {
    expect(judge({ delay: { kind: 'none' } }).verdict).toBe('not-applicable');
  });

  it('accepts randomness, and the delay that the server gives', () => {
    expect(judge({ jitter: { kind: 'yes' } }).verdict).toBe('holds');
    expect(judge({ delay: { kind: 'server-directed' } }).verdict).toBe('holds');
  });

  it('accepts one attempt, two by library default, or three on a local conflict', () => {
    expect(judge({ attempts: times(1) }).verdict).toBe('holds');
    expect(judge({ attempts: times(2), asUnasked: true }).verdict).toBe('holds');
    expect(judge({ attempts: times(2) }).verdict).toBe('breaks');
    expect(judge({ attempts: times(3), purpose: 'local-conflict' }).verdict).toBe('holds');
    expect(judge({ attempts: times(3) }).verdict).toBe('breaks');
    expect(judge({ attempts: times(4), purpose: 'local-conflict' }).verdict).toBe('breaks');
  });

  it('is unknown when the jitter or the delay is unresolved', () => {
    expect(judge({ jitter: { kind: 'unknown', reason: 'the delay is computed elsewhere' } }).verdict).toBe('unknown');
    expect(judge({ delay: { kind: 'unknown', reason: 'the delay is a parameter' } }).verdict).toBe('unknown');
  });
});

import { describe, expect, it } from 'vitest';
import rule from '../../../rules/require-backoff/index.ts';
import type { RetryConstruct } from '../../../src/link/program-facts.ts';
import { at, judgeOne, retry } from '../../support/facts.ts';

const judge = (some: Partial<RetryConstruct>) => judgeOne(rule, { retries: [retry(some)] });
const times = (count: number): RetryConstruct['attempts'] => ({ kind: 'finite', count, by: 'count' });

describe('require-backoff: what breaks', () => {
  it('reports attempts without a delay', () => {
    const judgement = judge({ delay: { kind: 'none' } });
    expect(judgement).toMatchObject({ verdict: 'breaks', messageId: 'none', severity: 'high' });
    expect(judgement.message).toBe(
      'The retry has no delay between attempts (up to 5 attempts). Immediate retries add load to a service that is already failing. Wait before every retry, with capped exponential backoff and jitter.',
    );
  });

  it('says when only some failures are retried without a delay', () => {
    expect(judge({ delay: { kind: 'none', partly: true } }).message).toContain('has no delay after some failures');
  });

  it('reports a delay given in seconds where milliseconds are expected', () => {
    expect(judge({ delay: { kind: 'none', seconds: true } }).message).toContain(
      'is in seconds where milliseconds are expected (up to 5 attempts).',
    );
  });

  it('reports a constant delay, with its length', () => {
    const judgement = judge({ delay: { kind: 'constant', ms: 1500 }, jitter: { kind: 'no' }, attempts: { kind: 'endless' } });
    expect(judgement).toMatchObject({ verdict: 'breaks', messageId: 'constant' });
    expect(judgement.message).toContain('waits a fixed 1.5 s with no backoff (no attempt limit).');
  });

  it('omits the length of a fixed delay that differs between paths', () => {
    expect(judge({ delay: { kind: 'constant', ms: 10, least: true }, jitter: { kind: 'no' } }).message).toContain(
      'waits a fixed delay with no backoff (up to',
    );
  });

  it('reports a random delay that does not grow', () => {
    expect(judge({ delay: { kind: 'constant' } })).toMatchObject({ verdict: 'breaks', messageId: 'random' });
  });

  it('names the branch that does not back off', () => {
    const judgement = judge({ delay: { kind: 'constant', ms: 1000, branch: at(9) }, jitter: { kind: 'no' } });
    expect(judgement).toMatchObject({ messageId: 'branch', related: [{ location: at(9), message: 'this branch does not back off' }] });
    expect(judgement.message).toContain('waits a fixed 1 s at line 9');
  });

  it("advises the library's own backoff option", () => {
    const judgement = judge({
      what: "the queue's attempts",
      delay: { kind: 'none' },
      remedy: { backoff: "Set `backoff: { type: 'exponential', delay: 1000 }`." },
    });
    expect(judgement.message).toContain("Set `backoff: { type: 'exponential', delay: 1000 }`.");
  });

  it.each([
    [{ kind: 'none' }, ['medium', 'medium', 'high']],
    [{ kind: 'constant', ms: 500 }, ['low', 'low', 'low']],
  ] as const)('with the delay %j and 3, 4 or 5 attempts is %j', (delay, expected) => {
    const severities = [3, 4, 5].map((count) => judge({ delay, jitter: { kind: 'no' }, attempts: times(count) }).severity);
    expect(severities).toEqual(expected);
  });

  it.each([
    [{ kind: 'finite', by: 'time' }, 'low'],
    [{ kind: 'finite', by: 'signal' }, 'high'],
    [{ kind: 'endless' }, 'high'],
    [{ kind: 'unknown', reason: 'unresolved' }, 'high'],
  ] as const)('with a fixed delay and the attempts %j is %s', (attempts, severity) => {
    expect(judge({ delay: { kind: 'constant', ms: 500 }, attempts })).toMatchObject({ verdict: 'breaks', severity });
  });

  it('is low for a connection, unless it is a busy loop', () => {
    expect(judge({ purpose: 'connection', delay: { kind: 'constant', ms: 500 } }).severity).toBe('low');
    expect(judge({ purpose: 'connection', attempts: { kind: 'endless' }, delay: { kind: 'none' } }).severity).toBe('high');
  });

  it('reports a retry without a delay when the attempt count is unknown', () => {
    expect(judge({ delay: { kind: 'none' }, attempts: { kind: 'unknown', reason: 'attempts is a parameter' } })).toMatchObject({
      verdict: 'breaks',
    });
    expect(judge({ delay: { kind: 'none' }, attempts: { kind: 'finite', by: 'count' } }).message).toContain('no delay between attempts. ');
    expect(judge({ delay: { kind: 'none' }, attempts: { kind: 'finite', by: 'time' } }).message).toContain(' (until its time limit)');
    expect(judge({ delay: { kind: 'none' }, attempts: { kind: 'finite', by: 'signal' } }).message).toContain(' (until cancelled)');
  });
});

describe('require-backoff: what is not reported', () => {
  it('accepts delays that grow, and those that the server gives', () => {
    expect(judge({ delay: { kind: 'growing', shape: 'linear', capMs: 30_000 } })).toMatchObject({
      verdict: 'holds',
      reason: 'the delay grows up to 30 s',
    });
    expect(judge({})).toMatchObject({ verdict: 'holds', reason: 'the delay grows' });
    expect(judge({ delay: { kind: 'server-directed' } }).verdict).toBe('holds');
  });

  it.each([
    [1, 'it makes only one attempt'],
    [2, 'it retries only once'],
  ])('accepts %d attempts', (count, reason) => {
    expect(judge({ delay: { kind: 'none' }, attempts: times(count) })).toMatchObject({ verdict: 'holds', reason });
    expect(judge({ delay: { kind: 'none' }, attempts: times(3) }).verdict).toBe('breaks');
  });

  it('accepts five attempts at a local conflict, and more of them with a random delay', () => {
    expect(judge({ purpose: 'local-conflict', delay: { kind: 'none' }, attempts: times(5) }).verdict).toBe('holds');
    expect(judge({ purpose: 'local-conflict', delay: { kind: 'none' }, attempts: times(6) }).verdict).toBe('breaks');
    expect(judge({ purpose: 'local-conflict', delay: { kind: 'constant' }, attempts: times(10) }).verdict).toBe('holds');
  });

  it('does not apply to a retry after rejected credentials', () => {
    expect(judge({ purpose: 'credentials', delay: { kind: 'none' } }).verdict).toBe('not-applicable');
  });

  it('does not apply to a retry that waits for a lock', () => {
    expect(judge({ purpose: 'contention', delay: { kind: 'none' } }).verdict).toBe('not-applicable');
  });

  it('is silent where the delay is not known', () => {
    expect(judge({ delay: { kind: 'unknown', reason: 'the delay is a parameter' } })).toMatchObject({
      verdict: 'unknown',
      reason: 'the delay is a parameter',
    });
  });
});

import { describe, expect, it } from 'vitest';
import rule from '../../../rules/require-retry-limit/index.ts';
import type { RetryConstruct } from '../../../src/link/program-facts.ts';
import { at, judgeOne, retry } from '../../support/facts.ts';

const judge = (some: Partial<RetryConstruct>) => judgeOne(rule, { retries: [retry({ attempts: { kind: 'endless' }, ...some })] });

describe('require-retry-limit', () => {
  it('reports a retry without end', () => {
    const judgement = judge({});
    expect(judgement).toMatchObject({ verdict: 'breaks', messageId: 'endless', severity: 'high' });
    expect(judgement.message).toContain('The retry has no limit, so it never gives up.');
    expect(judgement.message).toContain('Limit the attempts to the longest wait');
    expect(judge({ remedy: { limit: 'Set `maxAttempts: 4`.' } }).message).toContain('Set `maxAttempts: 4`.');
  });

  it('reports an unlimited retry even if it retries only some errors', () => {
    expect(judge({ retries: 'some' }).verdict).toBe('breaks');
  });

  it('is unknown for an unlimited retry with a delay when no caller is known to wait', () => {
    expect(judge({ lifetime: 'unknown' }).verdict).toBe('unknown');
    expect(judge({ beforeServing: true }).verdict).toBe('unknown');
    expect(judge({ beforeServing: true, delay: { kind: 'none' } }).verdict).toBe('breaks');
    expect(judge({ form: 'helper', retries: 'some' }).verdict).toBe('breaks');
    expect(judge({ form: 'helper', leftToItself: true }).verdict).toBe('unknown');
    expect(judge({ form: 'helper', leftToItself: true, delay: { kind: 'none' } }).verdict).toBe('breaks');
  });

  it('reports unlimited retries to acquire a lock', () => {
    expect(judge({ purpose: 'contention' })).toMatchObject({ verdict: 'breaks', messageId: 'contention' });
  });

  it('accepts unlimited reconnection with backoff outside a request', () => {
    expect(judge({ purpose: 'connection', lifetime: 'process' }).verdict).toBe('holds');
    expect(judge({ form: 'reconnect', lifetime: 'unknown' }).verdict).toBe('holds');
    expect(judge({ purpose: 'connection', lifetime: 'request' }).verdict).toBe('breaks');
    expect(judge({ purpose: 'remote', lifetime: 'process', delay: { kind: 'none' } }).verdict).toBe('breaks');
  });

  it('accepts an unlimited retry with a delay at startup, but not in a request', () => {
    expect(judge({ purpose: 'remote', lifetime: 'process', delay: { kind: 'constant', ms: 1000 } }).verdict).toBe('holds');
    expect(judge({ purpose: 'remote', lifetime: 'request', delay: { kind: 'constant', ms: 1000 } }).verdict).toBe('breaks');
  });

  it('yields to require-backoff for a reconnect loop with a fixed delay', () => {
    expect(judge({ form: 'reconnect', delay: { kind: 'constant', ms: 500 } })).toMatchObject({
      verdict: 'breaks',
      messageId: 'keeper',
      yieldsTo: { rules: ['require-backoff'], at: [at(1)] },
    });
    expect(judge({ form: 'reconnect', delay: { kind: 'unknown', reason: 'the strategy is a parameter' } }).verdict).toBe('unknown');
  });

  it.each([
    [{ kind: 'finite', count: 5, by: 'count' } as const, 'at most 5 attempts'],
    [{ kind: 'finite', by: 'time' } as const, 'bounded by time'],
    [{ kind: 'finite', by: 'signal' } as const, 'bounded by signal'],
  ])('accepts the attempt limit %j', (attempts, reason) => {
    expect(judge({ attempts })).toMatchObject({ verdict: 'holds', reason });
  });

  it('is unknown when the attempt count is unresolved', () => {
    expect(judge({ attempts: { kind: 'unknown', reason: 'retries comes from env RETRIES' } })).toMatchObject({
      verdict: 'unknown',
      reason: 'retries comes from env RETRIES',
    });
  });
});

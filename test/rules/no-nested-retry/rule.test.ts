import { describe, expect, it } from 'vitest';
import rule from '../../../rules/no-nested-retry/index.ts';
import type { RetryLayer, RetryNest } from '../../../src/link/program-facts.ts';
import { at, axios, judgeOne, retry } from '../../support/facts.ts';

const layer = (line: number, some: Partial<RetryLayer>): RetryLayer => ({ location: at(line), what: 'this loop', by: 'code', ...some });
const nest = (layers: readonly RetryLayer[], role: RetryNest['role'] = 'outermost'): RetryNest => ({
  location: at(1),
  role,
  layers,
  call: { location: at(9), callee: 's3.send', library: axios },
  related: [],
});
const sdk = layer(9, {
  what: 's3.send',
  by: 'default',
  attempts: 3,
  library: 'AWS SDK',
  off: 'maxAttempts: 1',
});

describe('no-nested-retry', () => {
  it('reports three nested retries with the product of their attempts', () => {
    const judgement = judgeOne(rule, { nests: [nest([layer(1, { attempts: 3 }), layer(5, { attempts: 4 }), sdk])] });
    expect(judgement).toMatchObject({ verdict: 'breaks', messageId: 'product', severity: 'low' });
    expect(judgement.message).toContain(
      'Nested retries can turn one `s3.send` call into 36 requests. Their attempts multiply, 3 × 4 × 3 (AWS SDK default) = 36,',
    );
    expect(judgement.message).toContain('Keep one retry for each kind of error');
  });

  it('is low whatever the number of requests', () => {
    expect(judgeOne(rule, { nests: [nest([layer(1, { attempts: 3 }), sdk])] }).severity).toBe('low');
    expect(judgeOne(rule, { nests: [nest([layer(1, { attempts: 5 }), layer(2, { attempts: 2 })])] }).severity).toBe('low');
  });

  it('names the status codes to which an inner retry is limited', () => {
    const judgement = judgeOne(rule, {
      nests: [nest([layer(1, { attempts: 6 }), layer(9, { by: 'default', attempts: 12, library: 'ethers', answers: [429] })])],
    });
    expect(judgement).toMatchObject({ messageId: 'product', severity: 'low' });
    expect(judgement.message).toContain('6 × 12 (ethers default, only on 429) = 72');
  });

  it('gives no product when an attempt count is unresolved', () => {
    const judgement = judgeOne(rule, { nests: [nest([layer(1, {}), sdk])] });
    expect(judgement).toMatchObject({ messageId: 'unknown', severity: 'low' });
    expect(judgement.message).toContain('3 (AWS SDK default) requests, times an attempt count that could not be resolved.');
  });

  it('yields to require-retry-limit and require-backoff on the outer loop', () => {
    expect(judgeOne(rule, { nests: [nest([layer(1, { attempts: 3 }), sdk])] }).yieldsTo).toEqual({
      rules: ['require-retry-limit', 'require-backoff'],
      at: [at(1)],
      onlyAboveLow: true,
    });
  });

  it('does not apply to the inner retry of a nested pair', () => {
    expect(
      judgeOne(rule, { nests: [nest([layer(7, { attempts: 3 }), layer(1, { attempts: 4 })], 'inner')], retries: [retry({})] }),
    ).toMatchObject({ verdict: 'not-applicable' });
  });

  it('accepts a retry with no inner retry, and is unknown when its calls are unresolved', () => {
    expect(judgeOne(rule, { retries: [retry({ runsKnown: true })] }).verdict).toBe('holds');
    expect(judgeOne(rule, { retries: [retry({ runsKnown: false })] }).verdict).toBe('unknown');
    expect(judgeOne(rule, { retries: [retry({ purpose: 'contention' })] }).verdict).toBe('not-applicable');
    expect(judgeOne(rule, { retries: [retry({ attempts: { kind: 'finite', by: 'count', count: 1 } })] }).verdict).toBe('not-applicable');
  });
});

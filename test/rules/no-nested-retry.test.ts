import { describe, expect, it } from 'vitest';
import rule from '../../rules/no-nested-retry/index.ts';
import type { RetryLayer, RetryNest } from '../../src/link/program-facts.ts';
import { at, axios, judgeOne, retry } from '../support/facts.ts';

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
  attemptsOption: 'maxAttempts',
});

describe('no-nested-retry', () => {
  it('reports three nested retries with the product of their attempts', () => {
    const judgement = judgeOne(rule, { nests: [nest([layer(1, { attempts: 3 }), layer(5, { attempts: 4 }), sdk])] });
    expect(judgement).toMatchObject({ verdict: 'breaks', messageId: 'product', severity: 'high' });
    expect(judgement.message).toContain(
      'Nested retries can turn one `s3.send` call into 36 requests. Their attempts multiply, 3 × 4 × 3 (AWS SDK default) = 36,',
    );
    expect(judgement.message).toContain('Set `maxAttempts: 1` for AWS SDK');
  });

  const job = layer(1, { by: 'queue', attempts: 4 });
  const loop = layer(2, { attempts: 3 });
  const ONLY = { repeatsOnlyCall: true } as const;

  it.each<[string, readonly RetryLayer[], Partial<RetryNest>]>([
    ['Remove the retry around the call, and add its retries to `maxAttempts` of AWS SDK.', [loop, sdk], ONLY],
    ['Set `maxAttempts: 1` for AWS SDK.', [loop, sdk], {}],
    ['Remove the outer retry, and keep the inner one.', [loop, layer(3, { attempts: 2 })], ONLY],
    ['Turn off the inner retry, at ', [loop, layer(3, { attempts: 2 })], {}],
    ["Remove the retry inside the job, and keep the queue's attempts.", [job, loop, sdk], ONLY],
    ['Make the outer retry skip the errors that the inner one handles.', [loop, sdk], { ...ONLY, innerIsNarrower: true }],
    ['Move the call out of the outer retry, since AWS SDK reuses', [loop, { ...sdk, key: 'automatic' }], {}],
  ])('advises: %s', (advice, layers, facts) => {
    expect(judgeOne(rule, { nests: [{ ...nest(layers), ...facts }] }).message).toContain(advice);
  });

  it('is high whatever the number of requests', () => {
    expect(judgeOne(rule, { nests: [nest([layer(1, { attempts: 3 }), sdk])] }).severity).toBe('high');
    expect(judgeOne(rule, { nests: [nest([layer(1, { attempts: 5 }), layer(2, { attempts: 2 })])] }).severity).toBe('high');
  });

  it('names the status codes to which an inner retry is limited', () => {
    const judgement = judgeOne(rule, {
      nests: [nest([layer(1, { attempts: 6 }), layer(9, { by: 'default', attempts: 12, library: 'ethers', answers: [429] })])],
    });
    expect(judgement).toMatchObject({ messageId: 'product', severity: 'high' });
    expect(judgement.message).toContain('6 × 12 (ethers default, only on 429) = 72');
  });

  it('gives no product when an attempt count is unresolved', () => {
    const judgement = judgeOne(rule, { nests: [nest([layer(1, {}), sdk])] });
    expect(judgement).toMatchObject({ messageId: 'unknown', severity: 'high' });
    expect(judgement.message).toContain('3 (AWS SDK default) requests, times an attempt count that could not be resolved.');
  });

  it('yields to require-retry-limit and require-backoff on the outer loop', () => {
    expect(judgeOne(rule, { nests: [nest([layer(1, { attempts: 3 }), sdk])] }).yieldsTo).toEqual({
      rules: ['require-retry-limit', 'require-backoff'],
      at: [at(1)],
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

import { describe, expect, it } from 'vitest';
import { messages, saying } from '../../../support/rules/messages.ts';

describe("got's calculateDelay", () => {
  const request = (delay: string, retry = '', options = ''): string => `import got from 'got';
    export const tides = (signal) => got('https://tides.acme.dev', { ${options}
      retry: { limit: 3, ${retry} calculateDelay: ({ computedValue, attemptCount }) => ${delay} } });`;
  const GOT_14 = { got: '14.6.6' };
  const STOP = 'return 0 when `computedValue` is 0';
  const ADDED = 'computedValue + Math.random() * 100';

  describe.each(['require-jitter', 'require-backoff'])('is advised by %s', (rule) => {
    it.each([
      ['14.6.6', '', true],
      ['*', '', true],
      ['16.3.2', 'enforceRetryRules: false,', true],
      ['14.6.6', 'enforceRetryRules: true,', false],
      ['16.3.2', '', false],
    ])('to keep the stop in %s %s: %s', async (got, retry, hasStop) => {
      const found = await messages(rule, request('computedValue ? 1000 : 0', retry), { got });
      expect(found.map((message) => message.includes(STOP))).toEqual([hasStop]);
    });

    it('in a way that clears the finding', async () => {
      const advised = 'computedValue === 0 ? 0 : Math.min(2 ** attemptCount * 500, 8000) + Math.random() * 100';
      expect(await messages(rule, request(advised), GOT_14)).toEqual([]);
      expect(await messages('require-retry-limit', request(advised), GOT_14)).toEqual([]);
    });
  });

  it.each([ADDED, '1000', 'attemptCount * 500', 'Math.min(Math.pow(2, attemptCount) * 20, 200)', 'Math.max(500, 2 ** attemptCount)'])(
    'never stops with %s',
    async (delay) => {
      expect(await messages('require-retry-limit', request(delay), GOT_14)).toEqual(saying(STOP));
      expect(await messages('no-retry-on-permanent-error', request(delay), GOT_14)).toHaveLength(1);
    },
  );

  it.each([
    `computedValue && ${ADDED}`,
    'computedValue * (1 + Math.random())',
    'Math.min(computedValue, 9000)',
    'attemptCount > 3 ? 0 : 1000',
    'attemptCount < 3 && 1000',
    '(4 - attemptCount) * 1000',
    '{ if (attemptCount < 3) return 1000; }',
    '{ if (attemptCount > 3) throw new Error(); return 1000; }',
  ])('can stop with %s', async (delay) => {
    expect(await messages('require-retry-limit', request(delay), GOT_14)).toEqual([]);
  });

  it.each([
    ['16.3.2', request(ADDED)],
    ['*', request(ADDED)],
    ['14.6.6', request(ADDED, 'enforceRetryRules: true,')],
    ['14.6.6', request(ADDED, '', 'signal,')],
    ['14.6.6', request(ADDED, '', 'hooks: { beforeRetry: [stop] },')],
    ['14.6.6', request(ADDED).replace('=> got(', '=> got.extend({ retry: { enforceRetryRules: true } })(')],
  ])('is not endless where something else may stop it: %s %s', async (got, code) => {
    expect(await messages('require-retry-limit', code, { got })).toEqual([]);
  });
});

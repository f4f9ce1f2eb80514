import { expect, it } from 'vitest';
import { judgeText } from '../../../support/suggestions.ts';

it.each(['require-jitter', 'require-backoff'])("%s states in its fix what ends got's retries", (rule) => {
  const code = `import got from 'got';
    export const load = (url) => got(url, { retry: { limit: 5, calculateDelay: ({ computedValue }) => (computedValue ? 100 : 0) } });`;
  const [finding] = judgeText(rule, code, { got: '14.6.6' });
  expect(finding?.fix).toContain('`retry.calculateDelay` must return 0 when `computedValue` is 0');
  expect(finding?.notes).toBeUndefined();
});

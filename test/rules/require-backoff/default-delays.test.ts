import { expect, it } from 'vitest';
import { messages } from '../../support/rules/messages.ts';

it("gives no figure for Smithy's default delay, which depends on another package and the environment", async () => {
  const code = `import { ConfiguredRetryStrategy } from '@smithy/util-retry';
    export const byDefault = new ConfiguredRetryStrategy(5), written = new ConfiguredRetryStrategy(5, 200);`;
  const found = await messages('require-backoff', code, { '@smithy/util-retry': '4.6.2' });
  expect(found.map((message) => /\d+ ms/.exec(message)?.[0])).toEqual([undefined, '200 ms']);
});

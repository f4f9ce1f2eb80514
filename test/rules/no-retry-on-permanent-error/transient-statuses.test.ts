import { expect, it } from 'vitest';
import { STRIPE, inHelper, messageOf } from '../../support/rules/retry-layers.ts';

it('lists 409 as transient only for a library that retries it', async () => {
  const adviceFor = (call: string): Promise<string> =>
    messageOf(
      'no-retry-on-permanent-error',
      `${STRIPE} import axios from 'axios'; export function load(id) { ${inHelper(`return ${call};`)} }`,
    );
  expect(await adviceFor('stripe.transfers.retrieve(id)')).toContain('timeouts, 409, 429 and 5xx.');
  expect(await adviceFor('axios.get(id)')).toContain('timeouts, 429 and 5xx.');
});

import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/engine/analyse.ts';
import { outcomes, loop } from '../../support/rules/retry-outcomes.ts';
import { scratch } from '../../support/scratch.ts';

describe('permanent errors', () => {
  it('are 5xx replies in SMTP', async () => {
    const text = `import { createTransport } from 'nodemailer'; const smtp = createTransport({}); ${loop('smtp.sendMail(mail)')}`;
    const root = scratch({ 'src/app.ts': text });
    const { findings } = await analyse({ root, rules: ['no-retry-on-permanent-error'], contexts: ['server'] });
    expect(findings[0]?.message).toContain('a permanent SMTP 5xx reply');
  });

  it.each([
    ['true', 'low'],
    ['error.status >= 500', 'holds'],
  ])('with a predicate that returns %s', async (answer, expected) => {
    const text = `import axios from 'axios'; import { backOff } from 'exponential-backoff';
      export const load = () => backOff(() => axios.get(url), { retry: (error) => ${answer} });`;
    expect(await outcomes('no-retry-on-permanent-error', text)).toEqual([expected]);
  });
});

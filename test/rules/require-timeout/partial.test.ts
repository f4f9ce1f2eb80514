import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/index.ts';
import { scratch } from '../../support/scratch.ts';

describe('the advice for a partial timeout', () => {
  const check = async (client: string, call: string) => {
    const root = scratch({ 'main.ts': `${client}\nexport async function run(input) { return await ${call}; }` });
    return (await analyse({ root, rules: ['require-timeout'], preset: 'strict' })).findings.map(({ message }) => message);
  };

  it.each([
    ['mail.sendMail(input)', "import { createTransport } from 'nodemailer'; const mail = createTransport({ host: 'smtp.acme.dev' });"],
    [
      'square.payments.get({ paymentId: 1 }, { timeoutInSeconds: 5 })',
      "import { SquareClient } from 'square'; const square = new SquareClient({});",
    ],
  ])('is a race for %s, which clears the finding', async (call, client) => {
    expect(await check(client, call)).toEqual([expect.stringContaining('`Promise.race` with a timer')]);
    expect(await check(client, `Promise.race([${call}, new Promise((_, reject) => setTimeout(reject, 5000))])`)).toEqual([]);
  });

  it('is a signal where the library takes one, which clears the finding', async () => {
    const client = "import axios from 'axios';";
    const get = (options: string) => `axios.get('https://geo.acme.dev/', { ${options} })`;
    expect(await check(client, get('timeout: 5000'))).toEqual([expect.stringContaining('AbortSignal.timeout')]);
    expect(await check(client, get('timeout: 5000, signal: AbortSignal.timeout(5000)'))).toEqual([]);
  });
});

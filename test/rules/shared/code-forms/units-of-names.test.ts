import { expect, it } from 'vitest';
import { unitOfName } from '../../../../src/link/index.ts';
import { findingsOf } from '../../../support/run-case.ts';

it.each([
  ['ms', ['ms', 'ttlMs', 'lockTTLMs', 'maxTimeMS', 'TTL_MILLIS', 'delayMSec', 'delayInMilliseconds', 'delayMilliSeconds']],
  ['s', ['seconds', 'ttlSec', 'TTL_SECONDS', 'lockTTLSeconds', 'minimumSecs', 'delayInSeconds']],
  [undefined, ['items', 'MAX_ITEMS', 'secret', 'delayMicroseconds', 'delayNanoSeconds', 'tv_usec']],
])('reads the unit %s in %j', (unit, names) => {
  expect(names.filter((name) => unitOfName(name) !== unit)).toEqual([]);
});

it.each([
  ['pauseInSeconds', true],
  ['pauseInMilliseconds', false],
  ['PAUSE_MILLI_SECONDS', false],
  ['pauseMsec', false],
])('advises multiplying the delay %s by 1000: %s', async (name, isMultiplied) => {
  const code = `export async function forecast(${name} = 200) {
      for (let attempt = 1; attempt <= 5; attempt++) {
        try { return await fetch('https://weather.acme.dev/today'); }
        catch { await new Promise((resolve) => setTimeout(resolve, ${name})); }
      }
    }`;
  const findings = await findingsOf(new Map([['service.ts', code]]), { rules: ['require-backoff'] });
  expect(findings.map(({ message }) => message.includes('by 1000'))).toEqual([isMultiplied]);
});

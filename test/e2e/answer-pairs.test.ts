import type { Browser } from 'playwright-core';
import { beforeAll, beforeEach, it } from 'vitest';
import { expectNoLoss, pairsOf } from '../support/answer-pairs.ts';
import { SUBJECTS } from '../support/answer-table.ts';
import { isBrowserMissing, launchChromium, skipWithoutBrowser } from '../support/browser.ts';
import { sample } from '../support/sample.ts';

let browser: Browser;

beforeAll(async () => {
  if (isBrowserMissing) return undefined;
  browser = await launchChromium();
  return () => browser.close();
});
beforeEach(skipWithoutBrowser);

// The sample gives each answer once first and once second.
it.each(Object.keys(SUBJECTS))('loses neither of two answers to %s', { timeout: 3_600_000 }, async (subject) => {
  await expectNoLoss(
    browser,
    subject,
    sample(pairsOf(subject), ([first, second]) => [`first ${first}`, `second ${second}`]),
  );
});

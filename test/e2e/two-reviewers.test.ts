import { beforeEach, it, onTestFinished } from 'vitest';
import { expectNoLoss } from '../support/answer-pairs.ts';
import { launchChromium, skipWithoutBrowser } from '../support/browser.ts';

beforeEach(skipWithoutBrowser);

// answer-pairs.test.ts has the whole table.
it('shows an acceptance as a conflict with the dismissal of the same risk, and records it after "Keep mine"', async () => {
  const browser = await launchChromium();
  onTestFinished(() => browser.close());
  await expectNoLoss(browser, 'a recorded risk', [['dismisses', 'accepts']]);
});

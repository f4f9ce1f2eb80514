import axe from 'axe-core';
import type { Browser, Page } from 'playwright-core';
import type { TestContext } from 'vitest';
import { findBrowsers, launchBrowser } from '../../scripts/browser.mjs';

/** Set by `npm test`, which names what it skips. Under vitest alone, a test without a browser fails. */
export const isBrowserMissing = process.env.FALLACIES_TEST_NO_BROWSER === '1';

export function skipWithoutBrowser({ skip }: TestContext): void {
  skip(isBrowserMissing, 'needs Chrome, Chromium or Edge');
}

export async function seriousViolations(page: Page): Promise<readonly unknown[]> {
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate<axe.AxeResults>('axe.run({ resultTypes: ["violations"] })');
  const serious = violations.filter(({ impact }) => impact === 'serious' || impact === 'critical');
  return serious.map(({ id, nodes }) => [id, nodes[0]?.html, nodes[0]?.failureSummary]);
}

/** Starts the browser named by CHROME_BIN, or else an installed one. */
export function launchChromium(env: NodeJS.ProcessEnv = process.env): Promise<Browser> {
  const [executable] = findBrowsers(env);
  if (executable === undefined) {
    throw new Error(
      `No browser was found${env.CHROME_BIN ? ` at ${env.CHROME_BIN}` : ''}. Install Chromium ` +
        '(Debian: apt-get install chromium), or set CHROME_BIN to a Chrome, Chromium or Edge executable.',
    );
  }
  return launchBrowser(executable);
}

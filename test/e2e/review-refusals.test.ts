import { readFileSync, writeFileSync } from 'node:fs';
import type { Browser, Page } from 'playwright-core';
import { beforeAll, beforeEach, expect, it } from 'vitest';
import { isBrowserMissing, launchChromium, skipWithoutBrowser } from '../support/browser.ts';
import { pageMeeting } from '../support/page-meeting.ts';

let browser: Browser;

beforeAll(async () => {
  if (isBrowserMissing) return undefined;
  browser = await launchChromium();
  return () => browser.close();
});
beforeEach(skipWithoutBrowser);

const SHORT_REASON = 'Say why this is no problem, in more than a yes or a no.';
const field = (page: Page, key: string) => page.locator(`[data-field^="${key}"]`).first();

async function choose(page: Page, key: string, name: string, words = '') {
  await field(page, key).getByRole('checkbox', { name, exact: true }).click();
  if (words !== '') await page.locator(`[data-inputs^="${key}"] textarea`).first().fill(words);
}

it.each([
  ['dismiss', 'Dismiss', 'no', SHORT_REASON],
  ['rating G2', 'Met', 'Gr\uFFFDn', 'Replace the character'],
])('saves the other answers, but not %s: %s with the reason %j', async (key, box, words, message) => {
  const { page, run, save, review } = await pageMeeting(browser);
  await choose(page, 'rating G1', 'Partly');
  await choose(page, key, box, words);
  expect(await page.innerText('#waiting')).toContain(message);
  expect([(await run(await save())).code, (await review()).progress.rated]).toEqual([0, 1]);
});

it("refuses to withdraw a rating with a reviewer's texts, and to dismiss a problem that a risk covers", async () => {
  const { page, run, open, status } = await pageMeeting(browser);
  await run(['answer', '--service', 'orders', 'G4', '--rating', 'met', '--holds', 'Ids order the rows']);
  await run(['answer', '--risk', 'Calls hang', '--severity', 'high', '--reason', 'Seen']);
  await run(['answer', '--service', 'orders', 'no-timeout', '--covered-by', 'calls-hang']);
  await open();
  await page.evaluate("location.hash = 'evidence'");
  await field(page, 'rating G4').getByRole('button', { name: 'Withdraw' }).click();
  await choose(page, 'dismiss dismiss:no-timeout', 'Dismiss', 'A proxy');
  expect(await status()).toMatch(/^2 answers wait/);
  expect(await page.innerText('#g4')).toContain("The rating has a reviewer's texts.");
  expect(await page.innerText('#g1')).toContain('The risk calls-hang covers it.');
});

it('records the rest of a file with a bad answer, and hands that one back to its author', async () => {
  const { page, home, run, save, open, status, review } = await pageMeeting(browser);
  await choose(page, 'rating G1', 'Partly');
  await choose(page, 'dismiss', 'Dismiss', 'A proxy');
  const command = await save();
  const file = command[2].replace('~', home);
  writeFileSync(file, readFileSync(file, 'utf8').replace('A proxy', 'no'));
  const { code, stdout } = await run(command);
  expect([code, stdout, (await review()).progress.rated]).toEqual([1, expect.stringContaining(SHORT_REASON), 1]);
  await open();
  expect([await page.locator('#conflicts li').allInnerTexts(), await status()]).toEqual([[expect.stringContaining('A proxy')], '']);
});

it('takes for today the day that the import does, also in the evening in Los Angeles', async () => {
  const { page, run, open, save } = await pageMeeting(browser);
  const evening = new Date('2099-01-10T02:00:00Z');
  const then = { SOURCE_DATE_EPOCH: String(evening.getTime() / 1000) };
  await (await page.context().newCDPSession(page)).send('Emulation.setTimezoneOverride', { timezoneId: 'America/Los_Angeles' });
  await page.clock.setFixedTime(evening);
  await run(['answer', '--risk', 'No backup', '--severity', 'high', '--reason', 'Never restored']);
  await open(then);
  expect(await page.evaluate('new Date().getDate()')).toBe(9);
  await choose(page, 'risk', 'Accepted', 'Until tonight');
  await page.locator('[name=expires]').fill('2099-01-09');
  expect(await page.innerText('#waiting')).toContain('Give the last day of the acceptance, 2099-01-10 or later.');
  await page.locator('[name=expires]').fill('2099-01-10');
  expect((await run(await save(), then)).code).toBe(0);
});

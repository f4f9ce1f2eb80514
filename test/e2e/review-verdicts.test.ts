import { cpSync, rmSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser } from 'playwright-core';
import { beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest';
import { DEMO } from '../checklist/render/reviews.ts';
import { isBrowserMissing, launchChromium, skipWithoutBrowser } from '../support/browser.ts';
import { pageMeeting } from '../support/page-meeting.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';
import { PLAIN_CALLS } from '../support/two-services.ts';

let browser: Browser;

beforeAll(async () => {
  if (isBrowserMissing) return undefined;
  browser = await launchChromium();
  return () => browser.close();
});
beforeEach(skipWithoutBrowser);

const [MEMBER, GUEST] = [6, 11].map((line) => `orders/src/main.js:${line}`);
const RISK = ['--risk', 'Calls hang', '--severity', 'high', '--reason', 'Seen'];
const RAISED = [
  [MEMBER, '--risk', 'Half done', '--by', 'Cy'],
  [GUEST, '--dismiss', 'One writer'],
];

// What is recorded, the field and box of the answer, and the row that it changes.
it.each([
  ['a fix asks about its hotspot again', RAISED, 'risk', 'Fixed', 7, 'To judge'],
  ['a withdrawal does too', RAISED, 'risk', 'Withdraw', 7, 'To judge'],
  ['a dismissal settles the hotspot', RAISED, 'risk', 'Dismissed', 7, 'For the team'],
  [
    'a fix ends the cover of a problem',
    [
      [...RISK, '--item', '4.6'],
      ['no-timeout', '--covered-by', 'calls-hang'],
    ],
    'risk',
    'Fixed',
    1,
    'Fails',
  ],
  ['a reopened breaker is no gap', [['no-breaker', '--dismiss', 'The mesh has one']], 'dismissal', 'Reopen', 2, 'For the team'],
  ['a reopened shutdown handler is one', [['no-drain', '--dismiss', 'The mesh drains']], 'dismissal', 'Reopen', 9, 'Has gaps'],
  [
    'a fix outdates the rating that rests on it',
    [
      [...RISK, '--item', '4.6'],
      ['G4', '--rating', 'partly', '--why', 'Calls hang'],
    ],
    'risk',
    'Fixed',
    4,
    'For the team (rated partly met, which may no longer hold)',
  ],
])('shows the verdict of the next page: %s', async (_, recorded, key, box, number, verdict) => {
  const { page, run, open, save } = await pageMeeting(browser, 'Ann', { moreCode: PLAIN_CALLS });
  const aMonthAgo = { SOURCE_DATE_EPOCH: String(Math.floor(Date.now() / 1000) - 30 * 86_400) };
  for (const flags of recorded) expect((await run(['answer', '--service', 'orders', ...flags], aMonthAgo)).code).toBe(0);
  await open();
  await page.locator(`[data-field^="${key}"]`).getByRole('checkbox', { name: box }).click();
  if (box === 'Dismissed') await page.keyboard.type('It is untrue');
  const rows = async () => (await page.locator('#summary td:nth-child(2)').allInnerTexts()).map((text) => text.replace(/\s+/g, ' ').trim());
  const live = await rows();
  expect(live[number - 1]).toBe(verdict);
  await run(await save());
  await open();
  expect(await rows()).toEqual(live);
});

it.each([
  ['names no risk', [], 'Partly met (by Cy)'],
  ['names the risk', ['--risks', 'half-done'], 'Fails (rated partly met)'],
])('shows whether Fine at its only hotspot ends a risk, beside a rating that %s', async (_, flags, verdict) => {
  const { page, run, open, save } = await pageMeeting(browser);
  await page.locator('[data-field^="place"]').first().getByRole('checkbox', { name: 'Risk' }).click();
  await page.locator('[data-inputs^="place"] [name=title]').first().fill('Half done');
  await page.locator('[data-inputs^="place"] [name=severity]').first().selectOption('medium');
  await run(await save());
  expect((await run(['answer', '--service', 'orders', 'G7', '--rating', 'partly', '--why', 'Seen', '--by', 'Cy', ...flags])).code).toBe(0);
  await open();
  await page.locator('[data-field^="place"]:has(:checked)').first().getByRole('checkbox', { name: 'Fine' }).click();
  await page.keyboard.type('One writer');
  const row = async () => (await page.innerText('#row-7 td:nth-child(2)')).replace(/\s+/g, ' ').trim();
  expect(await row()).toBe(verdict);
  expect((await run(await save())).code).toBe(0);
  await open();
  expect(await row()).toBe(verdict);
});

it('names what still fails a row, though it is listed under another guideline', async () => {
  const root = path.join(scratch(), 'demo');
  cpSync(DEMO, root, { recursive: true });
  rmSync(path.join(root, 'design-review.yml'));
  await fallacies(root, 'review', '-o', 'page.html');
  const page = await browser.newPage({ offline: true });
  onTestFinished(() => page.close());
  await page.goto(pathToFileURL(path.join(root, 'page.html')).href);
  for (const box of await page.locator('#g1 .problem > header').getByLabel('Dismiss').all()) {
    await box.check();
    await page.keyboard.type('The mesh ends it');
  }
  await page.locator('#g1').getByLabel('Met', { exact: true }).check();
  for (const part of ['#tally-1', '#conflict-1'])
    expect(await page.innerText(part)).toMatch(/open: Work is acknowledged although it can still fail \(high, see guideline 3\)\.$/);
});

it('links the answer that needs attention, and lists every place of a dismissal', async () => {
  const { page, run, open } = await pageMeeting(browser, 'Ann', { moreCode: PLAIN_CALLS });
  for (const flags of [RAISED[0], ['half-done', '--fixed'], ['plaintext', '--dismiss', 'A tunnel']])
    await run(['answer', '--service', 'orders', ...flags]);
  await open();
  await page.getByRole('link', { name: '1 answer needs attention.' }).click();
  expect(await page.innerText(':target')).toContain('but the hotspot remains');
  expect(await page.innerText('#dismissals')).toMatch(/main\.js:21, \S*main\.js:24/);
});

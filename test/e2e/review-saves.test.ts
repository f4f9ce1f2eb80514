import { readFileSync } from 'node:fs';
import type { Browser } from 'playwright-core';
import { beforeAll, beforeEach, expect, it } from 'vitest';
import { answersText } from '../support/answer-project.ts';
import { isBrowserMissing, launchChromium, skipWithoutBrowser } from '../support/browser.ts';
import { pageMeeting } from '../support/page-meeting.ts';

const YEAR_2033 = { SOURCE_DATE_EPOCH: '2000000000' };
let browser: Browser;

beforeAll(async () => {
  if (isBrowserMissing) return undefined;
  browser = await launchChromium();
  return () => browser.close();
});
beforeEach(skipWithoutBrowser);

const meeting = () => pageMeeting(browser);

it('approves one service and no other, with a command and a file that any shell passes on whole', async () => {
  const { root, home, run, box, review, save } = await pageMeeting(browser, 'Zoë', { built: true });
  for (const met of await box('Met').all()) await met.check();
  await box('Approved').check();
  const command = await save();
  expect(command.join(' ')).toMatch(/^answer --import ~[\w/.-]+$/);
  expect(readFileSync(command[2].replace('~', home), 'latin1')).toMatch(/^[\n -~]+$/);
  expect((await run(command)).code).toBe(0);
  expect(answersText(root)).toContain('by: Zoë');
  expect([(await review()).progress.finished, (await review('billing')).progress]).toMatchObject([true, { finished: false, rated: 0 }]);
  expect((await run(['review', '--service', 'billing', '--format', 'md'])).stdout).not.toMatch(/Review finished|☑ Approved/);
});

it.each(['in order', 'in reverse'])('keeps the corrections and withdrawals of the later file, imported %s', async (order) => {
  const { page, run, open, box, review, save, status } = await meeting();
  const owner = page.locator('#actions [data-kind=problem]').getByLabel('Owner').first();
  await box('Fine').first().check();
  await page.keyboard.type('A sweep repairs it');
  await box('Risk').last().check();
  await page.keyboard.type('Half doen');
  await page.getByLabel('Severity').selectOption('high');
  await box('Partly').first().check();
  await page
    .getByRole('group', { name: /guideline 1$/ })
    .getByLabel('Reason')
    .fill('Too soon');
  await owner.fill('Bo');
  await box('Approved').check();
  const first = await save();

  await box('Fine').first().uncheck();
  await page.getByLabel('What can go wrong').fill('Half done');
  await page
    .getByRole('group', { name: /guideline 1$/ })
    .getByLabel('Reason')
    .fill('');
  await owner.fill('');
  await box('Changes required').check();
  // The corrections outlast a page that is written before any import.
  await open();
  const second = await save();

  const codes: (number | null)[] = [];
  for (const command of order === 'in order' ? [first, second, first] : [second, first]) codes.push((await run(command)).code);
  expect(codes).toEqual(order === 'in order' ? [0, 0, 1] : [0, 1]);
  const { conclusion, progress, reviewerRisks, guidelines, triage } = await review();
  expect([conclusion.meeting.verdict, progress.places]).toEqual(['changes required', { open: 1, settled: 0, risk: 1 }]);
  expect(reviewerRisks).toMatchObject([{ what: 'Half done', number: 1 }]);
  expect([guidelines[0].rating.rating, guidelines[0].rating.why, triage]).toEqual(['partly', undefined, undefined]);
  await open();
  expect(await status()).toBe('');
});

it('withdraws a recorded answer whose box is cleared on a later page', async () => {
  const { page, run, open, box, review, save, status } = await meeting();
  await box('Fine').first().check();
  await page.keyboard.type('A sweep repairs it');
  const first = await save();
  await run(first);
  await open();
  await page.getByRole('checkbox', { checked: true }).click();
  await page.reload();
  expect([(await run(await save())).code, (await run(first)).code]).toEqual([0, 1]);
  expect((await review()).progress.places.settled).toBe(0);
  await open();
  expect(await status()).toBe('');
});

it('lets a later meeting sign the same outcome again', async () => {
  const { page, run, open, box, review, save, status } = await meeting();
  await run(['answer', '--service', 'orders', '--meeting', 'approved', '--by', 'Bo']);
  await open();
  expect(await box('Approved').isChecked()).toBe(true);
  await page.clock.setFixedTime(Number(YEAR_2033.SOURCE_DATE_EPOCH) * 1000);
  await open(YEAR_2033);
  expect(await box('Approved').isChecked()).toBe(false);
  await box('Approved').check();
  await run(await save(), YEAR_2033);
  expect((await review()).conclusion.meeting).toMatchObject({ by: 'Ann', on: '2033-05-18', since: { problems: [], places: [] } });
  await open(YEAR_2033);
  expect([await box('Approved').isChecked(), await status()]).toEqual([true, '']);
});

import { createHash } from 'node:crypto';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, BrowserContextOptions, Locator, Page } from 'playwright-core';
import { afterEach, beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import { DEMO } from '../checklist/render/reviews.ts';
import { isBrowserMissing, launchChromium, seriousViolations, skipWithoutBrowser } from '../support/browser.ts';
import { serviceWith } from '../support/inventory.ts';
import { mailsProject } from '../support/mails-project.ts';
import { placesOf, reviewOf } from '../support/places-project.ts';
import { SHARING_ENV } from '../support/real-cli.ts';
import { runCli } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';

const MARKUP = '</script><img src=x onerror=alert(1)> "a" & b: #c';
const MEMORY = /cancellations is kept/;
const RACE = /checks orders\.status/;
const SWALLOWED = /If bookParcel fails/;
const FIX = /^A payment has no/;
/** Signs the answers that name no chair. */
const GIT_USER = { GIT_CONFIG_COUNT: '1', GIT_CONFIG_KEY_0: 'user.name', GIT_CONFIG_VALUE_0: 'Grace' };

let browser: Browser;
/** Console errors, exceptions and network requests. No test may cause one. */
const incidents: string[] = [];

beforeAll(async () => {
  if (isBrowserMissing) return undefined;
  browser = await launchChromium();
  return () => browser.close();
});
beforeEach(skipWithoutBrowser);
afterEach(() => {
  expect(incidents.splice(0)).toEqual([]);
});

function blankDemo(): string {
  const root = path.join(scratch(), 'demo');
  cpSync(DEMO, root, { recursive: true });
  rmSync(path.join(root, 'design-review.yml'));
  return root;
}

// The tests share one analysis of the demo. review-saves.test.ts takes the same round trip through the built command.
async function run(cwd: string, argv: readonly string[], stdin = ''): Promise<void> {
  const { code, stderr } = await runCli(argv, { cwd, stdin, analyse, env: { ...SHARING_ENV, ...GIT_USER } });
  expect(code, stderr).toBe(0);
}

async function showReview(page: Page, root: string): Promise<void> {
  await run(root, ['review', '-o', 'review.html']);
  await page.goto(pathToFileURL(path.join(root, 'review.html')).href);
}

async function start(options: BrowserContextOptions = {}): Promise<{ page: Page; root: string }> {
  const context = await browser.newContext({ offline: true, ...options });
  onTestFinished(() => context.close());
  context.on('console', (message) => message.type() === 'error' && incidents.push(message.text()));
  context.on('weberror', (error) => incidents.push(error.error().message));
  context.on('request', (request) => request.url().startsWith('http') && incidents.push(request.url()));
  const [page, root] = [await context.newPage(), blankDemo()];
  await showReview(page, root);
  return { page, root };
}

const input = (page: Page, name: RegExp, label: string): Locator =>
  page
    .getByRole('group', { name, includeHidden: true })
    .getByLabel(new RegExp(`^${label}`))
    .first();
const action = (page: Page, hasText: string): Locator => page.locator('#actions tr:visible', { hasText });
const answered = (page: Page): Promise<number> => page.locator('.place:is([data-state=settled], [data-state=risk])').count();
const status = (page: Page): Promise<string> => page.locator('#save').getByRole('status').innerText();
const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
const setFolds = (page: Page, isOpen: boolean): Promise<unknown> =>
  page.evaluate(`for (const fold of document.querySelectorAll('details')) fold.open = ${isOpen}`);

async function tick(page: Page, name: RegExp, choice: string, reason: string): Promise<void> {
  await input(page, name, choice).check();
  await input(page, name, '(Reason|What can)').fill(reason);
}

async function save(page: Page, chair = 'Ada'): Promise<string> {
  await page.getByLabel('Your name').fill(chair);
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Save answers')]);
  expect(await status(page)).toContain(`fallacies answer --import ~/Downloads/${download.suggestedFilename()}`);
  return readFileSync(await download.path(), 'utf8');
}

const savedEntries = async (page: Page): Promise<unknown> => (JSON.parse(await save(page)) as { entries: unknown }).entries;

/** The page says what waits, and its link leads there. */
async function expectWaiting(page: Page, at: Locator, message: string): Promise<void> {
  expect(await status(page)).toContain('1 answer waits on this page');
  await page.locator('#waiting li', { hasText: message }).getByRole('link').press('Enter');
  expect(await at.and(page.locator(':focus')).isVisible()).toBe(true);
}

/** Saves, imports and writes the page again, on which no input is left over. */
async function record(page: Page, root: string): Promise<void> {
  await run(root, ['answer', '--stdin'], await save(page));
  await showReview(page, root);
  await setFolds(page, true);
  expect([await status(page), await page.locator('#leftovers li').count()]).toEqual(['', 0]);
}

async function printed(page: Page): Promise<string> {
  await page.emulateMedia({ media: 'print' });
  expect(await page.locator(':is(input, textarea, select, button):visible').count()).toBe(0);
  const text = await page.locator('main').innerText();
  await page.emulateMedia({ media: 'screen' });
  return text;
}

it('imports what the chair fills in, shows it on the next page, and takes corrections there', async () => {
  const { page, root } = await start();
  await tick(page, MEMORY, 'Fine', `Harmless ${MARKUP}`);
  for (const place of [RACE, SWALLOWED]) {
    await tick(page, place, 'Risk', ` Lost  ${MARKUP}`);
    await input(page, place, 'Severity').selectOption('high');
    await input(page, place, 'Owner').fill('orders team');
  }
  for (const box of await page.getByLabel('Partly').all()) await box.check();
  await tick(page, /guideline 4$/, 'Not met', `Clocks ${MARKUP}`);
  await tick(page, /^Outcome/, 'Changes required', `Later ${MARKUP}`);
  await input(page, FIX, 'Owner').fill(`Bo ${MARKUP}`);
  await input(page, FIX, 'Due').fill('2099-01-31');
  const saved = await save(page);
  const imported = async (): Promise<string> => {
    await run(root, ['answer', '--stdin'], saved);
    return readFileSync(path.join(root, 'design-review.yml'), 'utf8');
  };
  expect(await imported()).toBe(await imported());

  await showReview(page, root);
  await setFolds(page, true);
  const shown = await page.locator('main').innerText();
  for (const word of ['Harmless', 'Lost', 'Clocks', 'Later']) expect(shown).toContain(`${word} ${MARKUP}`);
  expect([await answered(page), await page.innerText('#meter')]).toEqual([3, '10 of 10 rated']);
  expect(await page.locator('img, #leftovers li').count()).toBe(0);
  expect(await page.getByRole('checkbox', { checked: true }).count()).toBe(14);
  expect(await input(page, FIX, 'Owner').inputValue()).toBe(`Bo ${MARKUP}`);
  expect(await input(page, FIX, 'Due').inputValue()).toBe('2099-01-31');
  expect(await input(page, /^Lost/, 'Owner').inputValue()).toBe('orders team');
  expect(await status(page)).toBe('');

  await tick(page, MEMORY, 'Risk', '');
  await input(page, MEMORY, 'Risk').uncheck();
  await page.getByRole('group', { name: MEMORY }).getByText('Edit').click();
  expect(await input(page, MEMORY, 'Reason').inputValue()).toBe(`Harmless ${MARKUP}`);
  await input(page, MEMORY, 'Reason').fill('');
  await setFolds(page, false);
  await expectWaiting(page, input(page, MEMORY, 'Reason'), 'Say why');
  await page.keyboard.type('One replica');
  await input(page, FIX, 'Owner').fill('Cy');
  await input(page, /^Lost/, 'Due').fill('2099-02-01');
  await tick(page, /guideline 4$/, 'Met', '');
  await run(root, ['answer', '--stdin'], await save(page));
  await showReview(page, root);
  expect(await status(page)).toBe('');
  expect(await input(page, /guideline 4$/, 'Met').isChecked()).toBe(true);
  expect(await printed(page)).toMatch(/One replica[^]+Cy\s+2099-01-31[^]+orders team\s+2099-02-01/);
});

it('works by keyboard, saves nothing incomplete or undone, and prints the input', async () => {
  const { page } = await start({ viewport: { width: 375, height: 700 } });
  await press(page, 'Save answers');
  expect(await status(page)).toContain('Nothing to save');
  await input(page, MEMORY, 'Fine').press('Space');
  await page.keyboard.type('  ');
  await expectWaiting(page, input(page, MEMORY, 'Reason'), 'Say why');
  await input(page, MEMORY, 'Fine').press('Space');
  await input(page, RACE, 'Risk').press('Space');
  await page.keyboard.type('A race');
  await page.keyboard.press('Tab');
  expect(await page.locator(':focus').inputValue()).toBe('medium');
  await page.keyboard.press('h');
  await input(page, FIX, 'Due').press('1');
  await save(page);
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(375);
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    expect(await seriousViolations(page)).toEqual([]);
  }
  await expectWaiting(page, input(page, FIX, 'Due'), 'whole date');
  await page.keyboard.press('Backspace');
  expect(await status(page)).toBe('1 answer to save.');
  expect(await savedEntries(page)).toMatchObject([{ title: 'A race', severity: 'high' }]);
  expect(await printed(page)).toMatch(/Risk · A race · high \(not yet recorded\)[^]+Answers by Ada[^]+High\s+A race/);
});

it('keeps input across reloads, tabs and changed code, and out of a repository of the same name', async () => {
  const { page, root } = await start();
  const tab = await page.context().newPage();
  await tab.goto(page.url());
  await tick(tab, RACE, 'Fine', 'One writer');
  await tick(page, SWALLOWED, 'Fine', MARKUP);
  await page.reload();
  expect(await status(page)).toBe('2 answers to save.');
  expect(await page.content()).not.toContain(root);
  const entries = await savedEntries(page);
  await showReview(tab, blankDemo());
  expect(await tab.locator('input:checked, #leftovers li').count()).toBe(0);

  const file = path.join(root, 'orders/src/main.ts');
  writeFileSync(file, readFileSync(file, 'utf8').split('\n').toSpliced(46, 0, 'console.log(1);').join('\n'));
  await tick(page, /^shipping.*order-placed/, 'Fine', '');
  rmSync(path.join(root, 'shipping/src/main.ts'));
  await showReview(page, root);
  expect(await page.locator('#leftovers').innerText()).toContain(`${MARKUP} (will be saved)`);
  expect(await page.locator('#leftovers').innerText()).toContain('Fine (cannot be saved)');
  expect(await savedEntries(page)).toEqual(entries);
  await press(page, 'Keep mine');
  expect(await savedEntries(page)).not.toEqual(entries);
  await run(root, ['answer', '--stdin'], await save(page));
  await showReview(page, root);
  expect(await status(page)).toBe('');
  await press(page, 'Discard');
  expect(await page.locator('#leftovers, .warning').locator('visible=true').count()).toBe(0);
});

it('saves although storage is blocked, and warns of it', async () => {
  const { page } = await start();
  await page.addInitScript('Object.defineProperty(window, "localStorage", { get() { throw new DOMException("", "SecurityError"); } })');
  await page.reload();
  await tick(page, MEMORY, 'Fine', 'Harmless');
  expect(await status(page)).toContain('keeps no input');
  expect(await savedEntries(page)).toMatchObject([{ dismissed: 'Harmless' }]);
});

it('shows the recorded choice, and no dead controls, without scripts', async () => {
  const { page, root } = await start({ javaScriptEnabled: false });
  await run(root, ['answer', '--meeting', 'approved', '--by', 'Bo']);
  await showReview(page, root);
  expect(await page.locator('label:has(:checked):visible').allInnerTexts()).toEqual(['Approved']);
  expect(await page.locator('main :is(input, button):enabled:visible').count()).toBe(0);
});

it('answers a group at once, except for a place with its own answer', async () => {
  const [{ page }, root] = [await start(), mailsProject()];
  await showReview(page, root);
  await setFolds(page, true);
  await tick(page, /POST \/b does not wait/, 'Fine', 'Only a greeting');
  await tick(page, /^4 hotspots/, 'Risk', 'Mail is lost');
  await page.reload();
  await input(page, /^4 hotspots/, 'Severity').selectOption('high');
  await action(page, 'Mail is lost').getByLabel('Due').fill('2099-01-31');
  expect(await status(page)).toBe('4 answers to save.');
  await page.getByLabel('Your name').fill('Ann');
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Save answers')]);
  const file = await download.path();
  await run(root, ['answer', '--import', file]);
  await run(root, ['answer', '--import', file]);
  const review = await reviewOf(root);
  expect(placesOf(review).map(({ state }) => state)).toEqual(['risk', 'settled', 'risk', 'risk']);
  expect(review.reviewerRisks).toMatchObject([{ what: 'Mail is lost', severity: 'high', due: '2099-01-31' }]);
  await showReview(page, root);
  expect(await status(page)).toBe('');
});

it('counts an answer once it is complete, and saves the others meanwhile, even without a name', async () => {
  const { page, root } = await start();
  await input(page, MEMORY, 'Fine').check();
  expect(await answered(page)).toBe(0);
  await input(page, RACE, 'Risk').check();
  expect(await answered(page)).toBe(1);
  await run(root, ['answer', '--stdin'], await save(page, ''));
  expect(await page.innerText('#save')).toMatch(/Saved 1 answer[^]+names no chair[^]+cancellations is kept.+Say why/);
  const { reviewerRisks, progress } = await reviewOf(root);
  expect(reviewerRisks).toMatchObject([{ what: expect.stringContaining('checks `orders.status`') as string, severity: 'medium' }]);
  expect(progress.places.settled).toBe(0);
  await showReview(page, root);
  await expectWaiting(page, input(page, MEMORY, 'Reason'), 'Say why');
  await page.keyboard.type('See [nowhere.ts:4]');
  expect(await answered(page)).toBe(2);
  await record(page, root);
});

it("starts a risk from its place's severity", async () => {
  const { page } = await start();
  const root = serviceWith(`import express from 'express'; import Stripe from 'stripe';
const stripe = new Stripe(process.env.KEY);
express().post('/refund', async (req, res) => res.json(await stripe.refunds.create({ charge: req.body.id, amount: 5 }))).listen(80);`);
  await showReview(page, root);
  const place = page.locator('.place[data-under=runs-twice]');
  await place.getByLabel('Risk', { exact: true }).check();
  expect(await place.getByLabel('Severity').inputValue()).toBe('high');
  await record(page, root);
  expect((await reviewOf(root)).reviewerRisks).toMatchObject([{ severity: 'high' }]);
});

it('lists a risk among the actions at once, and lets a later page correct it or take it back', async () => {
  const { page, root } = await start();
  await tick(page, RACE, 'Risk', 'A race');
  await action(page, 'A race').getByLabel('Owner').pressSequentially('Bo Li');
  await action(page, 'A race').getByLabel('Due').fill('2099-01-31');
  expect(await input(page, RACE, 'Owner').inputValue()).toBe('Bo Li');
  await page.locator('#g9').getByText('Add a risk').click();
  await expectWaiting(page, input(page, /^Added risk/, 'What can'), 'Say what can go wrong');
  await page.keyboard.type('Nobody is on call');
  await page.reload();
  await input(page, /^Added risk/, 'Severity').selectOption('critical');
  await input(page, /^Added risk/, 'Where').fill('orders/src/main.ts:10');
  expect(await page.locator('#actions tbody tr').first().innerText()).toMatch(/Critical\s+Nobody is on call/);
  await record(page, root);
  expect((await reviewOf(root)).reviewerRisks).toMatchObject([
    { what: 'Nobody is on call', severity: 'critical', guideline: 9 },
    { what: 'A race', owner: 'Bo Li', due: '2099-01-31' },
  ]);

  await input(page, /^Nobody is on call/, 'Withdraw').check();
  expect(await action(page, 'Nobody is on call').count()).toBe(0);
  await page.getByRole('group', { name: RACE }).getByText('Edit').click();
  await page.locator(':focus').fill('A double refund');
  await action(page, 'A double refund').getByLabel('Owner').fill('Cy');
  await record(page, root);
  expect((await reviewOf(root)).reviewerRisks).toMatchObject([{ what: 'A double refund', owner: 'Cy', due: '2099-01-31' }]);

  await input(page, RACE, 'Risk').uncheck();
  expect(await answered(page)).toBe(0);
  await record(page, root);
  expect(await action(page, 'A double refund').count()).toBe(0);
});

it('dismisses a problem or one of its places, corrects the reason, and reopens it', async () => {
  const { page, root } = await start();
  const sites = await page.locator('.site').count();
  await setFolds(page, true);
  await input(page, FIX, 'Dismiss').check();
  await expectWaiting(page, input(page, FIX, 'Reason'), 'Say why this is no problem');
  expect(await action(page, 'A payment has no').count()).toBe(1);
  await page.keyboard.type('Test mode only, for now');
  expect(await action(page, 'A payment has no').count()).toBe(0);
  await page.locator('.site').getByLabel('Dismiss').first().check();
  await page.keyboard.type('The mesh limits it');
  expect(await printed(page)).toMatch(/Test mode only[^]+The mesh limits it/);
  await record(page, root);
  expect(await page.locator('.site').count()).toBe(sites - 2);

  await page.locator('#dismissals li', { hasText: 'Test mode' }).getByRole('button', { name: 'Edit' }).click();
  await page.locator(':focus').fill('Test mode only');
  await page.locator('#dismissals li', { hasText: 'The mesh limits it' }).getByLabel('Reopen').check();
  await page.reload();
  await record(page, root);
  expect((await reviewOf(root)).triage).toMatchObject([{ dismissed: 'Test mode only' }]);
  expect(await page.locator('.site').count()).toBe(sites - 1);
});

it('shows and saves the input that 0.9.0 left in the browser', async () => {
  const { page, root } = await start();
  const identity = createHash('sha256').update(JSON.stringify([root, 'demo', (await reviewOf(root)).repository.package, null]));
  const stored = readFileSync(path.join(DEMO, '../compatibility/unsaved-0.9.0.json'), 'utf8');
  await page.evaluate(`localStorage.setItem('fallacies answers 1 ${identity.digest('hex').slice(0, 16)}', ${JSON.stringify(stored)})`);
  await page.reload();
  expect(await page.getByLabel('Your name').inputValue()).toBe('Zoë');
  expect(await input(page, MEMORY, 'Reason').inputValue()).toBe('One replica');
  expect(await page.getByRole('checkbox', { checked: true }).count()).toBe(5);
  await expectWaiting(page, input(page, SWALLOWED, 'Reason'), 'Say why');
  await page.keyboard.type('A sweep books it');
  await record(page, root);
  expect(await reviewOf(root)).toMatchObject({
    progress: { places: { settled: 2, risk: 1 }, rated: 1 },
    reviewerRisks: [{ what: 'A race', severity: 'medium' }],
    triage: [{ owner: 'Bo' }],
    conclusion: { meeting: { verdict: 'changes required' } },
  });
});

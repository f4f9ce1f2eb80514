import type { Browser } from 'playwright-core';
import { beforeAll, beforeEach, expect, it } from 'vitest';
import { answersText } from '../support/answer-project.ts';
import { isBrowserMissing, launchChromium, skipWithoutBrowser } from '../support/browser.ts';
import { edit as editFile } from '../support/jobs-project.ts';
import { pageMeeting } from '../support/page-meeting.ts';
import { PLAIN_CALLS } from '../support/two-services.ts';

let browser: Browser;

beforeAll(async () => {
  if (isBrowserMissing) return undefined;
  browser = await launchChromium();
  return () => browser.close();
});
beforeEach(skipWithoutBrowser);

/** A field is found by the start of its key. */
async function meeting(chair = 'Ann') {
  const held = await pageMeeting(browser, chair, { moreCode: PLAIN_CALLS });
  const { page, run, save, open, status, review } = held;
  const field = (key: string) => page.locator(`[data-field^="${key}"]`).first();
  const send = async () => {
    const { code, stdout, stderr } = await run(await save());
    expect(code, stdout + stderr).toBe(0);
  };
  return {
    ...held,
    field,
    send,
    input: (key: string, name: string) => page.locator(`[data-inputs^="${key}"] [name=${name}]`).first(),
    choose: async (key: string, choice: string, words = '') => {
      await field(key).getByRole('checkbox', { name: choice }).click();
      if (words !== '') await page.keyboard.insertText(words);
    },
    edit: async (key: string, words: string) => {
      await field(key).getByRole('button', { name: 'Edit' }).click();
      await page.locator(':focus').fill(words);
    },
    addRisk: async (title: string) => {
      await page.locator('[data-adds="3"]').click();
      await page.keyboard.insertText(title);
    },
    /** Saves, imports and writes the next page, on which no input is left over. */
    record: async () => {
      await send();
      await open();
      expect([await status(), await page.locator('#leftovers li').count()]).toEqual(['', 0]);
      return review();
    },
  };
}

it('dismisses a problem for one service without a name, then corrects and reopens that', async () => {
  const { page, choose, edit, input, record, review } = await meeting('');
  await input('assignment plaintext', 'owner').fill('ops');
  await choose('dismiss dismiss:plaintext', 'Dismiss', 'The mesh encrpyts');
  expect((await record()).triage).toMatchObject([{ by: 'checkout team', target: { count: 2 } }]);
  expect((await review('billing')).pageProblems.map(({ id }) => id)).toContain('plaintext');
  await edit('dismissal', 'The mesh encrypts');
  await record();
  expect(await page.locator('#dismissals').innerText()).toContain('The mesh encrypts');
  await choose('dismissal', 'Reopen');
  await record();
  expect([await page.locator('#dismissals').count(), await input('assignment plaintext', 'owner').inputValue()]).toEqual([0, 'ops']);
});

it('dismisses one place, with and without a fingerprint, after taking back the whole problem', async () => {
  const { page, choose, send, record } = await meeting();
  await choose('dismiss dismiss:plaintext', 'Dismiss', 'All public');
  await send();
  await choose('dismiss dismiss:plaintext', 'Dismiss');
  await choose('dismiss dismiss:plaintext@', 'Dismiss', 'Public');
  await choose('dismiss dismiss:no-timeout@', 'Dismiss', 'A proxy');
  const { pageProblems, triage } = await record();
  expect(Object.fromEntries(pageProblems.map(({ id, places }) => [id, places.length]))).toMatchObject({ plaintext: 1, 'no-timeout': 2 });
  expect(triage.map(({ target }) => target.kind).sort()).toEqual(['finding', 'risk']);
  await choose('dismiss dismiss:plaintext', 'Dismiss', 'A tunnel');
  await record();
  expect(await page.locator('#dismissals').innerText()).toContain('Public; A tunnel');
});

it('adds a risk, mends its location, then corrects and withdraws it', async () => {
  const { page, addRisk, choose, edit, input, send, record } = await meeting();
  await addRisk('No dirll');
  await input('added', 'location').fill('nowhere.js:1');
  await input('added', 'owner').fill('ops');
  await input('added', 'due').fill('2099-01-31');
  await send();
  await input('added', 'location').fill('orders/src/main.js:4');
  expect((await record()).reviewerRisks).toMatchObject([{ guideline: 3, owner: 'ops', due: '2099-01-31', at: { line: 4 } }]);
  expect(await page.locator('#g3').innerText()).toContain('No dirll');
  await edit('risk', 'No drill');
  await input('assignment added', 'owner').fill('Bo');
  expect((await record()).reviewerRisks).toMatchObject([{ what: 'No drill', owner: 'Bo', number: 1, at: { line: 4 } }]);
  await choose('risk', 'Withdraw');
  expect((await record()).reviewerRisks ?? []).toEqual([]);
});

it('joins an unsaved correction of an added risk with the owner that the next page gives it', async () => {
  const { addRisk, input, open, send, record } = await meeting();
  await addRisk('No dirll');
  await send();
  await input('added', 'title').fill('No drill');
  await open();
  await input('assignment added', 'owner').fill('Bo');
  expect((await record()).reviewerRisks).toMatchObject([{ what: 'No drill', owner: 'Bo' }]);
});

it("lets another chair correct a place's risk and its Fine, and reopen the place", async () => {
  const { page, field, choose, edit, input, record } = await meeting();
  const place = await field('place').getAttribute('data-field');
  await choose(place, 'Risk');
  await input(place, 'owner').fill('ops');
  await input(place, 'due').fill('2099-01-31');
  expect((await record()).reviewerRisks).toMatchObject([{ owner: 'ops', due: '2099-01-31' }]);
  await page.getByLabel('Your name').fill('Bo');
  await edit(place, 'Half done');
  expect((await record()).reviewerRisks).toMatchObject([{ what: 'Half done', owner: 'ops', number: 1 }]);
  await choose(place, 'Fine', 'A swep');
  expect(await page.locator('#actions').innerText()).not.toContain('Half done');
  expect((await record()).closedRisks).toMatchObject([{ owner: 'ops', due: '2099-01-31', outcome: { by: 'Bo', why: 'A swep' } }]);
  await edit(place, 'A sweep');
  expect((await record()).hotspotAnswers).toMatchObject([{ why: 'A sweep', by: 'Bo' }]);
  await choose(place, 'Fine');
  expect((await record()).progress.places).toMatchObject({ settled: 0, risk: 0 });
});

it('lets a second chair fix, accept, dismiss and lower the risks of one service', async () => {
  const { page, addRisk, choose, field, input, record, review, send, status } = await meeting();
  for (const title of ['One', 'Two', 'Three', 'Four']) await addRisk(title);
  const [fixed, accepted, dismissed, lowered] = (await record()).reviewerRisks.map(({ id }) => `risk ${id}`);
  expect((await review('billing')).reviewerRisks).toBeUndefined();
  await page.getByLabel('Your name').fill('Bo');
  await choose(fixed, 'Fixed');
  await choose(accepted, 'Accepted', 'Rare');
  await input(accepted, 'expires').fill('2001-01-31');
  await choose(dismissed, 'Dismissed');
  expect(await status()).toContain('2 answers wait');
  await input(accepted, 'expires').fill('2099-01-31');
  await input(dismissed, 'why').fill('Untrue');
  await field(lowered).getByRole('button', { name: 'Edit' }).click();
  await input(lowered, 'severity').selectOption('low');
  await choose(lowered, 'Fixed');
  expect(await page.locator('#actions [data-kind=risk]:visible').count()).toBe(0);
  await send();
  await choose(lowered, 'Fixed');
  const { reviewerRisks, closedRisks } = await record();
  expect(reviewerRisks).toMatchObject([{ what: 'Four', severity: 'low', by: 'Bo', services: ['orders'] }]);
  expect(Object.fromEntries(closedRisks.map(({ what, outcome }) => [what, outcome]))).toMatchObject({
    One: { status: 'fixed', by: 'Bo' },
    Two: { status: 'accepted', by: 'Bo', why: 'Rare', expires: '2099-01-31' },
    Three: { status: 'rejected', by: 'Bo', why: 'Untrue' },
  });
});

it('reopens a fixed risk with a new owner, and takes back the reopening of an accepted one', async () => {
  const { page, run, open, choose, input, send, record, review } = await meeting();
  const raise = (id: string, ...outcome: string[]) =>
    run(['answer', id, '--risk', id, '--severity', 'high', '--reason', 'Seen', '--item', '4.6', ...outcome]);
  await raise('sold-twice', '--fixed');
  await raise('late-mail', '--accept', 'Rare', '--expires', '2099-01-31');
  await run(['answer', '--service', 'orders', '--meeting', 'approved']);
  await open();
  const [fixed, accepted] = ['closure closure:sold-twice', 'closure closure:late-mail'];
  await choose(fixed, 'Reopen');
  await choose(accepted, 'Reopen');
  await input(fixed, 'owner').fill('seats');
  expect(await page.locator('#actions [data-kind=risk][data-severity=high]:visible').count()).toBe(2);
  expect(await page.locator('#tally-4').innerText()).toContain('2 risks');
  await send();
  expect((await review()).closedRisks).toBeUndefined();
  await choose(accepted, 'Reopen');
  expect(await record()).toMatchObject({
    reviewerRisks: [{ id: 'sold-twice', owner: 'seats' }],
    closedRisks: [{ outcome: { status: 'accepted', why: 'Rare', expires: '2099-01-31' } }],
  });
  expect(await page.locator('#since-meeting').innerText()).toMatch(/reopened\s+sold-twice\s+A high risk/);
});

it('shows the earlier reason of a reopened place, and prints an earlier outcome without its boxes', async () => {
  const { page, root, run, open } = await meeting();
  await run(['answer', '--service', 'orders', '--meeting', 'approved']);
  editFile(root, 'design-review.yml', /(?<= )on: [\d-]{10}/.exec(answersText(root))[0], 'on: 2020-01-01');
  await run(['answer', 'orders/src/main.js:6', '--dismiss', 'A nightly sweep', '--by', 'Ann']);
  editFile(root, 'services/orders/src/main.js', '\n});', '\n  console.log(1);\n});');
  await open();
  const place = await page.locator('.place', { hasText: 'Reopened:' }).innerText();
  expect(place).toMatch(/this function changed since the answer[^]*found fine by Ann on [\d-]+: A nightly sweep/);
  await page.emulateMedia({ media: 'print' });
  const decision = await page.locator('#decision > header').innerText();
  expect(decision).toMatch(/approved[^]*2020-01-01/i);
  expect(decision).not.toMatch(/Choose again|Changes required/);
});

it('keeps the line breaks of a reason', async () => {
  const { page, choose, record } = await meeting();
  await choose('place', 'Fine', 'One writer.\n\n- the  cron\n- the API');
  expect((await record()).hotspotAnswers).toMatchObject([{ why: 'One writer.\n\n- the cron\n- the API' }]);
  expect(await page.locator('.place .record').first().innerText()).toMatch(/One writer\.\n• the cron\n• the API/);
});

it('prints a hand-out until an outcome is chosen, and then the minutes', async () => {
  const { page, box } = await meeting();
  const printed = async () => {
    await page.emulateMedia({ media: 'print' });
    const parts = ['#start', '#services', '.question .place', '.question:not(:has(.place))'];
    const shown = await Promise.all(parts.map((part) => page.locator(part).first().isVisible()));
    await page.emulateMedia({ media: 'screen' });
    return shown;
  };
  expect(await printed()).toEqual([true, true, true, true]);
  await box('Approved').check();
  expect(await printed()).toEqual([false, false, false, false]);
});

it('counts the hotspots that are left to judge', async () => {
  const { page, choose } = await meeting();
  expect(await page.innerText('#open-hotspots')).toBe('2 hotspots to judge');
  await choose('place', 'Fine', 'One writer');
  expect(await page.innerText('#open-hotspots')).toBe('1 hotspot to judge');
});

it('lists a risk once after its line has changed, and shows no id that the page made up', async () => {
  const { root, page, box, choose, addRisk, input, record, open } = await meeting();
  await choose('place', 'Risk', 'Seats are oversold');
  await addRisk('No drill');
  await input('added', 'location').fill('orders/src/main.js:6');
  await box('Approved').check();
  await record();
  editFile(root, 'services/orders/src/main.js', '[req.body.name]', '[req.body.name.trim()]');
  await open();
  expect(await page.locator('#since-meeting').count()).toBe(0);
  expect(await page.locator('#opening .notice').innerText()).toMatch(/^(?!.*Recheck).*\d to recheck/);
  expect(await page.locator('main').innerText()).not.toMatch(/added-g|Hotspot [\da-f]{8}/);
});

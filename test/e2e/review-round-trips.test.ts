import type { Browser } from 'playwright-core';
import { beforeAll, beforeEach, expect, it } from 'vitest';
import { isBrowserMissing, launchChromium, skipWithoutBrowser } from '../support/browser.ts';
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
  const held = await pageMeeting(browser, chair, PLAIN_CALLS);
  const { page, run, save, open, status, review } = held;
  const field = (key: string) => page.locator(`[data-field^="${key}"]`).first();
  const send = async () => {
    const { code, stdout, stderr } = run(await save());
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
  expect(review('billing').pageProblems.map(({ id }) => id)).toContain('plaintext');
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
  await page.getByLabel('Chair').fill('Bo');
  await edit(place, 'Half done');
  expect((await record()).reviewerRisks).toMatchObject([{ what: 'Half done', owner: 'ops', number: 1 }]);
  await choose(place, 'Fine', 'A swep');
  expect((await record()).reviewerRisks ?? []).toEqual([]);
  await edit(place, 'A sweep');
  expect((await record()).hotspotAnswers).toMatchObject([{ why: 'A sweep', by: 'Bo' }]);
  await choose(place, 'Fine');
  expect((await record()).progress.places).toMatchObject({ settled: 0, risk: 0 });
});

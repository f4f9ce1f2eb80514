import { hash } from 'node:crypto';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { answersText } from '../support/answer-project.ts';
import { isBrowserMissing, launchChromium, seriousViolations, skipWithoutBrowser } from '../support/browser.ts';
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

const WORK = 'assignment no-timeout';
const field = (page: Page, key: string) => page.locator(`[data-field^="${key}"]`).first();
const input = (page: Page, key: string, name: string) => page.locator(`[data-inputs^="${key}"] [name=${name}]`).first();
const press = (page: Page, key: string, name: string) => field(page, key).getByRole('button', { name }).click();

async function choose(page: Page, key: string, name: string, words = '') {
  await field(page, key).getByRole('checkbox', { name, exact: true }).click();
  if (words !== '') await page.locator(`[data-inputs^="${key}"] textarea`).first().fill(words);
}

/** Two people who give no name open the same page, each in a browser of their own. */
async function twoPeople() {
  const ann = await pageMeeting(browser, '');
  return { ann, bo: await ann.join('') };
}

it('takes two unsigned files for two people, and tells the one who lost', async () => {
  const { ann, bo } = await twoPeople();
  await choose(ann.page, 'place', 'Risk', 'Seats are oversold');
  await input(ann.page, 'place', 'severity').selectOption('critical');
  await choose(bo.page, 'place', 'Fine', 'One writer');
  await choose(bo.page, 'rating G1', 'Met');
  expect([(await ann.run(await ann.save())).code, (await bo.run(await bo.save())).code]).toEqual([0, 1]);

  await ann.open();
  await bo.open();
  const counts = (page: Page) => page.locator('#open-work, #open-critical, #open-hotspots, #meter').allInnerTexts();
  expect(await counts(bo.page)).toEqual(await counts(ann.page));
  expect(await bo.page.innerText('#open-critical')).toContain('1 critical');
  expect([await ann.page.isVisible('#conflicts'), await bo.status()]).toEqual([false, '']);
  await bo.page.reload();
  expect(await bo.page.innerText('#opening #conflicts')).toMatch(/1 answer of yours is in conflict[^]+One writer[^]+Seats are oversold/);
  expect(await seriousViolations(bo.page)).toEqual([]);

  await bo.page.locator('#conflicts').getByRole('button', { name: 'Keep mine' }).click();
  expect([await bo.page.isVisible('#conflicts'), await bo.status()]).toEqual([false, '1 answer to save.']);
  expect((await bo.run(await bo.save())).code).toBe(0);
  expect(await ann.review()).toMatchObject({ hotspotAnswers: [{ why: 'One writer' }], closedRisks: [{ what: 'Seats are oversold' }] });
});

async function contest(first: 'assignment' | 'dismissal') {
  const ann = await pageMeeting(browser, 'Ann');
  const bo = await ann.join('Bo');
  await input(ann.page, WORK, 'owner').fill('shipping');
  await choose(bo.page, 'dismiss dismiss:no-timeout', 'Dismiss', 'The proxy ends requests');
  const [winner, loser] = first === 'assignment' ? [ann, bo] : [bo, ann];
  expect([(await winner.run(await winner.save())).code, (await loser.run(await loser.save())).code]).toEqual([0, 1]);
  await loser.open();
  expect(await input(loser.page, WORK, 'owner').isVisible()).toBe(first === 'assignment');
  return loser;
}

async function expectSettled(person: Awaited<ReturnType<typeof contest>>) {
  await person.open();
  expect([await person.page.isVisible('#conflicts'), await person.page.isVisible('#leftovers'), await person.status()]).toEqual([
    false,
    false,
    '',
  ]);
}

it('tells the one who dismissed who the owner is, and who said so', async () => {
  const bo = await contest('assignment');
  expect(await bo.page.innerText('#conflicts')).toMatch(
    /Yours: Dismiss · The proxy ends requests\s+Recorded by Ann on [\d-]+: Owner shipping/,
  );
  await bo.page.getByRole('button', { name: 'Keep mine' }).click();
  expect((await bo.run(await bo.save())).code).toBe(0);
  await expectSettled(bo);
});

it('tells the one who assigned who dismissed the problem and why, and keeps the owner in one more import', async () => {
  const ann = await contest('dismissal');
  expect(await ann.page.innerText('#conflicts')).toMatch(
    /Yours: Owner shipping\s+Recorded by Bo on [\d-]+: Dismissed · The proxy ends requests/,
  );
  expect(await seriousViolations(ann.page)).toEqual([]);
  await ann.page.getByRole('button', { name: 'Reopen and keep mine' }).click();
  await ann.page.reload();
  expect([await input(ann.page, WORK, 'owner').inputValue(), await ann.status()]).toEqual(['shipping', '2 answers to save.']);
  expect((await ann.run(await ann.save())).code).toBe(0);
  expect(await ann.review()).toMatchObject({ triage: [{ owner: 'shipping', by: 'Ann' }], pageProblems: [{ id: 'no-timeout' }] });
  await expectSettled(ann);
});

it('discards an owner, and gives a reopened problem a box for another', async () => {
  const ann = await contest('dismissal');
  await ann.page.getByRole('button', { name: 'Discard mine' }).click();
  await expectSettled(ann);
  await choose(ann.page, 'dismissal', 'Reopen');
  await input(ann.page, WORK, 'owner').fill('platform');
  expect((await ann.run(await ann.save())).code).toBe(0);
  expect(await ann.review()).toMatchObject({ triage: [{ owner: 'platform' }], pageProblems: [{ id: 'no-timeout' }] });
  await expectSettled(ann);
});

it('tells the one who assigned a risk who closed it, and reopens it for them', async () => {
  const ann = await pageMeeting(browser, 'Ann');
  await ann.run(['answer', '--risk', 'No backup', '--severity', 'high', '--reason', 'Never restored', '--by', 'Cy']);
  await ann.open();
  await input(ann.page, 'assignment no-backup', 'owner').fill('ops');
  await ann.run(['answer', 'no-backup', '--dismiss', 'The host has one', '--by', 'Bo']);
  expect((await ann.run(await ann.save())).code).toBe(1);
  await ann.open();
  expect(await ann.page.innerText('#conflicts')).toMatch(/Recorded by Bo on [\d-]+: Dismissed · The host has one/);
  await ann.page.getByRole('button', { name: 'Reopen and keep mine' }).click();
  expect((await ann.run(await ann.save())).code).toBe(0);
  expect((await ann.review()).reviewerRisks).toMatchObject([{ owner: 'ops', by: 'Cy' }]);
  await expectSettled(ann);
});

/** Bo has accepted the risk that Ann has dismissed, and has the conflict on the page. */
async function contestedRisk() {
  const ann = await pageMeeting(browser, 'Ann');
  await ann.run(['answer', '--risk', 'No backup', '--severity', 'high', '--reason', 'Never restored', '--by', 'Cy']);
  await ann.open();
  const bo = await ann.join('Bo');
  await choose(ann.page, 'risk', 'Dismissed', 'The host has one');
  await choose(bo.page, 'risk', 'Fixed', 'We made one');
  for (const person of [ann, bo]) await person.run(await person.save());
  await bo.open();
  return bo;
}

it('replaces with "Keep mine" only the answer that the page showed', async () => {
  const bo = await contestedRisk();
  await bo.page.getByRole('button', { name: 'Keep mine' }).click();
  await bo.run(['answer', 'no-backup', '--accept', 'Rare', '--expires', '2099-01-31', '--by', 'Di']);
  expect((await bo.run(await bo.save())).code).toBe(1);
  await bo.open();
  expect(await bo.page.innerText('#conflicts')).toMatch(/Yours: Fixed · We made one\s+Recorded by Di on [\d-]+: Accepted · Rare/);
});

it('does not undo a second Reopen with the dismissal that was kept after the first', async () => {
  const bo = await pageMeeting(browser, 'Bo');
  const byAnn = (...flags: string[]) => bo.run(['answer', '--service', 'orders', 'no-timeout', ...flags]);
  await byAnn('--dismiss', 'A proxy');
  await bo.open();
  await press(bo.page, 'dismissal', 'Edit');
  await input(bo.page, 'dismissal', 'why').fill('The mesh');
  const ann = await bo.join('Ann');
  await choose(ann.page, 'dismissal', 'Reopen');
  for (const person of [ann, bo]) await person.run(await person.save());
  await bo.open();
  await bo.page.getByRole('button', { name: 'Keep mine' }).click();
  const kept = await bo.save();
  expect((await bo.run(kept)).code).toBe(0);
  await byAnn('--remove');
  await bo.page.getByRole('button', { name: 'Close' }).click();
  for (const file of [kept, await bo.save()]) expect([(await bo.run(file)).code, (await bo.review()).triage]).toEqual([1, undefined]);
  await bo.open();
  expect(await bo.page.innerText('#conflicts')).toContain('The mesh');
});

it('hands back the second of two reasons that one person gives for the same place', async () => {
  const bo = await pageMeeting(browser, 'Bo', { moreCode: PLAIN_CALLS });
  const finding = 'dismiss dismiss:no-timeout@';
  await choose(bo.page, finding, 'Dismiss', 'A proxy');
  await bo.run(await bo.save());
  await bo.open();
  await press(bo.page, 'dismissal', 'Edit');
  await input(bo.page, 'dismissal', 'why').fill('The mesh');
  const ann = await bo.join('Ann');
  await choose(ann.page, 'dismissal', 'Reopen');
  for (const person of [ann, bo]) await person.run(await person.save());
  await bo.open();
  await choose(bo.page, finding, 'Dismiss', 'A gateway');
  await bo.page.getByRole('button', { name: 'Keep mine' }).click();
  const { code, stdout } = await bo.run(await bo.save());
  expect([code, stdout]).toEqual([1, expect.stringMatching(/yours: dismissed "The mesh", by Bo\s+The file also gives another reason/)]);
  await bo.open();
  expect(await bo.page.innerText('#conflicts')).toMatch(/Yours: The mesh\s+Recorded by Bo on [\d-]+: Dismissed · A gateway/);
  await bo.page.getByRole('button', { name: 'Keep mine' }).click();
  expect([(await bo.run(await bo.save())).code, (await bo.review()).triage]).toMatchObject([0, [{ dismissed: 'The mesh' }]]);
  await expectSettled(bo);
});

it('keeps a conflict while another answer to the same risk is recorded', async () => {
  const bo = await contestedRisk();
  await bo.run(['answer', 'no-backup', '--reopen']);
  await bo.open();
  await input(bo.page, 'assignment no-backup', 'owner').fill('ops');
  expect((await bo.run(await bo.save())).code).toBe(0);
  await bo.open();
  expect([await bo.page.innerText('#conflicts'), await bo.status()]).toEqual([expect.stringContaining('We made one'), '']);
});

it.each([
  [['--fixed'], 'Reopen and keep mine'],
  [['--risk', 'No manual'], 'Keep mine'],
])('keeps the correction of an added risk that someone else has since changed with %j', async (flags, label) => {
  const ann = await pageMeeting(browser, 'Ann');
  await ann.page.locator('[data-adds="3"]').click();
  await input(ann.page, 'added', 'title').fill('No runbok');
  await ann.run(await ann.save());
  await ann.page.getByRole('button', { name: 'Close' }).click();
  await ann.run(['answer', 'R1', ...flags, '--by', 'Bo']);
  await input(ann.page, 'added', 'title').fill('No runbook');
  expect((await ann.run(await ann.save())).code).toBe(1);
  await ann.open();
  expect(await ann.page.innerText('#conflicts')).toContain('Recorded by Bo');
  await ann.page.getByRole('button', { name: label, exact: true }).click();
  expect((await ann.run(await ann.save())).code).toBe(0);
  expect((await ann.review()).reviewerRisks).toMatchObject([{ what: 'No runbook', number: 1 }]);
  await expectSettled(ann);
});

it('says which owner "Keep mine" replaces', async () => {
  const { ann, bo } = await twoPeople();
  await input(ann.page, WORK, 'owner').fill('shipping');
  await input(ann.page, WORK, 'due').fill('2099-01-31');
  await input(bo.page, WORK, 'owner').fill('web');
  for (const person of [ann, bo]) await person.run(await person.save());
  await bo.open();
  expect(await bo.page.innerText('#conflicts')).toContain('Keeping yours replaces the owner "shipping".');
});

it("takes the files of two browsers for two people's, although both give one name", async () => {
  const laptop = await pageMeeting(browser, 'Ann');
  const desktop = await laptop.join('Ann');
  await choose(laptop.page, 'place', 'Risk', 'Seats are oversold');
  await choose(desktop.page, 'place', 'Fine', 'One writer');
  expect([(await laptop.run(await laptop.save())).code, (await desktop.run(await desktop.save())).code]).toEqual([0, 1]);
  expect(answersText(laptop.root)).toContain('Seats are oversold');
  await desktop.open();
  expect(await desktop.page.innerText('#conflicts')).toContain('One writer');
  await expectSettled(laptop);
});

it('keeps an answer that one import recorded, and a later one refused', async () => {
  const { ann, bo } = await twoPeople();
  await choose(ann.page, 'dismiss dismiss:no-timeout', 'Dismiss', 'A proxy');
  await choose(bo.page, 'dismiss dismiss:no-timeout', 'Dismiss', 'A sidecar');
  for (const person of [ann, bo]) await person.run(await person.save());
  await bo.open();
  await bo.page.locator('#conflicts').getByRole('button', { name: 'Keep mine' }).click();
  await ann.page.getByRole('button', { name: 'Close' }).click();
  await choose(ann.page, 'rating G1', 'Met');
  expect([(await bo.run(await bo.save())).code, (await ann.run(await ann.save())).code]).toEqual([0, 1]);
  await ann.open();
  expect(await ann.page.innerText('#conflicts')).toMatch(/A proxy[^]+A sidecar/);
});

describe('a repository whose remote is on no known forge', () => {
  const setOrigin = (root, url) => writeFileSync(path.join(root, '.git/config'), `[remote "origin"]\n\turl = ${url}\n`);
  const cloneOf = (person) => {
    const root = path.join(scratch(), 'elsewhere');
    cpSync(person.root, root, { recursive: true });
    const open = async () => {
      await fallacies(root, 'review', '--service', 'orders', '-o', path.join(person.home, 'page.html'));
      await person.page.reload();
    };
    return { root, open };
  };

  it('shows the unsaved answers in the page of another clone', async () => {
    const ann = await pageMeeting(browser);
    const other = cloneOf(ann);
    setOrigin(ann.root, 'git@bitbucket.org:acme/shop.git');
    setOrigin(other.root, 'https://ann@bitbucket.org/acme/shop.git');
    await ann.open();
    await choose(ann.page, 'rating G1', 'Met');
    await other.open();
    expect(await ann.status()).toBe('1 answer to save.');
  });

  it('keeps what a browser holds under the key of 0.20.0, also beside newer input', async () => {
    const ann = await pageMeeting(browser);
    setOrigin(ann.root, 'git@bitbucket.org:acme/shop.git');
    const formerKey = `fallacies answers 1 ${hash('sha256', JSON.stringify([ann.root, 'acme/shop', undefined, 'orders'])).slice(0, 16)}`;
    const input = () => ann.page.evaluate(() => Object.values(localStorage).find((text) => text.includes('rating')));
    const storeAsFormer = (text) => ann.page.evaluate(([key, value]) => localStorage.setItem(key, value), [formerKey, text]);
    await ann.open();
    await choose(ann.page, 'rating G1', 'Met');
    const first = await input();
    await ann.page.evaluate('localStorage.clear()');
    await storeAsFormer(first);
    await ann.open();
    expect(await ann.status()).toBe('1 answer to save.');

    // An old page that is still open stores a new answer, and another one for the same field.
    await storeAsFormer(first.replaceAll('G1', 'G2'));
    await ann.open();
    expect(await ann.status()).toBe('2 answers to save.');
    await storeAsFormer(first.replace('"met"', '"partly"'));
    await ann.open();
    expect(await ann.page.evaluate((key) => localStorage.getItem(key), formerKey)).toContain('"partly"');
  });
});

it('keeps an unsaved Reopen on a page that was written without the answers', async () => {
  const { page, home, run, open, status } = await pageMeeting(browser);
  await run(['answer', '--service', 'orders', 'no-timeout', '--dismiss', 'A proxy']);
  await open();
  await choose(page, 'dismissal', 'Reopen');
  await run(['review', '--service', 'orders', '--no-answers', '-o', path.join(home, 'page.html')]);
  await page.reload();
  await open();
  expect(await status()).toBe('1 answer to save.');
});

/** A person whose record and browser hold what 0.19.0 left there. */
async function upgraded(name: string, chair: string) {
  const stored = JSON.parse(readFileSync(path.join(import.meta.dirname, 'stored', name), 'utf8')) as Record<string, string>;
  const person = await pageMeeting(browser, chair, { moreCode: PLAIN_CALLS });
  writeFileSync(path.join(person.root, 'design-review.yml'), stored.record);
  await person.page.evaluate(`localStorage.setItem(localStorage.key(0), ${JSON.stringify(stored.storage)})`);
  return person;
}

function addLinesAbove(root: string, count: number) {
  const file = path.join(root, 'services/orders/src/main.js');
  writeFileSync(file, '\n'.repeat(count) + readFileSync(file, 'utf8'));
}

// 0.19.0 refused Ann's acceptance, and then recorded three more files of hers. Only the receipt of the last one is left.
// They dismiss two lines, and add a risk whose location she then corrects. One more dismissal is not saved.
it('forgets the answers that 0.19.0 recorded again, and keeps the one that it refused before', async () => {
  const ann = await upgraded('saved-again-0.19.0.json', 'Ann');
  addLinesAbove(ann.root, 1);
  expect((await ann.run(['answer', 'R2', '--severity', 'high', '--by', 'Bo'])).code).toBe(0);
  const refusal = [expect.stringContaining('Yours: Accepted · It is rare')];
  await ann.open();
  expect([await ann.page.locator('#conflicts li').allInnerTexts(), await ann.status()]).toEqual([refusal, '1 answer to save.']);
  expect((await ann.run(await ann.save())).code).toBe(0);
  await ann.open();
  expect([await ann.page.locator('#conflicts li').allInnerTexts(), await ann.status()]).toEqual([refusal, '']);
});

it('takes no file of this release for one that had a conflict from 0.19.0', async () => {
  const ann = await upgraded('saved-again-0.19.0.json', 'Ann');
  // A mark without a result is a refusal of 0.19.0.
  writeFileSync(path.join(ann.root, 'design-review.yml'), answersText(ann.root).replace(/answered: .*/, 'answered: 00000000'));
  await ann.open();
  expect((await ann.run(await ann.save())).code).toBe(0);
  writeFileSync(
    path.join(ann.root, 'design-review.yml'),
    answersText(ann.root).replace('answered: 00000000', 'answered: 00000000=00000000'),
  );
  await ann.open();
  expect(await ann.page.innerText('#conflicts')).toContain('Yours: Risk · No runbook');
});

// 0.19.0 has imported Ann's file and then Bo's, and this is what Bo's browser holds.
it('tells apart the recorded, refused and unsaved answers that 0.19.0 left in the browser', async () => {
  const bo = await upgraded('browser-0.19.0.json', 'Bo');
  await bo.open();
  expect([await bo.page.locator('#conflicts li').allInnerTexts(), await bo.status()]).toEqual([
    [
      expect.stringMatching(/Yours: Accepted · It is rare[^]+Recorded by Ann on [\d-]+: Dismissed · The host has one/),
      expect.stringMatching(/Yours: Dismiss · A tunnel[^]+Recorded by Ann on [\d-]+: Dismissed · It is public/),
    ],
    '1 answer to save.',
  ]);
  for (const index of [1, 0]) await bo.page.getByRole('button', { name: 'Keep mine' }).nth(index).click();
  expect((await bo.run(await bo.save())).code).toBe(0);
  await expectSettled(bo);
  const { closedRisks, triage, guidelines } = await bo.review();
  expect([closedRisks[0].outcome.why, triage.find(({ id }) => id === 'plaintext').dismissed, guidelines[1].rating.rating]).toEqual([
    'It is rare',
    'A tunnel',
    'partly',
  ]);
});

/** Ann and Bo dismiss the second line of a problem, and Bo's answer is refused. Then the code moves down. */
async function contestedLine(moved: number) {
  const ann = await pageMeeting(browser, 'Ann', { moreCode: PLAIN_CALLS });
  const bo = await ann.join('Bo');
  const line = 'dismiss dismiss:plaintext@services/orders/src/main.js:24';
  await choose(ann.page, line, 'Dismiss', 'A tunnel');
  await choose(bo.page, line, 'Dismiss', 'It is public');
  expect([(await ann.run(await ann.save())).code, (await bo.run(await bo.save())).code]).toEqual([0, 1]);
  addLinesAbove(ann.root, moved);
  await bo.open();
  return bo;
}

it.each([1, 3])('shows the dismissal that "Keep mine" replaces, after its line has moved by %i', async (moved) => {
  const bo = await contestedLine(moved);
  expect(await bo.page.innerText('#conflicts')).toMatch(/Yours: Dismiss · It is public\s+Recorded by Ann on [\d-]+: Dismissed · A tunnel/);
  await bo.page.getByRole('button', { name: 'Keep mine' }).first().click();
  expect((await bo.run(await bo.save())).code).toBe(0);
  expect((await bo.review()).triage).toMatchObject([{ dismissed: 'It is public', citations: [{ line: 24 + moved }] }]);
  await expectSettled(bo);
});

it('shows a new dismissal of a line, though the page had its reason for another line', async () => {
  const ann = await pageMeeting(browser, 'Ann', { moreCode: `${PLAIN_CALLS}${PLAIN_CALLS.replaceAll('10.0.0', '10.0.1')}` });
  const line = (number: number) => `dismiss dismiss:plaintext@services/orders/src/main.js:${number}`;
  await choose(ann.page, line(21), 'Dismiss', 'A tunnel');
  await ann.run(await ann.save());
  await ann.open();
  const bo = await ann.join('Bo');
  await choose(ann.page, line(24), 'Dismiss', 'A tunnel');
  await choose(ann.page, line(27), 'Dismiss', 'Local');
  await choose(bo.page, line(24), 'Dismiss', 'It is public');
  for (const person of [ann, bo]) await person.run(await person.save());
  await bo.open();
  expect(await bo.page.innerText('#conflicts')).toContain('Dismissed · A tunnel (services/orders/src/main.js:24)');
});

it("keeps the dismissal of a finding beside other people's dismissals of its problem", async () => {
  const ann = await pageMeeting(browser, 'Ann', { moreCode: PLAIN_CALLS });
  const bo = await ann.join('Bo');
  const finding = 'dismiss dismiss:no-timeout@';
  await choose(ann.page, finding, 'Dismiss', 'A proxy');
  await choose(bo.page, finding, 'Dismiss', 'The mesh');
  for (const person of [ann, bo]) await person.run(await person.save());
  await ann.open();
  await choose(ann.page, 'dismiss dismiss:no-timeout', 'Dismiss', 'The others');
  await ann.run(await ann.save());
  await bo.open();
  expect((await bo.page.innerText('#conflicts')).match(/Dismissed · .*/g)).toEqual(['Dismissed · A proxy']);
  await bo.page.getByRole('button', { name: 'Keep mine' }).click();
  expect((await bo.run(await bo.save())).code).toBe(0);
  expect((await bo.review()).triage.map(({ dismissed }) => dismissed).toSorted()).toEqual(['The mesh', 'The others']);
});

it('shows every conflict, with no box to scroll', async () => {
  const { ann, bo } = await twoPeople();
  for (let number = 1; number <= 10; number++) {
    await choose(ann.page, `rating G${number}`, 'Met');
    await choose(bo.page, `rating G${number}`, 'Partly');
  }
  for (const person of [ann, bo]) await person.run(await person.save());
  await bo.open();
  const list = bo.page.locator('#conflicts ul');
  expect([
    await list.locator('li').count(),
    await list.evaluate((one: { scrollHeight: number; clientHeight: number }) => one.scrollHeight - one.clientHeight),
  ]).toEqual([10, 0]);
});

it.each(['', 'Anm'])('signs the answers of a file by %j with the name that is given later', async (first) => {
  const { page, run, save, root, review } = await pageMeeting(browser, first);
  await run(['answer', '--risk', 'No backup', '--severity', 'high', '--reason', 'Never restored']);
  const importer = (await review()).reviewerRisks[0].by;
  await choose(page, 'place', 'Risk', 'Seats are oversold');
  await input(page, WORK, 'owner').fill('shipping');
  await choose(page, 'rating G1', 'Met');
  await choose(page, 'rating G2', 'Met');
  await choose(page, 'outcome', 'Approved');
  await page.locator('[data-adds]').first().click();
  await input(page, 'added', 'title').fill('No runbook');
  const earlier = await save();
  await run(earlier);

  await page.getByRole('button', { name: 'Close' }).click();
  await page.getByLabel('Your name').fill('Ann');
  if (first !== '') await page.getByLabel('I am Anm.').check();
  await choose(page, 'rating G2', 'Partly');
  const later = await save();
  const { code, stdout } = await run(later);
  expect([code, stdout]).toEqual([0, expect.stringContaining('now signed by Ann')]);
  const { guidelines, conclusion, triage, hotspotAnswers, reviewerRisks } = await review();
  const [backup] = reviewerRisks.filter(({ what }) => what === 'No backup');
  const signed = [guidelines[0].rating, guidelines[1].rating, conclusion.meeting, ...triage, ...hotspotAnswers, ...reviewerRisks];
  expect(signed.filter((entry) => entry !== backup)).toMatchObject(Array.from({ length: 7 }, () => ({ by: 'Ann' })));
  expect([guidelines[1].rating.rating, backup.by]).toEqual(['partly', importer]);

  const text = answersText(root);
  for (const file of [later, earlier]) await run(file);
  expect(answersText(root).split('\nimports:')[0]).toBe(text.split('\nimports:')[0]);
});

it('neither replaces nor signs the answers of another chair who used the same browser', async () => {
  const { page, run, save, review } = await pageMeeting(browser, 'Team A');
  for (const key of ['rating G1', 'rating G2']) await choose(page, key, 'Met');
  await run(await save());
  await page.getByRole('button', { name: 'Close' }).click();
  expect(await page.isVisible('.correction')).toBe(false);

  await page.getByLabel('Your name').fill('Team B');
  expect([await page.getByLabel('I am Team A.').isChecked(), await seriousViolations(page)]).toEqual([false, []]);
  await choose(page, 'rating G2', 'Partly');
  expect((await run(await save())).code).toBe(1);
  const kept = { rating: { rating: 'met', by: 'Team A' } };
  expect((await review()).guidelines.slice(0, 2)).toMatchObject([kept, kept]);
});

it('merges an owner with a date, and lets each person change or withdraw only their own', async () => {
  const { ann, bo } = await twoPeople();
  const send = async (person: typeof bo, name: string, value: string) => {
    await input(person.page, WORK, name).fill(value);
    const { code } = await person.run(await person.save());
    const [{ owner, due } = { owner: undefined, due: undefined }] = (await ann.review()).triage ?? [];
    return [code, owner, due];
  };
  expect(await send(ann, 'owner', 'shipping')).toEqual([0, 'shipping', undefined]);
  expect(await send(bo, 'due', '2099-01-31')).toEqual([0, 'shipping', '2099-01-31']);
  // The page advises this after an unsigned file.
  await ann.page.getByLabel('Your name').fill('Ann');
  expect(await send(ann, 'owner', 'platform')).toEqual([0, 'platform', '2099-01-31']);
  expect(await send(bo, 'due', '')).toEqual([0, 'platform', undefined]);
  expect(await send(bo, 'due', '2099-02-01')).toEqual([0, 'platform', '2099-02-01']);

  for (const person of [ann, bo]) await person.open();
  expect([await ann.status(), await bo.status(), await ann.page.isVisible('#conflicts')]).toEqual(['', '', false]);
  expect(await send(ann, 'owner', 'web')).toEqual([0, 'web', '2099-02-01']);
  expect(await send(bo, 'due', '2099-03-01')).toEqual([0, 'web', '2099-03-01']);
  expect(await send(bo, 'owner', 'ops')).toEqual([1, 'web', '2099-03-01']);
});

it("does not undo one person's withdrawal for another's correction", async () => {
  const { ann, bo } = await twoPeople();
  await ann.run(['answer', '--service', 'orders', 'G1', '--rating', 'met', '--why', 'Seen']);
  for (const person of [ann, bo]) await person.open();
  await press(ann.page, 'rating G1', 'Withdraw');
  await choose(bo.page, 'rating G1', 'Partly');
  expect([(await ann.run(await ann.save())).code, (await bo.run(await bo.save())).code]).toEqual([0, 1]);
  expect((await ann.review()).guidelines[0].rating).toBeUndefined();
});

it('withdraws an owner, a date, a reason, a rating and a Fine, also across a reload', async () => {
  const { page, run, save, open, status, review, root } = await pageMeeting(browser);
  const record = async () => {
    await page.reload();
    expect((await run(await save())).code).toBe(0);
    await open();
    expect([await status(), await page.isVisible('#conflicts')]).toEqual(['', false]);
    return review();
  };
  await input(page, WORK, 'owner').fill('shipping');
  await input(page, WORK, 'due').fill('2099-01-31');
  const place = await field(page, 'place').getAttribute('data-field');
  await choose(page, place, 'Fine', 'One writer');
  await choose(page, 'rating G1', 'Met', 'All timed');
  await choose(page, 'rating G2', 'Partly');
  await choose(page, 'outcome', 'Approved', 'Good enough');
  await record();

  await input(page, WORK, 'due').fill('');
  await press(page, place, 'Withdraw');
  await press(page, 'rating G2', 'Withdraw');
  for (const key of ['rating G1', 'outcome']) {
    await press(page, key, 'Edit');
    await input(page, key, 'why').fill('');
  }
  expect(await status()).toBe('5 answers to save.');
  expect(await record()).toMatchObject({
    triage: [{ owner: 'shipping' }],
    progress: { rated: 1, places: { settled: 0 } },
    conclusion: { meeting: { verdict: 'approved' } },
  });
  expect(answersText(root)).not.toMatch(/2099-01-31|One writer|All timed|Good enough/);

  await input(page, WORK, 'owner').fill('');
  await record();
  expect(answersText(root)).not.toContain('shipping');
});

it('withdraws the owner and date of a risk', async () => {
  const { page, run, save, open, status, review } = await pageMeeting(browser);
  await choose(page, 'place', 'Risk', 'Seats are oversold');
  await input(page, 'place', 'owner').fill('ops');
  await input(page, 'place', 'due').fill('2099-01-31');
  await run(await save());
  await open();
  for (const label of ['Owner', 'Due']) await page.locator('#actions [data-kind=risk]').getByLabel(label).fill('');
  await page.reload();
  expect((await run(await save())).code).toBe(0);
  await open();
  const [{ what, owner, due }] = (await review()).reviewerRisks;
  expect([what, owner, due, await status()]).toEqual(['Seats are oversold', undefined, undefined, '']);
});

it('keeps an answer that waits, even if someone else has answered meanwhile', async () => {
  const { ann, bo } = await twoPeople();
  await choose(ann.page, 'place', 'Fine');
  await input(ann.page, WORK, 'owner').fill('shipping');
  await input(ann.page, WORK, 'due').press('1');
  await choose(bo.page, 'place', 'Fine', 'One writer');
  await bo.run(await bo.save());
  await ann.open();
  expect([await ann.status(), await input(ann.page, WORK, 'owner').inputValue()]).toEqual([
    expect.stringContaining('2 answers wait'),
    'shipping',
  ]);
});

it('dates the outcome by its save, and not by its import', async () => {
  const { page, run, save, open, status, review } = await pageMeeting(browser);
  await page.clock.setFixedTime('2026-01-01T12:00:00Z');
  await choose(page, 'outcome', 'Approved');
  await run(await save());
  await open();
  expect([(await review()).conclusion.meeting.on, await status()]).toEqual(['2026-01-01', '']);
});

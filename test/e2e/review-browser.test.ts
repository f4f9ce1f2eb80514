import { createRequire } from 'node:module';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { marked } from 'marked';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { verdictBases, type Review } from '../../checklist/index.ts';
import { toHtml, toMarkdown } from '../../checklist/render/index.ts';
import { answeredDemo, concludedDemo, CONCLUSION_TEXTS, HOSTILE_TEXT, RISK_TITLES } from '../checklist/render/answered-demo.ts';
import { MEETING_TEXTS, meetingDemo } from '../checklist/render/meeting-demo.ts';
import { DEMO, DEMO_DATE, HOSTILE_NAMES, withHostileText, withoutConclusion, withRows } from '../checklist/render/reviews.ts';
import { isBrowserMissing, launchChromium, seriousViolations, skipWithoutBrowser } from '../support/browser.ts';
import { runDist } from '../support/dist-cli.ts';
import { answerBatch, fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';
import { seatShop } from '../support/seat-shop.ts';

const BEFORE_BACKTICKS = HOSTILE_NAMES.slice(0, 3).join(' ');
/** A reviewer's text may have bold and italics, but none of these. */
const ACTIVE = 'img, [onerror], :not(#rules *):is(a:not([href^="#"], [href*="#L"], [href*="/rules/"], [href$="/engineering-guidelines/"]))';
const INJECTED = `${ACTIVE}, em:text-is("i"), strong:text-is("b")`;
const MERMAID = createRequire(import.meta.url).resolve('@mermaid-js/tiny');
const report = async (format: string, root = DEMO) => (await fallacies(root, 'review', '--date', DEMO_DATE, '--format', format)).stdout;
const html = runDist(['review', DEMO, '--evidence', '--date', DEMO_DATE, '--format', 'html']).stdout;
let answered: Promise<string> | undefined;
const answeredHtml = (): Promise<string> => (answered ??= report('html', concludedDemo()));
let blank: Promise<string> | undefined;
const blankHtml = (): Promise<string> =>
  (blank ??= fallacies(DEMO, 'review', '--no-answers', '--format', 'html').then(({ stdout }) => stdout));
const review = JSON.parse(await report('json')) as Review;
const NO_RECORD = { receipts: [], statements: [], obstacles: () => undefined };
const NO_SOURCES = { lines: () => undefined, isRedacted: true, rulePage: () => undefined };

let browser: Browser;
/** Console errors, exceptions, dialogs and requests. No test may cause one. */
const incidents: string[] = [];

beforeAll(async () => {
  if (isBrowserMissing) return undefined;
  browser = await launchChromium();
  return () => browser.close();
});

afterEach(() => {
  expect(incidents.splice(0)).toEqual([]);
});

async function open(content: string, options: BrowserContextOptions = {}): Promise<Page> {
  const url = pathToFileURL(path.join(scratch({ 'review.html': content }), 'review.html')).href;
  const page = await browser.newPage({ offline: true, ...options });
  onTestFinished(() => page.close());
  page.on('console', (message) => message.type() === 'error' && incidents.push(message.text()));
  page.on('pageerror', (error) => incidents.push(error.message));
  page.on('request', (request) => request.url() !== url && incidents.push(request.url()));
  page.on('dialog', (dialog) => {
    incidents.push(dialog.message());
    return dialog.dismiss();
  });
  await page.goto(url);
  return page;
}

const showEvidence = (page: Page) => page.getByRole('link', { name: 'Checklist page', exact: true }).click();

async function tabTo(page: Page, selector: string): Promise<void> {
  for (let presses = 0; presses < 80; presses += 1) {
    await page.keyboard.press('Tab');
    if ((await page.locator(`${selector}:focus`).count()) > 0) return;
  }
  throw new Error(`The Tab key does not reach ${selector}`);
}

describe('the HTML report', () => {
  beforeEach(skipWithoutBrowser);

  it('works with the keyboard alone', async () => {
    const page = await open(await blankHtml());
    await tabTo(page, '#start strong a');
    await page.keyboard.press('Enter');
    expect(await page.locator(':target mark:visible').first().innerText()).toContain('stripe.paymentIntents.create');
    await tabTo(page, '.explain');
    await page.keyboard.press('Enter');
    expect(await page.locator('#rules h3:visible').allInnerTexts()).toEqual(['Why', 'Wrong', 'Right', 'When not to use it']);

    await page.getByRole('link', { name: 'Dependencies', exact: true }).press('Enter');
    await tabTo(page, '.peer summary');
    await page.keyboard.press('Enter');
    expect((await page.locator('.peer li:visible').allInnerTexts()).sort()).toEqual(['payments: POST /charges']);
    await page.keyboard.press('Escape');
    expect(await page.locator('.peer li:visible').count()).toBe(0);
  });

  it('has the ten guidelines, the counts and one list on its first screen, also without scripts', async () => {
    const page = await open(await blankHtml(), { viewport: { width: 1440, height: 900 }, javaScriptEnabled: false });
    expect(await page.locator('#summary tbody tr').count()).toBe(10);
    expect(await page.locator('#opening .title').innerText()).toMatch(
      /checklist \(Part 2\.7\)[^]+\d+ problems open[^]+\d+ questions open[^]+No outcome yet/,
    );
    expect((await page.locator('#start .badge:visible').allInnerTexts()).join()).toMatch(/^Critical(?:,Critical)*(?:,High)*(?:,Hotspot)*$/);
    const list = (await page.locator('#start li').first().boundingBox()) ?? expect.unreachable();
    expect(list.y + list.height).toBeLessThan(900);
  });

  it('visits each open place once with "Next hotspot", and shows its code', async () => {
    const page = await open(await blankHtml());
    const visited = new Set();
    for (let answered = 1; answered <= 10; answered += 1) {
      await page.getByRole('button', { name: 'Next hotspot' }).press('Enter');
      expect(await page.locator('.current mark:visible').count()).toBeGreaterThan(0);
      visited.add(await page.locator('.current').getAttribute('id'));
      await page.keyboard.press('Space');
      await page.keyboard.type('ok');
      expect(await page.locator('.place[data-state=settled]').count()).toBe(answered);
    }
    expect(visited.size).toBe(10);
    expect(await page.locator('#tally-8').innerText()).toBe('With your answers: nothing open.');
    expect(await page.innerText('#verdict-8')).toBe('For the team');
    await page.getByRole('button', { name: 'Next hotspot' }).press('Enter');
    expect(await page.locator('#decision :focus').count()).toBe(1);
  });

  it('counts the open questions as the printed page does, and the ratings in its meter', async () => {
    const [page, printed] = [await open(await blankHtml()), await open(await blankHtml(), { javaScriptEnabled: false })];
    const counts = '#meter, #open-questions, #summary td';
    expect(await page.locator(counts).allInnerTexts()).toEqual(await printed.locator(counts).allInnerTexts());
    const asked = await page.locator('.question').count();
    expect(await page.innerText('#open-questions')).toBe(`${asked} questions open`);
    await page.locator('#g10').getByLabel('Met', { exact: true }).check();
    expect(await page.locator('#meter, #open-questions').allInnerTexts()).toEqual(['1 of 10 rated', `${asked - 1} questions open`]);
    expect(await page.getAttribute('nav progress', 'value')).toBe('1');
  });

  it('objects to a rating of met until the serious problem is dismissed', async () => {
    const page = await open(await blankHtml());
    await page.locator('#g4').getByLabel('Met', { exact: true }).check();
    expect(await page.locator('#conflict-4').innerText()).toBe(
      'Rated met, but 1 high or critical problem is open: The wall clock decides what is newer (high).',
    );
    expect(await page.locator('#rated-4').innerText()).toBe('(rated met, but 1 serious open)');
    await page.locator('#g4').getByLabel('Dismiss', { exact: true }).check();
    await page.keyboard.type('One writer');
    expect(await page.locator('#conflict-4').innerText()).toBe('');
    expect(await page.locator('#row-4').innerText()).toMatch(/Met\s+\(by you\)\s+With your answers: 1 dismissed/);
  });

  it('gives a row the verdict of its answers: a rating, a gap or a fault', async () => {
    const page = await open(await blankHtml());
    const row = async (number: number) => (await page.locator(`#row-${number} td:nth-child(2)`).innerText()).replace(/\s+/g, ' ').trim();
    expect([await row(2), await row(5)]).toEqual(['For the team', 'Fails']);
    await page.locator('#g2').getByLabel('Partly', { exact: true }).check();
    expect(await row(2)).toBe('Partly met (by you)');
    expect(await page.innerText('#row-2')).toContain('Not seen: a circuit breaker');
    await page.locator('#found-liveness-dependency').getByLabel('Dismiss', { exact: true }).first().check();
    await page.keyboard.type('It is a local socket');
    expect(await row(5)).toBe('Has gaps');
  });

  it.each([1280, 1024, 400])('shows what is in place at %i px, also in print', async (width) => {
    const page = await open(await blankHtml(), { viewport: { width, height: 900 } });
    for (const media of ['screen', 'print'] as const) {
      await page.emulateMedia({ media });
      const cell = page.locator('#row-1 .in-place');
      expect(await cell.innerText()).toMatch(/timeouts on PostgreSQL/i);
      const box = (await cell.boundingBox()) ?? expect.unreachable();
      expect(box.x + box.width).toBeLessThanOrEqual(width);
    }
  });

  it("writes out a hidden character of a risk's title in the action table", async () => {
    const page = await open(await blankHtml());
    await page.getByLabel('Risk', { exact: true }).first().check();
    await page.keyboard.insertText('a\u202Eb');
    expect(await page.locator('#actions').innerText()).toContain(String.raw`a\u{202e}b`);
  });

  it('prints a place that repeats a finding with that finding', async () => {
    const page = await open(await blankHtml());
    expect(await page.locator('#found-early-ack .place').count()).toBe(1);
    expect(await page.locator('.place').count()).toBe(10);
  });

  it("ends each arrow of the map at its dependency's row", async () => {
    const page = await open(html);
    const row = page.getByRole('row', { name: 'api.carrier.example' });
    await row.hover();
    const arrow = (await page.locator('.arrows .lacksTimeout:not(.dim)').boundingBox()) ?? expect.unreachable();
    const box = (await row.boundingBox()) ?? expect.unreachable();
    expect(Math.abs(arrow.y + arrow.height - box.y - box.height / 2)).toBeLessThan(box.height / 3);
    expect(await page.locator('.arrows path:not(.dim)').count()).toBe(1);
  });

  it.each(['light', 'dark'] as const)('has no serious accessibility violation in the %s theme', async (colorScheme) => {
    const page = await open(await answeredHtml(), { colorScheme });
    expect(await seriousViolations(page)).toEqual([]);
    await showEvidence(page);
    await page.evaluate('for (const details of document.querySelectorAll("details")) details.open = true');
    expect(await seriousViolations(page)).toEqual([]);
  });

  it('follows the system theme until one is chosen, and prints in the light one', async () => {
    const page = await open(html, { colorScheme: 'dark' });
    const isDark = (): Promise<boolean> => page.evaluate('getComputedStyle(document.body).color === "rgb(233, 235, 240)"');
    expect(await isDark()).toBe(true);
    await page.getByLabel('Switch between light and dark').click();
    expect(await isDark()).toBe(false);
    await page.getByLabel('Switch between light and dark').click();
    await page.emulateMedia({ media: 'print' });
    expect(await isDark()).toBe(false);
  });

  it.each([
    ['a conclusion', answeredHtml, 'Charged before recorded'],
    ['none', blankHtml, 'No timeout on api.carrier.example'],
  ])('says what fails on the first screen of a laptop and a phone, with %s', async (_name, content, title) => {
    for (const viewport of [
      { width: 1280, height: 700 },
      { width: 375, height: 700 },
    ]) {
      const page = await open(await content(), { viewport });
      const box = (await page.getByText(title).first().boundingBox()) ?? expect.unreachable(title);
      expect(box.y + box.height).toBeLessThan(viewport.height);
    }
  });

  it.each(['A4', 'Letter'])('prints the minutes on at most four %s sheets, with folded answers', async (format) => {
    const form = { identity: 'minutes', seen: () => '', record: NO_RECORD, bases: verdictBases(review), listed: '' };
    const page = await open(await toHtml(withRows(review, 300), { ...NO_SOURCES, form }));
    await page.getByText('295 more').click();
    await page.locator('.place', { hasText: 'Row 200 ' }).getByLabel('Fine', { exact: true }).check();
    await page.keyboard.type('Only a cache');
    await page.getByText('295 more').click();
    await page.getByLabel('Approved', { exact: true }).check();
    expect((await page.pdf({ format })).toString('latin1').split(/\/Type \/Page\b/).length - 1).toBeLessThanOrEqual(4);
    await page.emulateMedia({ media: 'print' });
    const printed = await page.locator('main').innerText();
    expect(printed).toMatch(/Row 200 [^]+Only a cache[^]+Decision[^]+Owner/);
    expect(printed).not.toContain('Row 5 ');
  });

  it('starts with all code closed, and a link from "Start here" opens that of its problem', async () => {
    const page = await open(await blankHtml());
    expect(await page.locator('figure.code:visible').count()).toBe(0);
    const cited = await page.locator('.problem mark').first().textContent();
    expect(cited?.trim(), "the cited line is there for the browser's search").toBeTruthy();
    await page.locator('.agenda strong a').first().click();
    expect(await page.locator('.problem:target figure.code:visible').count()).toBeGreaterThan(0);
  });

  it('goes on from an answer with Enter and Tab, and does not scroll when the bar gets the focus', async () => {
    const page = await open(await blankHtml());
    await page.getByRole('button', { name: 'Next hotspot' }).press('Enter');
    const first = await page.locator('.current').getAttribute('id');
    await page.keyboard.press('Enter');
    await page.keyboard.type('ok');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    expect(await page.locator('.place[data-state=settled]').getAttribute('id')).toBe(first);
    expect(await page.locator('.current:has(input:focus)').getAttribute('id')).not.toBe(first);
    const top = await page.evaluate('scrollY');
    for (const selector of ['#next', 'nav [data-saves]', 'nav .step']) await page.evaluate(`document.querySelector('${selector}').focus()`);
    expect(await page.evaluate('scrollY')).toBe(top);
  });

  it('fits 400 px with every fold open, and shows the whole bar', async () => {
    const page = await open(await blankHtml(), { viewport: { width: 400, height: 700 } });
    await page.evaluate('for (const details of document.querySelectorAll("details")) details.open = true');
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(400);
    expect(await page.evaluate('[...document.querySelectorAll("nav .links")].map((bar) => bar.scrollWidth - bar.clientWidth)')).toEqual([
      0,
    ]);
  });

  it('counts a dismissed problem again as soon as it is reopened', async () => {
    const root = seatShop();
    await answerBatch(root, [{ id: 'no-timeout', dismiss: 'A sidecar ends it' }]);
    const page = await open((await fallacies(root, 'review', '--format', 'html')).stdout);
    const before = Number.parseInt(await page.innerText('#open-work'), 10);
    expect(await page.innerText('#tally-1')).toBe('');
    await page.getByLabel('Reopen').check();
    expect([Number.parseInt(await page.innerText('#open-work'), 10), await page.innerText('#verdict-1')]).toEqual([before + 1, 'Fails']);
    expect(await page.innerText('#tally-1')).toMatch(/^With your answers: \d problem/);
  });

  it("prints the reviewers' risks that the page folds", async () => {
    const page = await open(await answeredHtml());
    await showEvidence(page);
    await page.emulateMedia({ media: 'print' });
    expect(await page.innerText('#reviewer-risks')).toContain(RISK_TITLES[0]);
  });

  it('prints every place of a problem in the hand-out, and says what it leaves out', async () => {
    const form = { identity: 'hand-out', seen: () => '', record: NO_RECORD, bases: verdictBases(review), listed: '' };
    const page = await open(await toHtml(withRows(review, 20), { ...NO_SOURCES, form }));
    expect(await page.locator('.left-out:visible').count()).toBe(0);
    await page.getByText('15 more', { exact: true }).click();
    await page.locator('.place', { hasText: 'Row 10 ' }).getByLabel('Fine', { exact: true }).check();
    await page.emulateMedia({ media: 'print' });
    expect(await page.locator('.problem .more .site').count()).toBeGreaterThan(0);
    expect(await page.locator('.site > .cited:visible').count()).toBe(await page.locator('.site > .cited').count());
    const handOut = await page.locator('main').innerText();
    expect(handOut).toMatch(/This hand-out leaves out the code[^]+Row 10 [^]+Not printed: the rows of 14 open hotspots/);
    await page.emulateMedia({ media: 'screen' });
    await page.getByLabel('Approved', { exact: true }).check();
    await page.emulateMedia({ media: 'print' });
    expect(await page.locator('.left-out:visible').allInnerTexts()).toEqual([expect.stringContaining('These minutes leave out')]);
  });

  it.each(['html', 'md'])('opens a fold inside its question, and shows markup in names and paths as text, in %s', async (format) => {
    const named = withRows(review, 7, `${BEFORE_BACKTICKS} **b** _i_`);
    const content = format === 'html' ? await toHtml(named, NO_SOURCES) : marked.parse(toMarkdown(named), { async: false });
    const page = await open(`<!doctype html><meta charset="utf-8">${content}`, { bypassCSP: true });
    const question = page.locator('li, .question', { hasText: 'What does each process keep for itself' });
    expect(await question.locator(':is(li, .place):visible').count()).toBe(5);
    await question.getByText('2 more').click();
    const name = `${BEFORE_BACKTICKS} **b** _i_`;
    const last = await question.locator(':is(li, .place):visible').last().innerText();
    expect(last).toContain(`src/${name}.ts:7`);
    expect(last).toContain(`Row 6 ${name} is kept.`);
    expect(await page.locator(INJECTED).count()).toBe(0);
  });

  it("shows a reviewer's risks in print where there is no conclusion", async () => {
    const page = await open(await report('html', answeredDemo()));
    await page.emulateMedia({ media: 'print' });
    const printed = await page.locator('main').innerText();
    for (const text of RISK_TITLES) expect(printed).toContain(text);
  });

  it('leads from the summary to a guideline, and has a target for every link', async () => {
    const page = await open(await answeredHtml(), { viewport: { width: 1280, height: 500 } });
    await showEvidence(page);
    await page.locator('#summary').getByRole('link', { name: 'Retries are designed' }).click();
    expect((await page.getByRole('heading', { name: 'Retries are designed' }).boundingBox())?.y).toBeLessThan(120);
    const dangling =
      '[...document.querySelectorAll(\'a[href^="#"]\')].map((a) => a.hash).filter((hash) => !document.getElementById(hash.slice(1)))';
    expect(await page.evaluate(dangling)).toEqual([]);
  });

  it.each(['html', 'md', 'checklist'])("keeps reviewers' text as text in %s", async (format) => {
    const text = await report(format, concludedDemo(HOSTILE_TEXT));
    const content = format === 'html' ? text : `<!doctype html><meta charset="utf-8">${marked.parse(text, { async: false })}`;
    const page = await open(content, { bypassCSP: true });
    expect(await page.locator('td:visible', { hasText: 'payments team' }).innerText()).toContain(HOSTILE_NAMES.join(' '));
    const shown = await page.locator('body').innerText();
    const texts = format === 'checklist' ? ['Because', 'Following'] : CONCLUSION_TEXTS;
    for (const word of texts) expect(shown).toContain(`${word} thus. ${BEFORE_BACKTICKS}`);
    expect(await page.locator(ACTIVE).count()).toBe(0);
  });

  it('keeps markup in each field of the meeting as text, in the reports and the merged pages', async () => {
    const markup = ` ${HOSTILE_NAMES.join(' ').replace('``` ', '')}`;
    const root = meetingDemo(markup);
    await fallacies(root, 'review', '--json', '--output', 'a.json');
    for (const command of ['review --format html', 'review', 'merge a.json --format html', 'merge a.json', 'review --format checklist']) {
      const { stdout } = await fallacies(root, ...command.split(' '));
      const page = await open(command.endsWith('html') ? stdout : marked.parse(stdout, { async: false }), { bypassCSP: true });
      const shown = await page.locator('body').innerText();
      const texts = command.endsWith('checklist') ? [MEETING_TEXTS.action, MEETING_TEXTS.gaps] : Object.values(MEETING_TEXTS);
      for (const text of texts) expect(shown, command).toContain(text + markup.replace('**b** _i_', 'b i'));
      expect(await page.locator(ACTIVE).count(), command).toBe(0);
    }
  });

  it('switches views on a phone without JavaScript, and prints the shown one', async () => {
    const page = await open(await report('html', meetingDemo()), { javaScriptEnabled: false, viewport: { width: 375, height: 700 } });
    for (const [shown, other] of [
      ['document', 'evidence'],
      ['evidence', 'document'],
      ['document', 'evidence'],
    ]) {
      for (const media of ['print', 'screen'] as const) {
        await page.emulateMedia({ media });
        expect(await page.locator('main > :visible').getAttribute('id')).toBe(shown);
      }
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(375);
      await page.locator(`nav [href="#${other}"]`).click();
    }
  });

  it('keeps hostile names as text, even without its content security policy', async () => {
    const source = (): string => 'a <img src=x onerror=alert(1)> b\n'.repeat(40);
    const page = await open(
      await toHtml(withHostileText(withoutConclusion(review)), {
        lines: () => source().split('\n'),
        isRedacted: true,
        rulePage: () => undefined,
      }),
      {
        bypassCSP: true,
      },
    );
    expect(await page.locator('#services').innerText()).toContain(HOSTILE_NAMES[0]);
    expect(await page.locator('img, [onerror], a[href]:not([href^="#"], [href*="#L"], [href$="/engineering-guidelines/"])').count()).toBe(
      0,
    );
    expect(await page.locator('script:not([type="application/json"])').count()).toBe(1);
  });
});

describe('the merged page', () => {
  beforeEach(skipWithoutBrowser);

  function mergedWith(other: Review): string {
    const cwd = scratch({ 'a.json': JSON.stringify(review), 'b.json': JSON.stringify(other) });
    return runDist(['merge', 'a.json', 'b.json', '--format', 'html', '--date', '2036-11-01'], { cwd }).stdout;
  }

  it("opens a risk's code, as the meeting document does", async () => {
    for (const content of [mergedWith({ ...review, repository: { name: 'other' } }), await report('html')]) {
      const page = await open(content);
      await page.locator('.cited-code summary').first().click();
      expect(await page.locator('figure.code mark:visible').count()).toBeGreaterThan(0);
    }
  });

  it('is accessible, and fits a phone', async () => {
    const page = await open(mergedWith({ ...review, repository: { name: 'other' } }), { viewport: { width: 375, height: 700 } });
    expect(await page.locator('section table').count()).toBeGreaterThanOrEqual(7);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(375);
    expect(await seriousViolations(page)).toEqual([]);
  });

  it('keeps hostile names as text, even without its content security policy', async () => {
    const page = await open(mergedWith(withHostileText(review)), { bypassCSP: true });
    expect(await page.locator('#shared').innerText()).toContain(HOSTILE_NAMES[0]);
    expect(await page.locator('img, [onerror], a:not(nav [href^="#"]), script').count()).toBe(0);
  });
});

describe('the Markdown report, rendered with Mermaid', () => {
  beforeEach(skipWithoutBrowser);

  async function render(markdown: string): Promise<Page> {
    const page = await open(`<!doctype html><meta charset="utf-8">${marked.parse(markdown, { async: false })}`);
    await page.addScriptTag({ path: MERMAID });
    // The most permissive level, so that the report's own escaping is what is tested.
    await page.evaluate('mermaid.initialize({ securityLevel: "loose" }); mermaid.run({ querySelector: ".language-mermaid" })');
    return page;
  }

  it('draws every dependency of the demo', async () => {
    const page = await render(toMarkdown(review, { evidence: true }));
    expect(await page.locator('.nodeLabel').allTextContents()).toContain('PostgreSQL (orders-db)');
    expect(await page.locator('.flowchart-link').count()).toBe(9);
  });

  it("draws the reviewer's dependencies, with hostile names as text", async () => {
    const page = await render(await report('md', meetingDemo(` ${BEFORE_BACKTICKS}`)));
    expect(await page.locator('.nodeLabel').allTextContents()).toContain(`Payments ${BEFORE_BACKTICKS}`);
    expect(await page.locator('.flowchart-link').count()).toBe(2);
    expect(await page.locator(INJECTED).count()).toBe(0);
  });

  it('keeps hostile names as text', async () => {
    const page = await render(toMarkdown(withHostileText(review), { evidence: true }));
    expect(await page.locator('.nodeLabel').allTextContents()).toEqual(HOSTILE_NAMES);
    expect(
      await page
        .locator('img, [onerror], svg a, a:not([href^="#"], [href*="#L"], [href$="/engineering-guidelines/"]), .nodeLabel p *')
        .count(),
    ).toBe(0);
  });
});

it('loads the layout library for the HTML report only', () => {
  const directory = scratch({
    'register.mjs': `import { registerHooks } from 'node:module';
      registerHooks({ resolve: (name, context, next) => next(name.replace(/.*dagre.*/, 'not-installed'), context) });`,
  });
  const env = { NODE_OPTIONS: `--import ${pathToFileURL(path.join(directory, 'register.mjs')).href}` };
  expect(runDist(['check', DEMO], { env }).stdout).toContain('no-early-ack');
  expect(runDist(['review', DEMO, '--format', 'summary'], { env }).stdout).toMatch(/^Design review: demo\n/);
  expect(runDist(['review', DEMO, '--format', 'html'], { env }).stderr).toContain('not-installed');
});

it('says what to install when there is no browser', () => {
  expect(() => launchChromium({ CHROME_BIN: path.join(scratch(), 'chrome') })).toThrow(/apt-get install chromium.+CHROME_BIN/);
});

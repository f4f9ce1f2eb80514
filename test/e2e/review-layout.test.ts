import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest';
import { DEMO } from '../checklist/render/reviews.ts';
import { isBrowserMissing, launchChromium, skipWithoutBrowser } from '../support/browser.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';
import { SERVICES, twoServices } from '../support/two-services.ts';

let browser: Browser;

beforeAll(async () => {
  if (isBrowserMissing) return undefined;
  browser = await launchChromium();
  return () => browser.close();
});
beforeEach(skipWithoutBrowser);

/** With its answers, the demo has a meeting document too, and so a longer bar. */
async function demoPage(width: number, ...flags: readonly string[]): Promise<Page> {
  const file = path.join(scratch(), 'page.html');
  await fallacies(DEMO, 'review', '--output', file, ...flags);
  const page = await browser.newPage({ viewport: { width, height: 700 }, offline: true });
  onTestFinished(() => page.close());
  await page.goto(`${pathToFileURL(file).href}#evidence`);
  return page;
}

const FAULTS_OF_BAR = `(() => {
  const links = [...document.querySelectorAll('nav a:not(.step)')].filter((link) => link.checkVisibility());
  const boxes = links.map((link) => {
    const range = document.createRange();
    range.selectNodeContents(link);
    return range.getBoundingClientRect();
  });
  const runsOn = (box, index) => index > 0 && Math.abs(box.top - boxes[index - 1].top) < 10 && box.left - boxes[index - 1].right < 10;
  const nav = document.querySelector('nav');
  const bar = nav.offsetHeight + Number.parseInt(getComputedStyle(nav).top, 10);
  return {
    cut: [...document.querySelectorAll('html, nav > div, nav .links')].filter((one) => one.scrollWidth > one.clientWidth).length,
    joined: links.filter((_, index) => runsOn(boxes[index], index)).map(({ textContent }) => textContent),
    coversTargets: bar > Number.parseInt(getComputedStyle(document.documentElement).scrollPaddingTop, 10),
  };
})()`;

it.each([[[]], [['--no-answers']]])('shows every link of the bar whole and apart from the next, with %j', async (flags: string[]) => {
  const page = await demoPage(1280, ...flags);
  for (const width of [1280, 1261, 1260, 1024, 901, 900, 861, 860, 641, 640, 400, 360]) {
    await page.setViewportSize({ width, height: 700 });
    const faults = await page.evaluate(FAULTS_OF_BAR);
    expect(faults, `${width} px`).toEqual({ cut: 0, joined: [], coversTargets: false });
  }
});

it('goes back to where a link within the page was followed', async () => {
  const page = await demoPage(1280);
  const link = page.locator('#actions .action a').first();
  await link.scrollIntoViewIfNeeded();
  const [from, target] = [await page.evaluate<number>('scrollY'), await link.getAttribute('href')];
  await link.click();
  await expect.poll(async () => (await page.locator(`[id="${target.slice(1)}"]`).boundingBox()).y).toBeLessThan(150);
  await page.goBack();
  await expect.poll(async () => (await link.boundingBox()).y).toBeLessThan(700);
  expect(from).toBeGreaterThan(700);
  expect((await link.boundingBox()).y).toBeGreaterThan(0);
});

it('starts the reason empty after Enter on Dismiss, and covers it with no count', async () => {
  const page = await demoPage(400, '--no-answers');
  const box = page.locator('[data-field^="dismiss "] input').first();
  await box.press('Enter');
  await page.keyboard.type('The proxy ends it');
  expect(await page.locator(':focus').inputValue()).toBe('The proxy ends it');
  const opacity = () => page.evaluate("getComputedStyle(document.querySelector('#save')).opacity");
  expect(await opacity()).toBe('0');
  await box.focus();
  expect([await opacity(), await page.innerText('#save')]).toEqual(['1', '1 answer to save.']);
});

const OVERFLOWING = `[...document.querySelectorAll('html, nav .links, section.prose .scroll')].filter((one) => one.scrollWidth > one.clientWidth).length`;

it('fits the closed risks and the tables of a merged page into 400 px', async () => {
  const [root, folder] = [twoServices(), scratch()];
  const reason = 'Nobody has restored `services/orders/src/main.js` from a backup';
  await fallacies(
    root,
    'answer',
    '--risk',
    'No backup',
    '--severity',
    'high',
    '--reason',
    reason,
    '--accept',
    'Rare',
    '--expires',
    '2099-01-31',
  );
  const reports = SERVICES.map((service) => path.join(folder, `${service}.json`));
  for (const [index, service] of SERVICES.entries()) await fallacies(root, 'review', '--service', service, '--output', reports[index]);
  await fallacies(root, 'merge', ...reports, '--format', 'html', '--output', path.join(folder, 'merged.html'));
  await fallacies(root, 'review', '--output', path.join(folder, 'page.html'));
  const page = await browser.newPage({ viewport: { width: 400, height: 700 }, offline: true });
  onTestFinished(() => page.close());
  for (const [name, section] of Object.entries({ 'merged.html': '#open-work', 'page.html': '#closed-risks' })) {
    await page.goto(pathToFileURL(path.join(folder, name)).href);
    expect([await page.isVisible(`${section} table`), await page.evaluate(OVERFLOWING)], name).toEqual([true, 0]);
  }
});

import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, BrowserContextOptions, Locator } from 'playwright-core';
import { afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { isBrowserMissing, launchChromium, seriousViolations, skipWithoutBrowser } from '../support/browser.ts';
import { runDist } from '../support/dist-cli.ts';
import { scratch } from '../support/scratch.ts';

const FIRST_STEP = "  await db.query('UPDATE seats SET taken = true WHERE seat_number = $1', [req.body.seat]);";
const SECOND_STEP = "  const secondStep = await db.query('INSERT INTO bookings VALUES ($1)', [req.body.guest]);";
const HOSTILE = '</script><img src=x onerror=alert(1)><!--';
const filler = (name: string): readonly string[] => Array.from({ length: 20 }, (_, index) => `  const ${name}${index} = req.body.day;`);
const HANDLER = [
  "app.post('/book', async (req, res) => {",
  '  if (!req.body.seat) return res.end();',
  ...filler('before'),
  FIRST_STEP,
  ...filler('between'),
  SECOND_STEP,
  ...filler('after'),
  '  res.end();',
  '});',
];

let browser: Browser;
const incidents: string[] = [];

beforeAll(async () => {
  if (isBrowserMissing) return undefined;
  browser = await launchChromium();
  return () => browser.close();
});

afterEach(() => {
  expect(incidents.splice(0)).toEqual([]);
});

/** The file has tabs and CRLF. The handler starts on line 5. */
function report(handler: readonly string[], ...flags: readonly string[]): string {
  const head = ["import express from 'express';", "import pg from 'pg';", 'const db = new pg.Pool();', 'const app = express();'];
  const root = scratch({
    'package.json': JSON.stringify({ name: 'shop', type: 'module', dependencies: { express: '4', pg: '8' } }),
    'src/seats.js': [...head, ...handler, 'function neverCited() {}', 'app.listen(3000);'].join('\r\n').replaceAll('  ', '\t'),
  });
  return runDist(['review', root, '--format', 'html', ...flags]).stdout;
}

let plain: string | undefined;
const plainReport = (): string => (plain ??= report(HANDLER));

/** The unfolded code of the place about two writes. */
async function openFigure(html: string, options: BrowserContextOptions = {}): Promise<Locator> {
  const page = await browser.newPage({ offline: true, ...options });
  onTestFinished(() => page.close());
  page.on('console', (message) => message.type() === 'error' && incidents.push(message.text()));
  page.on('pageerror', (error) => incidents.push(error.message));
  await page.goto(pathToFileURL(path.join(scratch({ 'review.html': html }), 'review.html')).href);
  const figure = page.locator('[id^="place-"]', { hasText: 'no common transaction' }).locator('figure.code').first();
  const closed = figure.locator('xpath=ancestor::details[not(@open)]/summary');
  while ((await closed.count()) > 0) await closed.first().press('Enter');
  return figure;
}

async function openGaps(figure: Locator): Promise<void> {
  for (const gap of await figure.locator('.gap > summary').all()) await gap.press('Enter');
}

describe('the code of a place', () => {
  beforeEach(skipWithoutBrowser);

  it.each([true, false])('shows both writes, the SQL condition, the head and the guard (scripts: %s)', async (javaScriptEnabled) => {
    const figure = await openFigure(plainReport(), { javaScriptEnabled });
    expect(await figure.locator('mark[data-line="27"]:visible').innerText()).toContain('WHERE seat_number = $1');
    expect(await figure.locator('mark[data-line="48"]:visible').innerText()).toContain('secondStep');
    expect(await figure.locator('[data-line="5"]:visible').innerText()).toContain(HANDLER[0]);
    expect(await figure.locator('[data-line="6"]:visible').innerText()).toBe(HANDLER[1]);
    expect(await figure.innerText()).not.toContain('between10');
  });

  it('gives the whole function and no other, once its gaps are opened by keyboard', async () => {
    const figure = await openFigure(plainReport());
    expect(await figure.locator('.gap').count()).toBe(3);
    await openGaps(figure);
    // The redaction may hide values in SQL.
    const starts = HANDLER.map((line): unknown => expect.stringContaining(line.slice(0, 40)));
    expect(await figure.locator('[data-line]:visible').allInnerTexts()).toEqual(starts);
    expect(await figure.locator('[data-line="15"] .syntax-keyword').innerText()).toBe('const');
    expect(plainReport()).not.toContain('neverCited');
  });

  it('shows hostile code as text, and wraps long lines on a phone', async () => {
    const handler = HANDLER.map((line) => (/secondStep|after10/.test(line) ? `${line} // ${HOSTILE}\u202E ${'(,)'.repeat(900)}` : line));
    const figure = await openFigure(report(handler, '--no-redact'), { viewport: { width: 375, height: 700 } });
    await openGaps(figure);
    expect(await figure.locator('[data-line]', { hasText: `${HOSTILE}\\u{202e}` }).count()).toBe(2);
    expect(await figure.page().locator('img').count()).toBe(0);
    const overflowing =
      '[...document.querySelectorAll("html, .lines")].filter((box) => box.checkVisibility() && box.scrollWidth > box.clientWidth).length';
    expect(await figure.page().evaluate(overflowing)).toBe(0);
  });

  it.each(['light', 'dark'] as const)('passes axe in the %s theme', async (colorScheme) => {
    const figure = await openFigure(plainReport(), { colorScheme });
    await openGaps(figure);
    expect(await seriousViolations(figure.page())).toEqual([]);
  });
});

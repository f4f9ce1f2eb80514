/** Draws the README's pictures from the built command line, its example and the demo: `npm run pictures`. CHROME_BIN names the browser. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { escapeHtml } from '../checklist/render/html/h.ts';

const DEMO = 'fixtures/demo';
const COLUMNS = 109;
const RESETS = ['22', '23', '24', '39'];

/** The classes are the codes of the terminal's styles. */
const TERMINAL_STYLE = `
  body { margin: 0; }
  pre { width: ${COLUMNS}ch; margin: 0; padding: 1rem 1.5rem; background: #11151c; color: #e6eaf0; font: 14px/1.35 'DejaVu Sans Mono', monospace; }
  .s1 { font-weight: bold; } .s2 { color: #a3aebe; } .s4 { text-decoration: underline; }
  .s31 { color: #ff9a91; } .s33 { color: #ecc15f; } .s36 { color: #8db8ff; }`;

function fallacies(cwd: string, ...args: readonly string[]): string {
  const env = { ...process.env, COLUMNS: String(COLUMNS), FORCE_COLOR: '1', NO_COLOR: '' };
  const { status, stdout, stderr } = spawnSync(process.execPath, [path.resolve('dist/cli.js'), ...args, '--no-cache'], {
    cwd,
    env,
    encoding: 'utf8',
  });
  if (status !== 0 && status !== 1) throw new Error(stderr);
  return stdout;
}

/** The findings in the README's example, as a terminal shows them. */
function terminalPage(folder: string): string {
  const example = readFileSync('README.md', 'utf8').split('```js\n')[1]?.split('```')[0] ?? '';
  writeFileSync(path.join(folder, 'checkout.js'), example);
  const entries = fallacies(folder, 'check', '.').split(/\n\n(?=\S)/);
  const findings = entries.filter((entry) => entry.includes('Details:'));
  const text = `$ npx --no-install fallacies .\n\n${findings.join('\n\n')}`;
  const [start = '', ...styled] = text.split('\u001B[').map((part) => part.split('\n').map(escapeHtml).join('\n'));
  const tagOf = (_whole: string, code: string): string => (RESETS.includes(code) ? '</span>' : `<span class="s${code}">`);
  return `<style>${TERMINAL_STYLE}</style><pre>${start}${styled.map((part) => part.replace(/^(\d+)m/, tagOf)).join('')}</pre>`;
}

const executablePath = process.env.CHROME_BIN;
const browser = await chromium.launch(executablePath === undefined ? {} : { executablePath });
const folder = mkdtempSync(path.join(tmpdir(), 'fallacies-pictures-'));
try {
  const page = await browser.newPage({ viewport: { width: 1100, height: 1160 } });
  await page.setContent(terminalPage(folder));
  await page.locator('pre').screenshot({ path: 'docs/findings.png' });
  const report = path.join(folder, 'review.html');
  fallacies(DEMO, 'review', '--no-answers', '--output', report);
  await page.goto(pathToFileURL(report).href);
  await page.setViewportSize({ width: 1300, height: 766 });
  await page.screenshot({ path: 'docs/checklist.png' });
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}

import { describe, expect, it } from 'vitest';
import { createClassifier } from '../../src/contexts/index.ts';
import { memoryHost } from '../support/memory-host.ts';

const classify = createClassifier(
  memoryHost({ 'package.json': JSON.stringify({ name: 'desk', private: true, dependencies: { express: '5' } }) }),
);
const contextOf = (text: string): string => classify('src/usage.js', text).context;

describe('a file in a package without a UI library', () => {
  it.each([
    'export const usage = () => fetch(`${window.apiOrigin}/usage`, { headers: { token: window.token } });',
    "export function show() {\n  $('#usage').on('click', () => fetch(window.apiOrigin));\n}",
  ])('is browser code when it uses the global window: %s', (text) => {
    expect(contextOf(text)).toBe('browser');
  });

  it.each([
    'export const usage = (window) => count(window.start, window.end);',
    'for (const window of windows) count(window.start, window.end);',
    'export const usage = () => windows.map(window => count(window.start, window.end));',
    "export const origin = typeof window === 'undefined' ? process.env.ORIGIN : window.origin + window.base;",
    'export const boot = (user) => `window.user = ${user}; window.ready = true;`;',
    "export const boot = 'var ready; window.user = null; window.ready = true;';",
    'export const size = (page) => page.evaluate(() => window.innerWidth * window.innerHeight);',
  ])('is server code when window is local, guarded or evaluated elsewhere: %s', (text) => {
    expect(contextOf(text)).toBe('server');
  });

  const SHOW = "async function show() { document.getElementById('free').textContent = await axios.get(lanes); }";

  it('is browser code when it has no imports and looks up elements', () => {
    expect(contextOf(SHOW)).toBe('browser');
  });

  it.each([
    `import { document } from './parsed-page.js'; ${SHOW}`,
    "export const follow = (document) => fetch(document.querySelector('a').href);",
    "export const follow = (dom) => { const { document } = dom; return fetch(document.querySelector('a').href); };",
    "export const follow = async (page) => fetch(await page.evaluate(() => document.querySelector('a').href));",
    "exports.follow = async (page) => fetch(await page.waitForFunction(() => document.querySelector('a').href));",
    "export const report = () => fetch(process.env.STATS, { headers: { 'user-agent': navigator.userAgent } });",
  ])('is server code when the document is its own, or it only uses what Node has too: %s', (text) => {
    expect(contextOf(text)).toBe('server');
  });
});

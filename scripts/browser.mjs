// Finds a browser for the tests of the reports, or downloads one.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { homedir, tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';

const COMMANDS = [
  // It builds no window for each page, which takes less than half the time.
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'microsoft-edge',
  'microsoft-edge-stable',
  'chrome.exe',
  'msedge.exe',
];
const MAC_APPS = ['Google Chrome', 'Chromium', 'Microsoft Edge'].map((name) => `${name}.app/Contents/MacOS/${name}`);
const WINDOWS_APPS = ['Google/Chrome/Application/chrome.exe', 'Chromium/Application/chrome.exe', 'Microsoft/Edge/Application/msedge.exe'];
const FLAGS = ['--disable-gpu', '--disable-quic', '--disable-background-networking', '--disable-component-update', '--disable-sync'];

/**
 * The executables that exist, best first. CHROME_BIN replaces the search.
 * @returns {string[]}
 */
export function findBrowsers(env = process.env) {
  const below = (directories, names) => directories.filter(Boolean).flatMap((directory) => names.map((name) => path.join(directory, name)));
  const candidates = env.CHROME_BIN
    ? [env.CHROME_BIN]
    : [
        ...below((env.PATH ?? '').split(path.delimiter), COMMANDS),
        ...below(['/Applications', path.join(homedir(), 'Applications')], MAC_APPS),
        ...below([env.LOCALAPPDATA, env.PROGRAMFILES, env['PROGRAMFILES(X86)']], WINDOWS_APPS),
        chromium.executablePath(),
      ];
  return candidates.filter((candidate) => existsSync(candidate));
}

/** @param {string} executablePath */
export function launchBrowser(executablePath) {
  return chromium.launch({ executablePath, args: FLAGS, timeout: 60_000 });
}

/** A downloaded browser may lack system libraries, and one from a snap cannot read the temporary directory. */
async function works(executable) {
  const directory = mkdtempSync(path.join(tmpdir(), 'fallacies-browser-'));
  const file = path.join(directory, 'empty.html');
  writeFileSync(file, '<!doctype html>');
  let browser;
  try {
    browser = await launchBrowser(executable);
    await (await browser.newPage()).goto(pathToFileURL(file).href);
    return true;
  } catch (error) {
    console.log(`Cannot use ${executable}: ${error.message.split('\n', 1)[0]}`);
    return false;
  } finally {
    await browser?.close();
    rmSync(directory, { recursive: true, force: true });
  }
}

/**
 * Runs Playwright's installer, and stops it when the signal aborts.
 * @param {AbortSignal} signal
 * @returns {Promise<string | undefined>} why it failed
 */
export async function downloadBrowser(signal, env = process.env) {
  const cli = path.join(path.dirname(createRequire(import.meta.url).resolve('playwright-core/package.json')), 'cli.js');
  const installer = spawn(process.execPath, [cli, 'install', '--no-shell', 'chromium'], {
    // By default it also deletes the browsers that it takes for unused.
    env: { ...env, PLAYWRIGHT_SKIP_BROWSER_GC: '1' },
    stdio: 'ignore',
    signal,
  });
  try {
    const [status] = await once(installer, 'exit');
    return status === 0 ? undefined : 'the installer failed';
  } catch (error) {
    return signal.aborted ? 'the installer took too long' : error.message;
  }
}

/** The path of a working browser, or undefined. A wrong CHROME_BIN is returned as it is, so that the tests fail. */
export async function provideBrowser() {
  if (process.env.CHROME_BIN) return process.env.CHROME_BIN;
  for (const executable of findBrowsers()) {
    if (await works(executable)) return executable;
  }
  if (!['', '0', 'false'].includes(process.env.PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD ?? '')) return undefined;
  console.log('No usable Chrome, Chromium or Edge was found. Downloading Chromium, for at most two minutes.');
  const failure = await downloadBrowser(globalThis.AbortSignal.timeout(120_000));
  if (failure !== undefined) console.log(`Download: ${failure}. To retry, run \`npx playwright-core install --no-shell chromium\`.`);
  const executable = chromium.executablePath();
  return existsSync(executable) && (await works(executable)) ? executable : undefined;
}

import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser } from 'playwright-core';
import { onTestFinished } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { analyse } from '../../src/engine/analyse.ts';
import { runDist } from './dist-cli.ts';
import { SHARING_ENV } from './real-cli.ts';
import { runCli } from './run-cli.ts';
import { scratch } from './scratch.ts';
import { twoServices } from './two-services.ts';

/** A meeting on the service `orders`. Its commands run in this process, unless `built` is set. */
export async function pageMeeting(browser: Browser, chair = 'Ann', { moreCode = '', built = false } = {}) {
  const root = twoServices(moreCode);
  /** `join` opens the same review in another person's browser. */
  const join = (name: string) => attend(browser, name, root, built);
  return { ...(await join(chair)), join };
}

async function attend(browser: Browser, chair: string, root: string, built: boolean) {
  const home = scratch();
  const context = await browser.newContext({ offline: true });
  onTestFinished(() => context.close());
  const page = await context.newPage();
  // The commands need the date that the browser has.
  const inProcess = { ...SHARING_ENV, SOURCE_DATE_EPOCH: String(Math.floor(Date.now() / 1000)) };
  const run = async (argv: readonly string[], given = {}) => {
    const env = { HOME: home, USERPROFILE: home, ...given };
    return built ? runDist(argv, { cwd: root, env }) : runCli(argv, { cwd: root, analyse, env: { ...inProcess, ...env } });
  };
  const open = async (env = {}) => {
    await run(['review', '--service', 'orders', '-o', path.join(home, 'page.html')], env);
    await page.goto(pathToFileURL(path.join(home, 'page.html')).href);
    await page.evaluate("for (const fold of document.querySelectorAll('details')) fold.open = true");
  };
  await open();
  await page.getByLabel('Your name').fill(chair);
  return {
    root,
    home,
    page,
    run,
    open,
    box: (name: string) => page.getByRole('checkbox', { name, exact: true }),
    status: () => page.locator('#save').getByRole('status').innerText(),
    review: async (service = 'orders') => JSON.parse((await run(['review', '--service', service, '--json'])).stdout) as Review,
    /** Gives the arguments of the command that the page shows. */
    save: async () => {
      const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Save answers' }).click()]);
      await download.saveAs(path.join(home, 'Downloads', download.suggestedFilename()));
      return (await page.locator('#save code').innerText()).split(' ').slice(3);
    },
  };
}

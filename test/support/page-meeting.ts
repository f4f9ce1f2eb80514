import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser } from 'playwright-core';
import { onTestFinished } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { runDist } from './dist-cli.ts';
import { scratch } from './scratch.ts';
import { twoServices } from './two-services.ts';

/** A meeting on the service `orders`. */
export async function pageMeeting(browser: Browser, chair = 'Ann', moreCode = '') {
  const [root, home] = [twoServices(moreCode), scratch()];
  const context = await browser.newContext({ offline: true });
  onTestFinished(() => context.close());
  const page = await context.newPage();
  const run = (argv: readonly string[], env = {}) => runDist(argv, { cwd: root, env: { HOME: home, USERPROFILE: home, ...env } });
  const open = async (env = {}) => {
    run(['review', '--service', 'orders', '-o', path.join(home, 'page.html')], env);
    await page.goto(pathToFileURL(path.join(home, 'page.html')).href);
    await page.evaluate("for (const fold of document.querySelectorAll('details')) fold.open = true");
  };
  await open();
  await page.getByLabel('Chair').fill(chair);
  return {
    root,
    home,
    page,
    run,
    open,
    box: (name: string) => page.getByRole('checkbox', { name, exact: true }),
    status: () => page.locator('#save').getByRole('status').innerText(),
    review: (service = 'orders') => JSON.parse(run(['review', '--service', service, '--json']).stdout) as Review,
    /** Gives the arguments of the command that the page shows. */
    save: async () => {
      const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Save answers' }).click()]);
      await download.saveAs(path.join(home, 'Downloads', download.suggestedFilename()));
      return (await page.locator('#save code').innerText()).split(' ').slice(3);
    },
  };
}

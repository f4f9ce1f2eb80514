import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { downloadBrowser, findBrowsers } from '../../scripts/browser.mjs';
import { scratch } from '../support/scratch.ts';

/** An environment in which Playwright downloads from this handler alone. */
async function mirror(handler: RequestListener): Promise<NodeJS.ProcessEnv> {
  const server = createServer(handler).listen(0, '127.0.0.1');
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  return { PLAYWRIGHT_DOWNLOAD_HOST: `http://127.0.0.1:${port}`, PLAYWRIGHT_BROWSERS_PATH: scratch(), TMPDIR: scratch() };
}

it.each(['chromium', 'google-chrome', 'microsoft-edge'])('finds %s on the PATH', (name) => {
  const PATH = scratch({ [name]: '' });
  expect(findBrowsers({ PATH })[0]).toBe(path.join(PATH, name));
});

it('gives up a download that stalls, and leaves no connection open', async () => {
  const deadline = new AbortController();
  const closed: Promise<unknown>[] = [];
  const env = await mirror((_, response) => {
    closed.push(once(response, 'close'));
    deadline.abort();
  });
  expect(await downloadBrowser(deadline.signal, env)).toBe('the installer took too long');
  expect(await Promise.all(closed)).toHaveLength(1);
});

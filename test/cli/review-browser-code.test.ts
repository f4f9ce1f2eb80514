import { expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { analyse, buildReview } from '../../src/index.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

/** The browser's copy of each shared module gets another timeout or another dependency than the server's. */
const MONOREPO = {
  '.git/': '',
  'package.json': JSON.stringify({ workspaces: ['api', 'web'] }),
  'api/package.json': JSON.stringify({ name: 'api', main: 'main.ts', dependencies: { axios: '1', express: '5' } }),
  'api/client.ts': `import axios from 'axios';
export const stock = axios.create({ baseURL: process.env.STOCK_URL });
`,
  'api/loader.ts': `export function makeLoader({ repo }) {
  return { async run() { for (;;) { try { return await repo.load(); } catch {} } } };
}
`,
  'api/main.ts': `import axios from 'axios';
import express from 'express';
import { stock } from './client';
import { makeLoader } from './loader';
const repo = { load: () => axios.get(process.env.PRICE_URL, { timeout: 1000 }) };
const loader = makeLoader({ repo });
express().get('/', async (req, res) => res.json([await stock.get('/'), await loader.run()])).listen(80);
`,
  'web/package.json': JSON.stringify({ name: 'web', dependencies: { react: '19', 'react-dom': '19' } }),
  'web/src/app.jsx': `import { createRoot } from 'react-dom/client';
import { stock } from '../../api/client';
import { makeLoader } from '../../api/loader';
stock.defaults.timeout = 5000;
makeLoader({ repo: { load: async () => localStorage.getItem('price') } }).run();
createRoot(document.body).render(<p onClick={() => fetch('https://shop.test/clicks')} />);
`,
};

const parse = ({ stdout }: { stdout: string }) => JSON.parse(stdout) as Review;

it('has the findings of check, whatever browser code does with a shared module', async () => {
  const root = scratch(MONOREPO);
  const { findings } = await checkJson(root, '--preset', 'all');
  expect(findings.map(({ rule, location }) => `${rule} ${location.path}`)).toEqual(
    expect.arrayContaining(['require-timeout api/client.ts', 'require-backoff api/loader.ts']),
  );
  const ofLibrary = buildReview(await analyse({ root }));
  for (const review of [parse(await fallacies(root, 'review', '--json')), ofLibrary]) {
    expect(review.findings).toEqual(findings);
    expect(review.looked.files).toContainEqual(expect.objectContaining({ context: 'browser', files: 1, judged: 0 }));
  }
});

it.each(['md', 'json', 'html', 'summary', 'checklist'])('judges no browser file for the format %s', async (format) => {
  expect((await fallacies(scratch(MONOREPO), 'review', '--format', format)).asked?.contexts).toEqual(['server']);
});

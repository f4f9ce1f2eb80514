import { readFileSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { analyse } from '../../src/api/index.ts';
import { reviewOf } from '../support/places-project.ts';
import { checkJson, fallacies, reported } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const FETCH = "export const today = () => fetch('https://rates.example.com/today');";
const MANIFEST = JSON.stringify({ name: 'shop', dependencies: { express: '^4.21.0', axios: '^1.7.0', 'node-cron': '^3', bullmq: '^5' } });
const project = (files: Record<string, string>) => scratch({ '.git/': '', 'package.json': MANIFEST, ...files });

describe('a linked folder below a named path', () => {
  function linked(target = '../../shared') {
    const root = project({ 'shared/rates.ts': FETCH, 'api/src/server.ts': "import { today } from './shared/rates'; await today();" });
    symlinkSync(target, path.join(root, 'api/src/shared'));
    return path.join(root, 'api');
  }

  it('is mentioned, and checked once it is named', async () => {
    const api = linked();
    expect((await fallacies(api, 'check', '.')).stderr).toContain('api/src/shared links to shared');
    expect(await reported(api, '.', 'src/shared')).toEqual(['shared/rates.ts:1']);
  });

  it.each([[[]], [['.', 'src/shared']], [['.', '!src/shared']], [['src/server.ts']]])('needs no note for %j', async (paths) => {
    expect((await checkJson(linked(), ...paths)).notes).toEqual([]);
  });

  it('is counted but not followed if it leaves the repository', async () => {
    const { stdout } = await fallacies(linked(scratch({ 'rates.ts': FETCH })), 'check', '.');
    expect(stdout).toMatch(/1 .*link/);
    expect(stdout).not.toContain('rates.ts');
  });
});

it.each(['src/index.TS', 'design-review.YML', 'fallacies.config.JSON'])('mentions %s without failing', async (name) => {
  const root = project({ 'src/a.ts': 'export const a = 1;', [name]: '{}' });
  const note = expect.stringContaining(`${name} is not`) as string;
  expect(await fallacies(root, 'check', '--strict-input')).toMatchObject({ code: 0, stderr: note });
  expect(await fallacies(root, 'review')).toMatchObject({ stderr: note });
});

describe('a request to localhost', () => {
  const GET = "axios.get('http://localhost:4002/stock')";
  const route = (body: string) => `app.get('/stock', async (req, res) => { ${body}; res.end(); });`;
  const server = (code: string) =>
    project({
      'src/server.js': `import axios from 'axios'; import express from 'express'; import cron from 'node-cron'; import { Worker } from 'bullmq';
        const app = express(); ${code}; app.listen(4001);`,
    });

  it.each([
    [route(`await ${GET}`), ['low']],
    [route('await axios.get(`http://localhost:4002/stock/${req.params.sku}`)'), ['low']],
    [`const load = (n) => (n ? load(n - 1) : ${GET}); ${route('await load(2)')}`, ['low']],
    [`cron.schedule('* * * * *', async () => { await ${GET}; })`, ['low']],
    [`new Worker('stock', async () => { await ${GET}; })`, ['low']],
    [route("await axios.get(process.env.STOCK ?? 'http://localhost:4002')"), ['high']],
    [route("await axios.get('http://localhost:4002/stock', { timeout: 2000 })"), []],
    [route(`${GET}.catch(console.error)`), []],
    [route(`setTimeout(() => ${GET}, 10)`), []],
    [`await ${GET}`, []],
  ])('%s gives %j', async (code, severities) => {
    const { findings } = await checkJson(server(code), '--rule', 'require-timeout');
    expect(findings.map(({ severity }) => severity)).toEqual(severities);
  });

  it.each([
    [route(`await ${GET}`), 'no timeout'],
    [route(`${GET}.catch(console.error)`), 'no timeout (same machine)'],
  ])('is never said to need no timeout: %s', async (code, text) => {
    const root = server(code);
    await fallacies(root, 'review', '-o', 'page.html');
    const page = readFileSync(path.join(root, 'page.html'), 'utf8');
    expect(['localhost:4002', text, 'timeout not needed'].map((part) => page.includes(part))).toEqual([true, true, false]);
  });
});

describe('questions', () => {
  const hotspotsOf = async (code: string) => (await analyse({ root: project({ 'src/main.ts': code }), hotspots: true })).hotspots ?? [];
  const compare = (name: string) => `export function ${name}(a, b) {
    if (a.time < b.time) return -1;
    return a.time > b.time ? 1 : 0;
  }\n`;

  it('are asked once for a field in each function', async () => {
    const hotspots = await hotspotsOf(compare('compareEvents') + compare('compareOperations'));
    expect(hotspots.map(({ location }) => location.start.line)).toEqual([2, 6]);
  });

  it.each([
    ['await fs.rename(a, b)', 0],
    ['await rename(a, b)', 0],
    ['await promises.rename(a, b)', 0],
    ['await store.rename(a, b)', 1],
    ['await store.put(await fs.readFile(a))', 1],
  ])('about a retry of %s: %i', async (attempt, count) => {
    const hotspots = await hotspotsOf(`import fs, { rename } from 'node:fs/promises'; import { promises } from 'fs';
      export async function move(a, b, store) {
        for (let i = 0; i < 5; i++) {
          try { return ${attempt}; } catch (error) {
            if (!['EBUSY', 'EPERM'].includes(error.code)) throw error;
            console.warn(error);
            await new Promise((resolve) => setTimeout(resolve, 50));
          }
        }
      }`);
    expect(hotspots.filter(({ source }) => source === 'failure-pause')).toHaveLength(count);
  });
});

it('keeps fingerprints, and the answers that 0.13.0 stored for questions that are gone', async () => {
  const root = project({
    'src/main.ts': `import fs from 'node:fs/promises';
export function compareEvents(a, b) {
  if (a.time < b.time) return -1;
  return a.time > b.time ? 1 : 0;
}
export async function move(a,b){ for(let i=0;i<5;i++){try{return await fs.rename(a,b)}catch(e){await new Promise(r=>setTimeout(r,50))}}}
`,
    'design-review.yml': `version: 1
hotspots: # section 6eaa2957
  7a3d2ccbe6f7b31c9cdfc7ec392d6534:
    answer: yes
    why: Local
    by: Ada
    on: 2027-01-02 # 7a3d2ccb
    places:
      - at: src/main.ts:6
        digest: 2:500183844637b920.0b4b67.9b6f.7567.daee52.6330ce.09039ed62217.7180dca4112a95cdb1c1..104.1.1.0.16.0.101.0.4f53.9988acb6.811c9d.ef1840.672b87.811c9d.09039ed62217fb08.54.1.1.
    # end of 7a3d2ccb
  b00215c5f1b894277c5acb91ba57372b:
    answer: no
    why: Two hosts
    by: Ada
    on: 2027-01-02 # b00215c5
    places:
      - at: src/main.ts:4
        digest: 2:a036bad238fd2aa5.413a8b.e2e5.8b39.b38e56.65ad29.71809ed6fb08.0903dca42217112a81f2..64.1.1.0.44.0.58.0.4f53.f7b90f72.26b877.515663.d036e5.235660.85ee5d3c.12.1.1.
    # end of b00215c5
`,
  });
  const hotspots = (await reviewOf(root)).guidelines.flatMap(({ items }) => items).flatMap((item) => item.hotspots ?? []);
  const answers = Object.fromEntries(hotspots.map(({ fingerprint, status }) => [fingerprint.slice(0, 8), status]));
  expect(answers).toStrictEqual({ a6a981b0: 'open', b00215c5: 'confirmed', '7a3d2ccb': 'settled' });
  expect(await fallacies(root, 'check')).toMatchObject({ code: 0, stderr: '' });
});

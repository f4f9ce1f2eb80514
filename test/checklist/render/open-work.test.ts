import { expect, it } from 'vitest';
import { reviewOf } from '../answers/shop.ts';
import { answerBatch, fallacies } from '../../support/real-cli.ts';
import { ALL_ROWS, RETRIES, seatShop } from '../../support/seat-shop.ts';
import { withoutScript } from './reviews.ts';

const CRITICAL = { risk: 'Seats are sold twice', severity: 'critical', item: '4.6', reason: 'Seen.', place: 'src/main.js:6' };
const met = (id: string) => ({ id, rating: 'met', why: 'In the wiki' });
const page = async (root: string, format: string) => withoutScript((await fallacies(root, 'review', '--format', format)).stdout);
const dependenciesOf = async (root: string) => (await reviewOf(root)).pageDependencies.map(({ name }) => name).sort();

async function record(root: string, ...entries: readonly object[]): Promise<string> {
  const { code, stderr } = await answerBatch(root, entries);
  expect(code, stderr).toBe(0);
  return root;
}

it("merges a service's ratings and work as its page has them, from a file that is named .json", async () => {
  const root = await record(seatShop(), met('G10'), met('G4'), CRITICAL);
  expect((await fallacies(root, 'review', '-o', 'shop.json')).stderr).toBe('');
  const { stdout } = await fallacies(root, 'merge', 'shop.json');
  expect(stdout).toMatch(/Trade-offs are explicit \| \S+ Met \(by checkout team\) \| Not seen: recent decision records \|/);
  expect(stdout).toContain('| ❌ Fails (rated met, but 1 serious open) | Seats are sold twice (critical) |');
  expect(stdout).not.toMatch(/SIGTERM|❌ Fails \| No (?!timeout)/);
});

it.each(['html', 'md', 'summary', 'brief'])('%s counts a critical risk, starts with it, and qualifies a rating of met', async (format) => {
  const text = await page(await record(seatShop(), met('G4'), CRITICAL), format);
  expect(text).toMatch(format === 'brief' ? /Start here +2 problems and 1 risk/ : /1 risk open[^]+1 critical[^]+Start here/);
  expect(/Seats are sold twice|lack a timeout/.exec(text.split('Start here')[1])[0]).toBe(CRITICAL.risk);
  expect(text).toMatch(/rated\s+met,\s+but/i);
});

it.each(['html', 'md', 'summary'])('%s prints a fault before its fix', async (format) => {
  const [before, after] = (await page(seatShop(ALL_ROWS), format)).split('Read the result in pages');
  expect(after).toBeDefined();
  expect(before.split('Reads have no limit').at(-1)).toContain('main.js:12');
});

it('keeps brief short and its paths whole, whatever is recorded', async () => {
  const file = `src/${'deep/'.repeat(30)}a.js`;
  const risks = Array.from({ length: 30 }, (_, index) => ({ ...CRITICAL, risk: `${index} ${'seat '.repeat(30)}`, place: `${file}:1` }));
  const text = await page(
    await record(seatShop(RETRIES, { [file]: 'export const a = 1;' }), ...risks, met('G4'), { meeting: 'approved' }),
    'brief',
  );
  const lines = text.trimEnd().split('\n');
  expect(lines.length).toBeLessThanOrEqual(55);
  expect(lines.filter(({ length }) => length > 80).map((line) => line.trim())).toEqual(Array.from({ length: 4 }, () => `${file}:1`));
  expect(text).toMatch(/10 Trade-offs[^]+30 risks[^]+misses most[^]+-o review\.html\n$/);
  expect(text).not.toContain('Fix');
});

it('makes no place new by dismissing another, and lists the dismissal once', async () => {
  const root = await record(seatShop(RETRIES), { meeting: 'approved' });
  const before = await reviewOf(root);
  const [id] = before.pageProblems.find((one) => one.id === 'retry-storm').places.find(({ at }) => at.line === 13).fingerprints;
  const after = await reviewOf(await record(root, { id: String(id), dismiss: 'A local sidecar' }));
  const [shownBefore, shownAfter] = [before, after].map(({ systemRisks }) => systemRisks.find((one) => one.id === 'retry-storm').rule);
  expect(shownAfter).not.toBe(shownBefore);
  expect(after.conclusion.meeting.since).toEqual({ problems: [], places: [] });
  expect(await page(root, 'html')).toContain('A local sidecar');
  expect(await page(root, 'html')).not.toContain('Dismissed and assigned');
});

it('does not call a forced close graceful', async () => {
  const code = `import { Worker } from 'bullmq';
    const worker = new Worker('reports', async () => db.query('SELECT 1'));
    process.on('SIGTERM', async () => { server.close(); await worker.close(true); });`;
  expect(await page(seatShop(code), 'md')).not.toContain('Graceful shutdown');
});

it('takes a socket that it opens for a dependency, but not one that it accepts', async () => {
  const feed = `import WebSocket from 'ws';
    new WebSocket('wss://scores.example.com').send('hello');
    export const accept = (sockets: any, request: any) => sockets.handleUpgrade(request, request.socket, '', (viewer: WebSocket) => viewer.send('0:0'));`;
  const root = seatShop("import { accept } from './feed';\nserver.on('upgrade', (request) => accept(app.locals.sockets, request));", {
    'src/feed.ts': feed,
  });
  expect(await dependenciesOf(root)).toEqual(['PostgreSQL', 'rates.example.com', 'scores.example.com']);
});

it.each([
  ["const reply = await fetch('https://try.example.com');", false],
  ["await fetch('https://try.example.com');", false],
  ["export const reply = await fetch('https://try.example.com');", true],
  ["await ready();\nsetInterval(() => fetch('https://try.example.com'), 1000);", true],
])('the script %j adds a dependency: %s', async (script, isListed) => {
  expect((await dependenciesOf(seatShop('', { 'src/scripts/try.mjs': script }))).includes('try.example.com')).toBe(isListed);
});

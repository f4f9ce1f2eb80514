import { expect, it } from 'vitest';
import { answersText, SIGNED } from '../support/answer-project.ts';
import { edit } from '../support/jobs-project.ts';
import { placesOf, reviewOf } from '../support/places-project.ts';
import { fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';
import { write } from '../support/git-repository.ts';

const TOKEN = 'Xk4f8A7b6C5d4E3f2A1b0C9d8Qw';
const route = (name: string, body = 'await settle(req.body);') =>
  `app.post('/${name}', async (req, res) => {\n  ${body}\n  res.end();\n});\n`;

function shop(routes = route('paid')): string {
  return scratch({
    'package.json': JSON.stringify({ name: 'shop', type: 'module', dependencies: { express: '5', pg: '8' } }),
    'design-review.yml': SIGNED,
    'src/main.js': `import express from 'express';\nimport { settle, db } from './settle.js';\nconst app = express();\n${routes}app.listen(3000);\n`,
    'src/settle.js': `import pg from 'pg';
export const db = new pg.Pool({ query_timeout: 3000 });
export async function settle(order) {
  await db.query('UPDATE orders SET paid = true WHERE id = $1', [order.id]);
  await rewardBuyer(order);
}
async function rewardBuyer(order) {
  if (!order.isSandbox) return;
  await addCredit(order.buyer);
}
async function addCredit(buyer) {
  await db.query('INSERT INTO credits VALUES ($1)', [buyer]);
}
`,
    'test/settle.test.js': "import { settle } from '../src/settle.js';\nawait settle({});\n",
    'ann.json': '[{ "id": "G1", "rating": "not met", "why": "First file" }]',
    'bo.json': '[{ "id": "G2", "rating": "partly", "why": "Second file" }]',
    'wrong.json': '[{ "id": "G3", "rating": "great" }]',
  });
}

const placeIn = async (root: string) => placesOf(await reviewOf(root)).find(({ kind }) => kind === 'separate-writes');

it('reopens a place for a helper that it highlights, and not for a caller', async () => {
  const root = shop();
  await fallacies(root, 'answer', 'src/settle.js:4', '--dismiss', 'Only in the sandbox', '--by', 'Ann');
  edit(root, 'src/main.js', 'req.body', 'req.query');
  expect(await placeIn(root)).toMatchObject({ state: 'settled', callers: [{ path: 'src/main.js', line: 5 }] });
  edit(root, 'src/settle.js', '  if (!order.isSandbox) return;\n', '');
  const { state, note } = await placeIn(root);
  expect(state).toBe('open');
  expect(note).toMatch(/^Reopened: the code at src\/settle.js:8 has changed. It was found fine by Ann on [\d-]+: Only in the sandbox$/);
});

it('shows three callers, the unlike ones first, and counts the others', async () => {
  const root = shop(['a', 'b', 'c'].map((name) => route(name)).join('') + route('d', 'settle(req.body);'));
  const place = await placeIn(root);
  expect([place.callers.map(({ label }) => label), place.moreCallers]).toEqual([
    ['a', 'd', 'b'].map((name) => `\`POST /${name}\` calls \`settle\``),
    1,
  ]);
  expect(violations('review', await reviewOf(root))).toEqual([]);
  expect((await fallacies(root, 'review', '--format', 'html')).stdout).toContain('<details class="called-by"><summary>3 of 4 callers');
});

it.each([
  ['a function that nothing calls', (body) => `export async function pay(order) { ${body} }`, true],
  ['a route', (body) => `app.post('/pay', async function pay(order) { ${body} });`, false],
])('says whether the callers of %s are missing', async (_name, around, isMissing) => {
  const root = shop(`import Stripe from 'stripe';\n${around('await new Stripe(key).payouts.create({ amount: order.total });')}\n`);
  const { stdout } = await fallacies(root, 'review', '--format', 'html');
  expect(placesOf(await reviewOf(root)).some(({ at }) => at.path === 'src/main.js')).toBe(true);
  expect(stdout.includes('No call of this function was found')).toBe(isMissing);
});

it('goes on from a single caller to its route, through a cycle', async () => {
  const root = shop(
    "async function pay(req) {\n  await settle(req.body);\n  if (req.next) await again(req);\n}\nconst again = (req) => pay(req.next);\napp.post('/pay', pay);\n",
  );
  expect((await placeIn(root)).callers.map(({ label }) => label)).toEqual([
    '`pay` calls `settle`',
    'registers `pay`',
    '`again` calls `pay`',
  ]);
});

it('hides the token of a router that nothing mounts', async () => {
  const root = shop();
  const router = route(`hook/${TOKEN}`, "await settle(req.body); await fetch('https://a.example');");
  write(
    root,
    'src/hooks.js',
    `import express from 'express';\nimport { settle } from './settle.js';\nexport const app = express.Router();\n${router}`,
  );
  for (const format of ['html', 'md', 'json', 'summary', 'brief', 'checklist'])
    expect((await fallacies(root, 'review', '--format', format)).stdout, format).not.toContain(TOKEN);
  expect(JSON.stringify(await reviewOf(root))).toContain('/hook/…');
});

it('hides the token of a route in every format, and keeps a long name', async () => {
  const body = "await settle(req.body); await db.query('SELECT * FROM orders'); await fetch('https://a.example');";
  const root = shop(route(`webhook/${TOKEN}`, body) + route('payment-method-configurations'));
  for (const format of ['html', 'md', 'json', 'summary', 'brief', 'checklist'])
    expect((await fallacies(root, 'review', '--format', format)).stdout, format).not.toContain(TOKEN);
  expect((await fallacies(root, 'answer', '--list')).stdout).not.toContain(TOKEN);
  const review = await reviewOf(root);
  expect(review.services.flatMap(({ entryPoints }) => entryPoints.map(({ name }) => name)).sort()).toEqual([
    'POST /payment-method-configurations',
    'POST /webhook/…',
  ]);
  expect(violations('review', review)).toEqual([]);
});

it.each(['ann.json bo.json', 'ann.json --import bo.json'])('records all of --import %s', async (files) => {
  const { code, stdout, stderr } = await fallacies(shop(), 'answer', '--import', ...files.split(' '), '--json');
  expect([code, stderr, JSON.parse(stdout)]).toMatchObject([0, '', { entries: [{ ids: ['G1'] }, { ids: ['G2'] }] }]);
});

it('writes nothing if a file is missing, and names a later file that is refused', async () => {
  const root = shop();
  expect([(await fallacies(root, 'answer', '--import', 'ann.json', 'none.json')).code, answersText(root)]).toEqual([2, SIGNED]);
  const { code, stderr } = await fallacies(root, 'answer', '--import', 'ann.json', 'wrong.json', 'bo.json');
  expect([code, stderr]).toEqual([1, expect.stringContaining('Not recorded: wrong.json')]);
  expect(answersText(root)).toMatch(/First file[^]*Second file/);
});

it('warns of a repeated flag only if it loses a value', async () => {
  const flags = '--risk Lost --reason Crash --severity low --severity high --place src/main.js:4 --place src/main.js:5';
  expect((await fallacies(shop(), 'answer', ...flags.split(' '))).stderr).toBe(
    'warning: --severity is given more than once; only its last value counts\n',
  );
});

it('has six uses in answer --help, on one screen', async () => {
  const { code, stdout } = await fallacies(scratch(), 'answer', '--help');
  expect([code, stdout.match(/^ {2}fallacies answer/gm).length]).toEqual([0, 6]);
  expect(stdout).toMatch(/^(?:.{0,80}\n){1,24}$/);
  expect(stdout).toContain('--help-all');
});

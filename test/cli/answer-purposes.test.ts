import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Review } from '../../src/index.ts';
import { answerProject, answersText } from '../support/answer-project.ts';
import { answerBatch, fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';

const STORE = { dependency: 'Postgres', role: 'Holds everything', outage: 'Nothing works.' };
const USES = { usedBy: ['Orders', 'Payments'], purposes: [{ user: 'Orders', purpose: 'stores orders' }] };

async function run(root: string, ...words: string[]) {
  const { code, stdout, stderr } = await fallacies(root, ...words);
  expect(code, stderr).toBe(0);
  return stdout;
}
const page = (root: string, format: string) => run(root, 'review', '--format', format);

async function recorded(usedBy: unknown, root = answerProject()) {
  const { code, stderr } = await answerBatch(root, { ...STORE, usedBy }, '--proposed');
  expect(code, stderr).toBe(0);
  return root;
}

function typed(usedBy: string) {
  const root = answerProject();
  writeFileSync(
    path.join(root, 'design-review.yml'),
    `version: 1\ndependencies:\n  Postgres:\n    role: Holds everything\n    usedBy:${usedBy}\n`,
  );
  return root;
}

async function usesIn(root: string) {
  const review = JSON.parse(await page(root, 'json')) as Review;
  expect([violations('review', review), violations('answers', parse(answersText(root)))]).toEqual([[], []]);
  const { usedBy, purposes } = review.namedDependencies?.[0] ?? {};
  return { usedBy, purposes };
}

it.each([
  [{ Orders: ' stores orders ', Payments: '' }],
  [{ Orders: 'stores orders', Payments: null }],
  [[{ Orders: 'stores orders' }, 'Payments']],
])('records the purposes of %j, and changes nothing on a second run', async (usedBy) => {
  const root = await recorded(usedBy);
  const text = answersText(root);
  expect(await usesIn(root)).toEqual(USES);
  expect(answersText(await recorded(usedBy, root))).toBe(text);
});

it.each([
  '\n      Orders: stores orders\n      Payments:',
  '\n      - Orders: stores orders\n      - Payments',
  ' [Orders: stores orders, Payments]',
])('reads %j, and keeps its spelling when another key changes', async (usedBy) => {
  const root = typed(usedBy);
  await run(root, 'answer', 'Postgres', '--outage', 'Nothing works.');
  expect(await usesIn(root)).toEqual(USES);
  expect(answersText(root).replace(/ # .*/g, '')).toContain(`usedBy:${usedBy}\n`);
});

it('takes a purpose from the flag, and replaces the earlier ones', async () => {
  const root = await recorded({ 'a=b': '' });
  expect(await usesIn(root)).toEqual({ usedBy: ['a=b'] });
  const use = (...uses: string[]) => run(root, 'answer', 'postgres', '--proposed', ...uses.flatMap((one) => ['--used-by', one]));
  await use('Orders=stores orders', 'Payments');
  expect(await usesIn(root)).toEqual(USES);
  expect(await run(root, 'answer', '--drafts')).toContain('Orders (stores orders), Payments');
  await use('Orders=sets a=1, b', 'Orders=reads');
  expect((await usesIn(root)).purposes).toEqual([{ user: 'Orders', purpose: 'sets a=1, b; reads' }]);
  await use('Orders');
  expect(await usesIn(root)).toEqual({ usedBy: ['Orders'] });
});

it.each([[[{ name: 'Orders', purpose: 'stores' }]], [{ Orders: 1 }], [{ '': 'stores' }], [3]])(
  'refuses %j with an example',
  async (usedBy) => {
    const { code, stderr } = await answerBatch(answerProject(), { ...STORE, usedBy });
    expect([code, stderr]).toEqual([2, expect.stringContaining('{"Orders": "stores orders"}')]);
  },
);

it.each([
  ['Orders=stores orders', 'Orders', 'stores orders'],
  ['mail-worker=runs with --queue=mail', 'mail-worker', 'runs with --queue=mail'],
  ['worker --queue=mail', 'worker --queue=mail', undefined],
  ['worker --queue=mail=sends mail', 'worker --queue=mail', 'sends mail'],
])('reads %s alike as a flag and on standard input', async (use, user, purpose) => {
  const flagged = await recorded([]);
  await run(flagged, 'answer', 'postgres', '--proposed', '--used-by', use);
  for (const root of [flagged, await recorded([use]), await recorded(use)])
    expect(await usesIn(root)).toEqual({ usedBy: [user], purposes: purpose && [{ user, purpose }] });
});

it('asks for a list where a comma may be part of a purpose', async () => {
  const { code, stderr } = await answerBatch(answerProject(), { ...STORE, usedBy: 'Orders=stores, Payments' });
  expect([code, stderr]).toEqual([2, expect.stringContaining('give a list')]);
});

it('names the line of an item with two keys', async () => {
  const { stderr } = await fallacies(typed('\n      - name: Orders\n        purpose: stores'), 'review');
  expect(stderr).toMatch(/design-review\.yml:6.+one name with its purpose/);
});

it('labels only the arrows that have a purpose, and lists the uses where there is no map', async () => {
  const root = await recorded({ Orders: 'stores <b>"orders"', Payments: '' });
  await run(root, 'answer', '--recommendation', 'Ship it.', '--by', 'Ada');
  const markdown = await page(root, 'md');
  expect(markdown).toContain('n0-->|"stores #60;b#62;#34;orders#34;"|n2\n  n1-->n2\n');
  expect(markdown).not.toContain('Used by');
  expect((await page(root, 'html')).match(/(?<=class="purpose">)[^<]*/g)).toEqual([
    expect.stringMatching(/^stores &\S+;b&\S+;orders&\S+;$/),
  ]);
  expect(await page(root, 'summary')).toContain('Used by: Orders (stores <b>"orders"), Payments');
});

it('shortens a long purpose on its arrow, and has all of it in the table', async () => {
  const purpose = 'stores every order together with its lines and its address';
  const root = await recorded({ Orders: purpose });
  await run(root, 'answer', '--recommendation', 'Ship it.', '--by', 'Ada');
  const markdown = await page(root, 'md');
  expect(markdown).toMatch(/-->\|"stores every order.{0,22}#8230;"\|/);
  expect(markdown).toContain(`| Orders (${purpose}) |`);
});

it('compares and merges purposes', async () => {
  const root = await recorded({ Orders: 'stores orders' });
  await run(root, 'review', '--json', '--output', 'before.json');
  expect(await run(root, 'review', '--since', 'before.json')).not.toContain('Changed.');
  await recorded({ Orders: 'reads orders' }, root);
  expect(await run(root, 'review', '--since', 'before.json')).toMatch(/Postgres.+Changed\./);
  expect(await run(root, 'merge', 'before.json')).toContain('Orders (stores orders)');
});

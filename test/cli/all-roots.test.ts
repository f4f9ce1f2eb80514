import path from 'node:path';
import { expect, it } from 'vitest';
import { commitAll, fetching, git, write } from '../support/git-repository.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const ROOT = '{ "root": true }';
const FILES = ['orders-old/main.js', 'orders/main.js', 'orders/[eu] sync/main.js'];

const monorepo = () =>
  commitAll(
    scratch({
      ...Object.fromEntries(FILES.map((file) => [file, fetching('old')])),
      'orders/fallacies.config.json': ROOT,
      'orders/[eu] sync/package.json': `{ "fallacies": ${ROOT} }`,
    }),
  );

async function check(cwd: string, ...flags: string[]) {
  const { code, stdout } = await fallacies(cwd, 'check', '--all-roots', '--format', 'compact', ...flags);
  return { code, files: stdout.match(/^[^:\n]+/gm) ?? [] };
}

it('reports each finding once, with its whole path, until the baseline of its own root accepts it', async () => {
  const root = monorepo();
  for (const [index, file] of FILES.entries()) {
    expect(await check(root)).toEqual({ code: 1, files: FILES.slice(index) });
    await fallacies(path.join(root, path.dirname(file)), 'baseline');
  }
  expect(await check(root)).toEqual({ code: 0, files: [] });
});

it('gives whole paths for hotspots, unknown sites and every place of a risk', async () => {
  const root = scratch({
    '.git/': '',
    'orders/fallacies.config.json': ROOT,
    'orders/design-review.yml': 'version: 1\nrisks: [{ title: Charged twice, severity: high, places: ["main.js:1", "main.js:2"] }]\n',
    'orders/main.js': `import Stripe from 'stripe';
      export const pay = (amount) => new Stripe('key').charges.create({ amount });
      export const load = (options) => fetch('https://api.example', options);`,
  });
  const { stdout } = await fallacies(root, 'check', '--all-roots', '--format', 'compact', '--show', 'risks,unknown');
  expect(stdout).toMatch(/hotspot\][^]+Also at [^]+unknown\]/);
  expect(new Set(stdout.match(/\S*main\.js/g))).toEqual(new Set(['orders/main.js']));
});

it('fails on a new root with --new-since, although the later roots are clean', async () => {
  const root = monorepo();
  write(root, 'billing/fallacies.config.yml', 'root: true\n');
  write(root, 'billing/main.js', fetching('new'));
  expect(await check(root, '--new-since', 'HEAD')).toEqual({ code: 1, files: ['billing/main.js'] });
});

it('checks a nested git repository as a part of the root around it', async () => {
  const root = monorepo();
  git(root, 'tag', 'release');
  write(root, 'orders/shared/main.js', fetching('shared'));
  commitAll(path.join(root, 'orders/shared'));
  expect(await check(root, '--new-since', 'release')).toEqual({ code: 1, files: ['orders/shared/main.js'] });
});

it('names each root in the terminal, and skips one without sources of its own', async () => {
  const root = scratch({ '.git/': '', 'orders/fallacies.config.json': ROOT, 'orders/main.js': fetching('old') });
  const { stdout, stderr } = await fallacies(root, 'check', '--all-roots');
  expect([stdout.match(/^Checking .*/gm), stderr]).toEqual([['Checking ./orders/'], '']);
  expect((await fallacies(root, 'check', '--all-roots', '--format', 'github')).stdout).toContain('file=orders/main.js,');
});

it('does not warn about an outer root with only tooling, since its services have server code', async () => {
  const root = scratch({
    '.git/': '',
    'eslint.config.js': 'export default [];',
    'orders/fallacies.config.json': ROOT,
    'orders/main.js': fetching('old'),
  });
  expect((await fallacies(root, 'check', '--all-roots')).stderr).not.toContain('no file was judged');
});

it('warns in a repository without sources', async () => {
  expect((await fallacies(scratch({ '.git/': '' }), 'check', '--all-roots')).stdout).toContain(
    'No TypeScript or JavaScript source was found',
  );
});

it('names the root whose baseline is damaged, and exits with 2', async () => {
  const root = monorepo();
  write(root, 'orders/fallacies-baseline.json', '{');
  const { code, stderr } = await fallacies(root, 'check', '--all-roots', '--format', 'compact');
  expect([code, stderr]).toEqual([2, expect.stringMatching(/Checking \.\/orders\/\nfallacies: .*fallacies-baseline\.json/)]);
});

it.each(['.', '--json', '--output=out.txt', '--staged-only', '--watch', '--fail-on-empty'])('refuses %s', async (argument) => {
  const { code, stderr } = await fallacies(scratch(), 'check', '--all-roots', argument);
  expect([code, stderr]).toEqual([2, expect.stringContaining('--all-roots')]);
});

it.each([
  ['orders', 'sales'],
  ['orders/[eu] sync', 'sync'],
])('keeps the old findings of the root %s when it moves to %s', async (from, to) => {
  const root = monorepo();
  git(root, 'mv', from, to);
  expect(await check(root, '--new-since', 'HEAD')).toEqual({ code: 0, files: [] });
  write(root, `${to}/main.js`, fetching('old', 'new'));
  expect(await check(root, '--new-since', 'HEAD')).toEqual({ code: 1, files: [`${to}/main.js`] });
});

it('reports the findings of a root that is a copy of another', async () => {
  const root = monorepo();
  write(root, 'copy/fallacies.config.json', ROOT);
  write(root, 'copy/main.js', fetching('old'));
  expect(await check(root, '--new-since', 'HEAD')).toEqual({ code: 1, files: ['copy/main.js'] });
});

it('checks the later roots after one that cannot be checked', async () => {
  const root = monorepo();
  write(root, 'fallacies.config.json', '{ "rules": { "no-such-rule": "off" } }');
  expect(await check(root)).toEqual({ code: 2, files: FILES.slice(1) });
});

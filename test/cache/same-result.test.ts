import { cpSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { write } from '../support/git-repository.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';
import { cached, cachedAndFresh } from './cached-review.ts';

const FIXTURES = path.join(import.meta.dirname, '../../fixtures');
const foldersIn = (folder: string): string[] =>
  readdirSync(path.join(FIXTURES, folder), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => path.join(folder, name));
const REPOSITORIES = [
  ...foldersIn('repositories'),
  ...foldersIn('').filter((name) => !['repositories', 'rules', 'compatibility'].includes(name)),
];

const NODE = {
  '.git/': '',
  'api/package.json': '{ "name": "api", "scripts": { "start": "node main.js" } }',
  'api/main.js': "fetch('https://billing.acme.dev/due').then(console.log);\n",
};
/** Each has a stray ending, and a name that some reader matches. */
const BORDERLINE = {
  'invoices/pom.xml': '<project/>',
  'invoices/Procfile': 'web: java -jar invoices.jar\n',
  'retired/build.gradle.bak': '',
  'retired/Procfile': 'web: java -jar retired.jar\n',
  'docs/adr/0099-queue.md': '# Use a queue\n',
};

it.each(REPOSITORIES)(
  '%s gives the same output with no cache, an empty one and a filled one',
  async (fixture) => {
    const [root, cache] = [scratch({ '.git/': '', ...BORDERLINE }), scratch()];
    cpSync(path.join(FIXTURES, fixture), root, { recursive: true });
    // One fixture has only manifests, and so nothing to judge.
    for (const [command, ...flags] of [['check', '--fail-on', 'never'], ['review']]) {
      const first = await cached(root, cache, command, '--json', ...flags);
      expect(first.code, first.stderr).toBe(0);
      write(root, `notes/${command}.md`, '# Notes');
      expect(await cachedAndFresh(root, cache, command, '--json', ...flags)).toEqual({ ...first, isCached: true });
    }
  },
  180_000,
);

it.each([
  ['pom.xml', 'java'],
  ['build.gradle', 'java'],
  ['requirements.txt', 'python'],
  ['go.mod', 'go'],
  ['Gemfile', 'ruby'],
])('a new %s beside a Procfile adds a %s service to a cached review', async (file, language) => {
  const [root, cache] = [scratch({ ...NODE, 'billing/Procfile': 'web: ./start\n' }), scratch()];
  expect((await cached(root, cache, 'review', '--json')).stdout).not.toContain(`"${language}"`);
  write(root, `billing/${file}`, '');
  expect((await cachedAndFresh(root, cache, 'review', '--json')).stdout).toContain(`"${language}"`);
});

it('a report saved under the name of a settings file gives the same check with and without the cache', async () => {
  const root = scratch(NODE);
  write(root, 'api/.fallaciesrc.json', (await fallacies(root, 'check', '--json')).stdout);
  expect((await cachedAndFresh(root, scratch(), 'check', '--json')).code).toBeLessThan(2);
});

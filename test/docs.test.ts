import { readdirSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { deadLinks, relativeLinks } from './support/markdown.ts';

const root = path.resolve(import.meta.dirname, '..');

function pagesIn(folder: string) {
  const names = readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' });
  return names.filter((name) => name.endsWith('.md')).map((name) => `${folder}/${name}`);
}

// lab/.packages holds installed packages, with pages of their own.
const labFolders = readdirSync(path.join(root, 'lab'), { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && entry.name !== '.packages')
  .map(({ name }) => `lab/${name}`);
const pages = ['docs', 'rules', 'src', 'checklist', 'bench', ...labFolders].flatMap(pagesIn);

it.each(['README.md', 'CONTRIBUTING.md', 'CHANGELOG.md', 'lab/README.md', 'test/README.md', ...pages])('%s has no dead link', (page) => {
  expect(deadLinks(path.join(root, page))).toEqual([]);
});

it('the README links to the index of the manual, and the index to every page', () => {
  expect(relativeLinks(path.join(root, 'README.md'))).toContain('docs/README.md');
  const indexed = ['README.md', ...relativeLinks(path.join(root, 'docs/README.md'))].map((link) => `docs/${link}`);
  expect(indexed).toEqual(expect.arrayContaining(pagesIn('docs')));
});

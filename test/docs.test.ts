import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { deadLinks, relativeLinks, tokensOf } from './support/markdown.ts';

const root = path.resolve(import.meta.dirname, '..');

function pagesIn(folder: string) {
  const names = readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' });
  return names.filter((name) => name.endsWith('.md')).map((name) => `${folder}/${name}`);
}

// lab/.packages holds installed packages, with pages of their own.
const labFolders = readdirSync(path.join(root, 'lab'), { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && entry.name !== '.packages')
  .map(({ name }) => `lab/${name}`);
const pages = ['docs', 'rules', 'src', 'checklist', 'bench', 'fixtures/demo', ...labFolders].flatMap(pagesIn);

it.each(['README.md', 'CONTRIBUTING.md', 'CHANGELOG.md', 'lab/README.md', 'test/README.md', 'scripts/dependencies.md', ...pages])(
  '%s has no dead link',
  (page) => {
    expect(deadLinks(path.join(root, page))).toEqual([]);
  },
);

const written = pagesIn('docs');
const manual = written.filter((page) => /^docs\/[a-z-]+\.md$/.test(page));

it('the README links to each task page and the index, and the index to every page', () => {
  expect(relativeLinks(path.join(root, 'README.md'))).toEqual(expect.arrayContaining(['docs/README.md#reference', ...manual]));
  const indexed = ['README.md', ...relativeLinks(path.join(root, 'docs/README.md'))].map((link) => `docs/${link}`);
  expect(indexed).toEqual(expect.arrayContaining(written));
});

it('gives the last two releases in the changelog a date and the same headings, in order', () => {
  const order = ['What you gain', 'To upgrade', 'What else you will notice'];
  const releases: { title: string; headings: string[] }[] = [];
  for (const token of tokensOf(path.join(root, 'CHANGELOG.md'))) {
    if (token.type !== 'heading') continue;
    if (token.depth === 2) releases.push({ title: token.text, headings: [] });
    else releases.at(-1)?.headings.push(token.text);
  }
  expect(releases).toHaveLength(2);
  for (const { title, headings } of releases) {
    // Only the newest entry may be waiting for its release.
    const dated = title === releases[0].title ? title.replace('unreleased', '0000-00-00') : title;
    expect(dated).toMatch(/^\d+\.\d+\.\d+ \(\d{4}-\d\d-\d\d\)$/);
    expect(headings, title).toEqual(order);
  }
});

it('cites no source file of the catalog on a page of the package, which lacks those files', () => {
  const shipped = [...pagesIn('docs'), ...pagesIn('rules').filter((page) => /^rules\/(?!shared\/)[^/]+\/[^/]+$/.test(page))];
  expect(shipped.filter((page) => /src\/catalog\/\S+\.ts/.test(readFileSync(path.join(root, page), 'utf8')))).toEqual([]);
});

import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';

const root = path.resolve(import.meta.dirname, '..');
/** A runner that can download a package, followed by its flags and our name. */
const COMMAND = /\b(?:npx|pnpx|bunx|npm exec|(?:pnpm|yarn) dlx)\s+(?:-[\w=-]*\s+)*(?:fallacies\b|\$\{name\})/g;

const otherForms = (text: string): string[] =>
  (text.match(COMMAND) ?? []).filter((command) => !/^npx\s+--no-install\s+[^\s-]+$/.test(command));

it('tells the safe form of npx from the others', () => {
  const unsafe = ['npx fallacies', 'npx --no fallacies', 'npx --no-install --yes fallacies', 'pnpm dlx fallacies'];
  expect(otherForms([...unsafe, 'npx --no-install fallacies', 'npx vitest'].join(' check\n'))).toEqual(unsafe);
});

it('no page or source runs the package in a way that could download another of its name', () => {
  const inFolders = ['docs', 'rules', 'src', 'checklist', 'scripts', 'schema', 'fixtures/demo'].flatMap((folder) =>
    readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) => path.join(folder, name)),
  );
  const files = [...readdirSync(root), ...inFolders].filter((file) => /\.(?:md|ts|m?js|json|ya?ml)$/.test(file));
  expect(files).toContain(path.join('docs', 'getting-started.md'));
  expect(files.flatMap((file) => otherForms(readFileSync(path.join(root, file), 'utf8')).map((form) => `${file}: ${form}`))).toEqual([]);
});

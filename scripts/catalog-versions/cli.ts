/** `npm run catalog-versions -- PACKAGE... | --all`: lists the packages whose newest version the catalog lacks. */
import { spawnSync } from 'node:child_process';
import { catalog } from '../../src/catalog/index.ts';
import { createCatalogIndex } from '../../src/link/index.ts';
import { cataloguedPackages, compareWithNewest } from './compare.ts';

function newestOf(name: string): string {
  // On Windows npm is a batch file, which needs a shell.
  const { status, stdout, stderr, error } = spawnSync('npm', ['view', name, 'version'], {
    encoding: 'utf8',
    timeout: 60_000,
    shell: process.platform === 'win32',
  });
  if (status !== 0) throw error ?? new Error(stderr.trim().split('\n', 1).join(''));
  return stdout.trim();
}

const given = process.argv.slice(2);
const index = createCatalogIndex(catalog);
if (given.length === 0) {
  console.error('usage: npm run catalog-versions -- PACKAGE... | --all');
  process.exitCode = 2;
} else {
  const names = given.flatMap((name) => (name === '--all' ? cataloguedPackages(index) : name));
  const { lines, exitCode } = compareWithNewest(index, [...new Set(names)], newestOf);
  console.log(lines.join('\n'));
  process.exitCode = exitCode;
}

/** `npm run catalog-versions [-- PACKAGE... | --all]`: lists where the catalog is behind the published packages. */
import { spawnSync } from 'node:child_process';
import { folderOf, installInto } from '../../lab/harness/install.ts';
import { readResult } from '../../lab/harness/results.ts';
import { catalog } from '../../src/catalog/index.ts';
import { createCatalogIndex } from '../../src/link/index.ts';
import type { Release } from './advised-names.ts';
import { cataloguedPackages, compareWithPublished, type Sources } from './compare.ts';
import { FOLLOWED } from './followed.ts';

interface View {
  readonly version: string;
  readonly versions: string | readonly string[];
  readonly time?: Readonly<Record<string, string>>;
}

const published: Sources['published'] = (name) => {
  // On Windows npm is a batch file, which needs a shell.
  const { status, stdout, stderr, error } = spawnSync('npm', ['view', name, 'version', 'versions', 'time', '--json'], {
    encoding: 'utf8',
    timeout: 60_000,
    shell: process.platform === 'win32',
  });
  if (status !== 0) throw error ?? new Error(stderr.trim().split('\n', 1).join(''));
  const [view] = [JSON.parse(stdout) as View].flat();
  return { newest: view?.version ?? '', versions: [view?.versions ?? []].flat(), dates: view?.time };
};

async function install({ name, version }: Release): Promise<string> {
  const folder = folderOf(`advice-${name.replace('/', '+')}`, version);
  await installInto(folder, { [name]: version });
  return folder;
}

const given = [...new Set(process.argv.slice(2))];
const index = createCatalogIndex(catalog);
const { lines, exitCode } = await (given.includes('--all')
  ? compareWithPublished(index, cataloguedPackages(index), { published })
  : compareWithPublished(index, given.length > 0 ? given : FOLLOWED, { published, resultOf: readResult, install }));
console.log(lines.join('\n'));
process.exitCode = exitCode;

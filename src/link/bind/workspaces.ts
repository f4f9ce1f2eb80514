import picomatch from 'picomatch';
import satisfies from 'semver/functions/satisfies.js';
import { pathIn } from '../../base/directory-of.ts';
import { remembering } from '../../base/memoise-by-key.ts';
import type { FileHost } from './host.ts';
import type { Manifest, Manifests } from './manifest.ts';
import { ancestors, directoryOf, join } from './paths.ts';
import { fieldsOf, textsOf } from './shape.ts';

/** The packages of the repository, by the name in their manifest. */
export interface Workspaces {
  /** The directory of the package `name`. `from` is the directory of the importing file. */
  find(name: string, from: string): string | undefined;
}

export function findWorkspaces(host: FileHost, manifests: Manifests): Workspaces {
  let everywhere: ReadonlyMap<string, string> | undefined;

  const declaredAt = remembering((directory): ReadonlyMap<string, string> =>
    directoriesByName(manifests, workspaceDirectories(host, manifests.at(directory), directory)),
  );

  function anywhere(): ReadonlyMap<string, string> {
    everywhere ??= directoriesByName(manifests, host.findManifests().map(directoryOf));
    return everywhere;
  }

  return {
    find(name, from) {
      for (const directory of ancestors(from)) {
        const found = declaredAt(directory).get(name);
        if (found !== undefined) return found;
      }
      const range = registryRange(manifests.above(from), name);
      if (range === undefined) return anywhere().get(name);
      // The repository may publish a scoped package and also install it. Its source is used if its version satisfies the range.
      const home = name.startsWith('@') ? anywhere().get(name) : undefined;
      const version = home === undefined ? undefined : manifests.at(home)?.version;
      return version !== undefined && satisfies(version, range) ? home : undefined;
    },
  };
}

function registryRange(chain: readonly Manifest[], name: string): string | undefined {
  const range = chain.map((manifest) => manifest.dependencies.get(name)).find((candidate) => candidate !== undefined);
  return range !== undefined && !/^(workspace|file|link|portal):|^\*$/.test(range) ? range : undefined;
}

/** Maps package names to directories. Of two packages with one name, the shallower wins, then the first in path order. */
function directoriesByName(manifests: Manifests, directories: readonly string[]): ReadonlyMap<string, string> {
  const depth = (directory: string): number => directory.split('/').length;
  const sorted = [...directories].sort((a, b) => depth(a) - depth(b) || (a < b ? -1 : 1));
  const names = new Map<string, string>();
  for (const directory of sorted) {
    const name = manifests.at(directory)?.name;
    if (name !== undefined && !names.has(name)) names.set(name, directory);
  }
  return names;
}

function workspaceDirectories(host: FileHost, manifest: Manifest | undefined, directory: string): string[] {
  const globs = workspaceGlobs(host, manifest, directory);
  if (globs.length === 0) return [];
  const wanted = globs.filter((glob) => !glob.startsWith('!')).flatMap((glob) => expandGlob(host, directory, glob.split('/')));
  const unwanted = globs.filter((glob) => glob.startsWith('!') && glob !== '!').map((glob) => picomatch(glob.slice(1)));
  const relative = (path: string): string => (directory === '' ? path : path.slice(directory.length + 1));
  return [directory, ...new Set(wanted)].filter((path) => path === directory || !unwanted.some((matches) => matches(relative(path))));
}

function workspaceGlobs(host: FileHost, manifest: Manifest | undefined, directory: string): string[] {
  const inside = (name: string): string => pathIn(directory, name);
  const fromFile = (name: string): string[] => {
    const path = inside(name);
    const data = host.isFile(path) ? host.readData(path) : undefined;
    return data !== undefined && 'value' in data ? textsOf(fieldsOf(data.value).packages) : [];
  };
  const globs = [...(manifest?.workspaces ?? []), ...fromFile('pnpm-workspace.yaml'), ...fromFile('lerna.json')];
  return globs.map((glob) => (glob.startsWith('!') ? `!${cleanGlob(glob.slice(1))}` : cleanGlob(glob)));
}

function cleanGlob(glob: string): string {
  return glob.replace(/^\.\//, '').replace(/\/(package\.json)?$/, '');
}

/** Expands a glob, one segment at a time, to the matching directories that contain a package.json. */
function expandGlob(host: FileHost, directory: string, segments: readonly string[]): string[] {
  const [segment, ...rest] = segments;
  if (segment === undefined || segment === '') return host.isFile(pathIn(directory, 'package.json')) ? [directory] : [];
  if (segment === '**') {
    const deeper = (host.listDirectory(directory) ?? []).filter((name) => name !== 'node_modules' && !name.startsWith('.'));
    return [...expandGlob(host, directory, rest), ...deeper.flatMap((name) => expandGlob(host, pathIn(directory, name), segments))];
  }
  if (segment === '..') return [];
  if (!/[*?{[(!]/.test(segment)) return expandGlob(host, join(directory, segment) ?? directory, rest);
  const matches = picomatch(segment);
  const names = (host.listDirectory(directory) ?? []).filter((name) => name !== 'node_modules' && matches(name));
  return names.flatMap((name) => expandGlob(host, pathIn(directory, name), rest));
}

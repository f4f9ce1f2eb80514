import valid from 'semver/functions/valid.js';
import validRange from 'semver/ranges/valid.js';
import { readDependencySpec } from './dependency-spec.ts';
import type { BindNote, FileHost } from './host.ts';
import { overridesManifest, type ImportMaps } from './import-maps.ts';
import type { LockFile } from './lockfile.ts';
import type { Manifests } from './manifest.ts';
import { readPackageUrl, versionOfUrl } from './package-url.ts';
import { ancestors, below } from './paths.ts';
import { readLock } from './read-lockfile.ts';
import type { PackageVersion } from './resolution.ts';

interface VersionSources {
  readonly host: FileHost;
  readonly manifests: Manifests;
  readonly lockAt: (directory: string) => LockFile | undefined;
}

/** The question that `ModuleBinder.packageVersion` answers, for a directory. */
export function readVersions(
  host: FileHost,
  manifests: Manifests,
  importMaps: ImportMaps,
  note: (note: BindNote) => void,
): (directory: string, name: string) => PackageVersion | undefined {
  const locks = new Map<string, LockFile | undefined>();
  const answers = new Map<string, PackageVersion | undefined>();
  const lockAt = (directory: string): LockFile | undefined => {
    if (!locks.has(directory)) locks.set(directory, readLock(host, directory, manifests.at(directory)?.packageManager, note));
    return locks.get(directory);
  };
  const installed = (directory: string, name: string): PackageVersion | undefined => {
    const home = manifests.above(directory)[0]?.directory ?? directory;
    const key = `${home}\0${name}`;
    if (!answers.has(key)) answers.set(key, findVersion({ host, manifests, lockAt }, home, name));
    return answers.get(key);
  };
  return (directory, name) => {
    const imported = readPackageUrl(name);
    if (imported !== undefined) return versionOfUrl(imported);
    const mapping = importMaps(directory).find(({ target }) => readPackageUrl(target)?.name === name);
    const mapped = mapping && readPackageUrl(mapping.target);
    if (mapping === undefined || mapped === undefined) return installed(directory, name);
    const version = versionOfUrl(mapped);
    return overridesManifest(mapping, manifests.above(directory)[0]) ? version : (installed(directory, name) ?? version);
  };
}

/** `home` is the directory of a manifest, or one without any above it. */
function findVersion(sources: VersionSources, home: string, name: string): PackageVersion | undefined {
  const chain = sources.manifests.above(home);
  const wanting = chain.find((manifest) => manifest.dependencies.has(name));
  const asked = wanting === undefined ? undefined : plainRange(sources, home, name, wanting.dependencies.get(name) ?? '');
  const range = asked === undefined || validRange(asked) === null ? {} : { range: asked };
  const locked = lockedVersion(sources, home, wanting?.directory ?? home, name, asked);
  // For a git or tarball dependency, a lock file may have its address in place of a version.
  if (locked !== undefined && valid(locked) !== null) return { version: locked, ...range, from: 'lock' };
  if (wanting === undefined) return undefined;
  const exact = valid(range.range);
  return { ...(exact !== null && { version: exact }), ...range, from: 'manifest' };
}

function lockedVersion(
  { lockAt }: VersionSources,
  home: string,
  wanting: string,
  name: string,
  asked: string | undefined,
): string | undefined {
  for (const directory of ancestors(home)) {
    const lock = lockAt(directory);
    // Where the manifest that asks stands above the lock file, the lock file's own project is the one that gets it.
    if (lock !== undefined) return lock.version(below(directory, wanting) ?? '', name, asked);
  }
  return undefined;
}

/** The range that a manifest's entry asks for, after the root manifest's overrides. */
function plainRange(sources: VersionSources, home: string, name: string, written: string): string {
  return readDependencySpec(sources, home, name, sources.manifests.above(home).at(-1)?.overrides.get(name) ?? written).range;
}

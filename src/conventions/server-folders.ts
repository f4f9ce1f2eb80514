/** Finds the folders in which the project in one directory may keep server code. */
import { posix } from 'node:path';
import { serverConventions, type ServerConvention, type ServerFiles } from '../catalog/index.ts';
import { COMMAND_FILE, launchedFiles } from './launched-files.ts';
import { fieldsOf, parseManifest, valuesAt } from './manifest-values.ts';

/** Paths are relative to the root, with forward slashes. */
export interface ConventionHost {
  listDirectory(path: string): readonly string[] | undefined;
  readText(path: string): string | undefined;
}

/** One row of the table, applied to a project. Paths are relative to the root. */
export interface ServerFolder {
  readonly convention: ServerConvention;
  readonly files: ServerFiles;
  readonly project: string;
  readonly folder: string;
  /** The project's configuration file for this convention, if it has one. */
  readonly manifest: string | undefined;
  /** A manifest, a dependency or an unambiguous path shows that the project uses the convention. */
  readonly isDeclared: boolean;
  /** The entry files that the manifest names. */
  readonly namedEntries: readonly string[];
}

export interface Project {
  readonly directory: string;
  readonly names: readonly string[];
  readonly dependencies: readonly string[];
}

export function readProject(host: ConventionHost, directory: string): Project {
  const names = host.listDirectory(directory) ?? [];
  const json = names.includes('package.json') ? readManifest(host, join(directory, 'package.json')) : undefined;
  const fields = ['dependencies', 'devDependencies'].flatMap((key) => valuesAt(json, key)).flatMap(fieldsOf);
  return { directory, names, dependencies: fields.map(([name]) => name) };
}

export function serverFoldersOf(host: ConventionHost, project: Project): readonly ServerFolder[] {
  return serverConventions
    .filter(({ staticAdapter }) => staticAdapter === undefined || !project.dependencies.includes(staticAdapter))
    .flatMap((convention) => foldersOf(host, project, convention));
}

/** The manifests in a directory that can name a folder of functions or an entry file. */
export function locatingManifestsIn(host: ConventionHost, directory: string): readonly string[] {
  const isLocating = (name: string): boolean =>
    serverConventions.some(({ manifest, files }) => manifest?.test(name) === true && files.some((row) => row.folderKeys ?? row.entryKeys));
  return (host.listDirectory(directory) ?? [])
    .filter((name) => /\.(?:toml|jsonc?)$/.test(name) && isLocating(name))
    .map((name) => join(directory, name));
}

function foldersOf(host: ConventionHost, project: Project, convention: ServerConvention): readonly ServerFolder[] {
  const { directory, dependencies } = project;
  const manifest = manifestOf(project, convention);
  const isUsed = manifest !== undefined || dependencies.some((name) => convention.packages?.test(name) === true);
  if (convention.kind === 'runtime') return runtimeFolders(host, project, convention, isUsed);
  return convention.files
    .filter((files) => isUsed || mayBeUndeclared(project, files))
    .flatMap((files) => {
      const configured = pathsIn(host, manifest, files.folderKeys);
      const namedEntries = pathsIn(host, manifest, files.entryKeys).map((path) => join(directory, path));
      const isDeclared = isUsed || files.identifiedBy === 'path';
      const common = { convention, files, project: directory, manifest, isDeclared, namedEntries };
      return (configured.length > 0 ? configured : files.folders).map((folder) => ({ ...common, folder: join(directory, folder) }));
    });
}

/** A runtime also runs scripts and front ends, so it declares no file as a server. */
function runtimeFolders(
  host: ConventionHost,
  { directory, names }: Project,
  convention: ServerConvention,
  isUsed: boolean,
): readonly ServerFolder[] {
  const launched = (launcher: RegExp): readonly string[] =>
    names
      .filter((name) => COMMAND_FILE.test(name))
      .flatMap((name) => launchedFiles(name, host.readText(join(directory, name)) ?? '', launcher))
      .map((path) => join(directory, path));
  return convention.files.flatMap((files) => {
    const namedEntries = files.launchedBy ? launched(files.launchedBy) : [];
    const applies = files.launchedBy ? namedEntries.length > 0 : isUsed;
    return applies
      ? [{ convention, files, project: directory, folder: directory, manifest: undefined, isDeclared: false, namedEntries }]
      : [];
  });
}

function manifestOf({ directory, names }: Project, { manifest, kind }: ServerConvention): string | undefined {
  // `lib/vercel.ts` is source code.
  const isSource = (name: string): boolean => kind === 'platform' && name.endsWith('.ts') && !names.includes('package.json');
  const found = manifest && names.find((name) => manifest.test(name) && !isSource(name));
  return found === undefined ? undefined : join(directory, found);
}

/** `supabase/functions` counts in any directory, but `api` only at the root of a package or repository. */
function mayBeUndeclared({ directory, names }: Project, { identifiedBy, folders, needsNoPackage }: ServerFiles): boolean {
  if (identifiedBy === 'path' || needsNoPackage === true) return folders.some((folder) => names.includes(folder.split('/')[0] ?? ''));
  return identifiedBy !== undefined && (directory === '' || names.includes('package.json'));
}

function pathsIn(host: ConventionHost, manifest: string | undefined, keys: readonly string[] | undefined): readonly string[] {
  if (manifest === undefined || keys === undefined) return [];
  const data = readManifest(host, manifest);
  return keys.flatMap((key) => valuesAt(data, key)).filter((value) => typeof value === 'string');
}

function readManifest(host: ConventionHost, path: string): unknown {
  return parseManifest(path, host.readText(path) ?? '');
}

function join(directory: string, path: string): string {
  const joined = posix.join('.', directory, path, '.');
  return joined === '.' ? '' : joined;
}

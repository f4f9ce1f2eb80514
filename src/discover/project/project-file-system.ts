/** The files that there would be if a ts-morph project were saved. */
import { hash } from 'node:crypto';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { DISK, type DirectoryEntry, type FileSystem, type FileType } from '../file-system.ts';
import { limitedBytes } from '../limits.ts';
import { portablePath } from '../named-files.ts';
import { isOnDisk, type MorphFileSystem, type MorphProject } from './morph-project.ts';

/** By absolute path. */
export type Texts = ReadonlyMap<string, string>;

const FILE = fileType(true, false);
const DIRECTORY = fileType(false, true);

/** The project's current texts, each at the place where a walk from the root finds it. */
export function textsOf(project: MorphProject, root: string): Texts {
  const placeOf = placesIn(project, root);
  return new Map(project.getSourceFiles().map((file) => [placeOf(file.getFilePath()), file.getFullText()]));
}

/** Spells a path from the root, although the project or the root may name it through a link. */
export function placesIn(project: MorphProject, root: string): (file: string) => string {
  const saved = savedFiles(project);
  const realRoot = realPlace(saved, root);
  return (file) => path.resolve(root, portablePath(realRoot, realPlace(saved, path.resolve(file))));
}

/** Lays the texts over the project's file system, and hides what the project has moved or deleted. */
export function projectFileSystem(project: MorphProject, texts: Texts): FileSystem {
  const saved = savedFiles(project);
  const listings = listingsOf(texts);
  const pending = project.getModuleResolutionHost();
  const remains = (place: string, type: FileType): boolean => {
    const name = nameIn(project.getFileSystem(), place);
    return type.isDirectory() ? pending.directoryExists?.(name) !== false : !type.isFile() || pending.fileExists(name);
  };
  return {
    ...saved,
    list(directory) {
      const own = listings.get(directory);
      const stored = own !== undefined && saved.stat(directory) === undefined ? [] : saved.list(directory);
      const others = stored.filter((entry) => own?.has(entry.name) !== true && remains(path.join(directory, entry.name), entry));
      return [...others, ...(own?.values() ?? [])].sort((a, b) => (a.name < b.name ? -1 : 1));
    },
    read(file) {
      const text = texts.get(file);
      return text === undefined ? saved.read(file) : limitedBytes(file, text);
    },
    realPath: (file) => realPlace(saved, file),
    stat(file) {
      const text = texts.get(file);
      if (text !== undefined) return { ...FILE, stamp: hash('sha1', text) };
      if (listings.has(file)) return { ...DIRECTORY, stamp: '' };
      const found = saved.stat(file);
      return found && remains(file, found) ? found : undefined;
    },
  };
}

function savedFiles(project: MorphProject): FileSystem {
  // `stat` throws for a path below a file.
  if (isOnDisk(project)) return { ...DISK, stat: (file) => (existsSync(file) ? DISK.stat(file) : undefined) };
  const host = project.getFileSystem();
  return {
    list: (directory) =>
      host
        .readDirSync(nameIn(host, directory))
        .map(({ name, isFile, isDirectory, isSymlink }) => ({ name: path.basename(name), ...fileType(isFile, isDirectory, isSymlink) })),
    read: (file) => limitedBytes(file, host.readFileSync(nameIn(host, file))),
    realPath: (file) => path.resolve(host.realpathSync(nameIn(host, file))),
    stat(file) {
      const name = nameIn(host, file);
      if (host.fileExistsSync(name)) return { ...FILE, stamp: hash('sha1', host.readFileSync(name)) };
      return host.directoryExistsSync(name) ? { ...DIRECTORY, stamp: '' } : undefined;
    },
    tracked: () => [],
  };
}

/** ts-morph uses forward slashes, and in memory no drive letter. */
function nameIn(host: MorphFileSystem, place: string): string {
  const name = place.split(path.sep).join('/');
  return host.getCurrentDirectory() === '/' ? name.replace(/^[a-z]:/i, '') : name;
}

/** Resolves the links in the part of the path that exists. */
function realPlace(saved: FileSystem, place: string): string {
  try {
    return saved.realPath(place);
  } catch {
    const parent = path.dirname(place);
    return parent === place ? place : path.join(realPlace(saved, parent), path.basename(place));
  }
}

function listingsOf(texts: Texts): ReadonlyMap<string, ReadonlyMap<string, DirectoryEntry>> {
  const listings = new Map<string, Map<string, DirectoryEntry>>();
  for (const file of texts.keys()) {
    for (let place = file; place !== path.dirname(place); place = path.dirname(place)) {
      const [parent, name] = [path.dirname(place), path.basename(place)];
      const entries = listings.get(parent) ?? new Map<string, DirectoryEntry>();
      listings.set(parent, entries.set(name, { name, ...(place === file ? FILE : DIRECTORY) }));
    }
  }
  return listings;
}

function fileType(isFile: boolean, isDirectory: boolean, isLink = false): FileType {
  return { isFile: () => isFile, isDirectory: () => isDirectory, isSymbolicLink: () => isLink };
}

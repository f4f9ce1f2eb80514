/** Reads a repository through a ts-morph project, and finds out later whether either has changed. */
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { DiskHost, FileWarning } from '../file-host.ts';
import type { FileSystem } from '../file-system.ts';
import { LiveDisk, type DiskChange } from '../live-disk.ts';
import { contains, readNamedFile, relative, type Located } from '../named-files.ts';
import { isOnDisk, type MorphProject } from './morph-project.ts';
import { aliasesOf } from './project-aliases.ts';
import { projectFileSystem, textsOf, type Texts } from './project-file-system.ts';

export class LiveProject {
  readonly #project: MorphProject;
  readonly #root: string;
  #poll: () => DiskChange = () => 'layout';

  constructor(project: MorphProject, root: string) {
    this.#project = project;
    this.#root = root;
  }

  /** A host with the project's texts as they are now. Later edits do not change it. */
  open(): DiskHost {
    const [project, root] = [this.#project, this.#root];
    const texts = textsOf(project, root);
    const aliases = aliasesOf(project, root, texts);
    const fileSystem = projectFileSystem(project, texts);
    const disk = new LiveDisk(root, fileSystem, { hasFileTimes: false });
    const host = disk.open();
    const namedStamps = new Map<string, string | undefined>();
    const isInMemory = (file: string): boolean => !isOnDisk(project) || texts.has(path.resolve(root, file));
    this.#poll = (): DiskChange => {
      const isNamedChanged = [...namedStamps].some(([place, stamp]) => fileSystem.stat(place)?.stamp !== stamp);
      const isSame = isDeepStrictEqual([texts, aliases], [textsOf(project, root), aliasesOf(project, root, texts)]);
      return isNamedChanged || !isSame ? 'layout' : disk.poll();
    };
    return {
      ...host,
      project: { texts, fileSystem, aliases, warnings: unreadFiles(host, texts) },
      locate(file) {
        if (!isInMemory(file)) return host.locate(file);
        const place = path.resolve(root, file);
        namedStamps.set(place, fileSystem.stat(place)?.stamp);
        return locateIn(fileSystem, root, place);
      },
      readLocated: (file) => (isInMemory(file) ? readNamedFile(root, file, fileSystem) : host.readLocated(file)),
    };
  }

  /** What has changed since `open`, or since the last call. After `layout`, call `open`. */
  poll(): DiskChange {
    return this.#poll();
  }
}

function locateIn(fileSystem: FileSystem, root: string, place: string): Located | undefined {
  if (fileSystem.stat(place)?.isFile() !== true) return undefined;
  const directory = path.dirname(place);
  const isAbove = directory !== root && contains(directory, root);
  return { path: relative(root, place), isOutside: false, ...(isAbove && { toRoot: relative(directory, root) }) };
}

function unreadFiles(host: DiskHost, texts: Texts): readonly FileWarning[] {
  if (texts.size === 0) return [{ path: '.', message: 'the project has no source files' }];
  return [...texts.keys()].sort().flatMap((place) => {
    const file = relative(host.root, place);
    if (!contains(host.root, place)) return [{ path: file, message: 'left out: it is outside the root; pass a `root` that contains it' }];
    return host.isFile(file) ? [] : [{ path: file, message: 'left out: it is ignored by git, or in a dependency or cache directory' }];
  });
}

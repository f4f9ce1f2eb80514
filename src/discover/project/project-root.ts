import path from 'node:path';
import { directoriesUpTo, findProject, findRoot, SETTINGS } from '../find-root.ts';
import { contains } from '../named-files.ts';
import { isOnDisk, type MorphProject } from './morph-project.ts';
import { projectFileSystem, textsOf } from './project-file-system.ts';

/** The root of the repository around a project. Undefined if that would be the whole disk. */
export function rootOfProject(project: MorphProject): string | undefined {
  const start = homeOf(project);
  const top = path.parse(start).root;
  if (isOnDisk(project)) {
    const root = findRoot(start) ?? findProject(start, undefined);
    return root === top ? undefined : root;
  }
  const files = projectFileSystem(project, textsOf(project, top));
  const isMarked = (directory: string): boolean =>
    [...SETTINGS, 'fallacies.config.jsonc', 'pnpm-workspace.yaml'].some((name) => files.stat(path.join(directory, name)));
  return directoriesUpTo(start, undefined).findLast(isMarked) ?? top;
}

/** The directory of the tsconfig, or else the one that holds all files. */
function homeOf(project: MorphProject): string {
  const { configFilePath } = project.getCompilerOptions();
  if (typeof configFilePath === 'string') return path.resolve(configFilePath, '..');
  const directories = project.getSourceFiles().map((file) => path.resolve(file.getFilePath(), '..'));
  const [first = path.resolve(project.getFileSystem().getCurrentDirectory())] = directories;
  return directoriesUpTo(first, undefined).find((above) => directories.every((directory) => contains(above, directory))) ?? first;
}

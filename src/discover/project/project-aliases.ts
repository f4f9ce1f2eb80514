/** The import aliases in a ts-morph project's compiler options. */
import path from 'node:path';
import { contains, relative } from '../named-files.ts';
import type { MorphProject } from './morph-project.ts';
import { placesIn, type Texts } from './project-file-system.ts';

/** Paths are relative to the root. Those outside it are left out. */
export interface ProjectAliases {
  /** That of the project's tsconfig, or else the root. */
  readonly directory: string;
  readonly paths: readonly { readonly pattern: string; readonly value: readonly string[] }[];
  readonly baseUrl?: string;
  /** The directories of the project's files. */
  readonly sourceRoots: readonly string[];
}

export function aliasesOf(project: MorphProject, root: string, texts: Texts): ProjectAliases | undefined {
  const { paths, baseUrl, pathsBasePath, configFilePath } = project.getCompilerOptions();
  if ((paths ?? baseUrl) === undefined) return undefined;
  const placeOf = placesIn(project, root);
  const inRoot = (places: readonly string[]): readonly string[] =>
    [...new Set(places)]
      .map(placeOf)
      .filter((place) => contains(root, place))
      .map((place) => relative(root, place));
  const home = typeof configFilePath === 'string' ? path.resolve(configFilePath, '..') : root;
  // A tsconfig gives an absolute base. TypeScript starts any other at the working directory, which may be outside the root.
  const [base = '.'] = textsIn([baseUrl, pathsBasePath]);
  const starts = [project.getFileSystem().getCurrentDirectory(), home];
  const resolve = (target: string): readonly string[] => inRoot(starts.map((start) => path.resolve(start, base, target)));
  const [baseDirectory] = typeof baseUrl === 'string' ? resolve('.') : [];
  return {
    directory: inRoot([home])[0] ?? '',
    paths: Object.entries(paths ?? {}).map(([pattern, targets]) => ({ pattern, value: textsIn(targets).flatMap(resolve) })),
    ...(baseDirectory !== undefined && { baseUrl: baseDirectory }),
    sourceRoots: inRoot([...texts.keys()].map((file) => path.dirname(file))),
  };
}

function textsIn(value: unknown): readonly string[] {
  return [value].flat().filter((one) => typeof one === 'string');
}

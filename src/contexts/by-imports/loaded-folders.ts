/** A computed import or a glob counts as an import of the folder that its fixed part names. */
import { posix } from 'node:path';
import { directoryOf } from '../../base/directory-of.ts';

/** A string such as `'./jobs/*.js'` or `'jobs/*.{js,ts}'`. */
const SOURCE_GLOB = /['"`]([\w./-]{1,200}\/\*[\w*/.{,-]{0,60}[jt]s\}?)['"`]/g;
const DATA_EXTENSION = /\.(?![cm]?[jt]sx?$)\w+$/;

/** A glob counts only in a file with a computed import, since it may otherwise list files to copy or to document. */
export function loadPatternsOf(computedSpecifiers: readonly string[], text: string): readonly string[] {
  if (computedSpecifiers.length === 0 && !text.includes('import.meta.glob')) return [];
  const globs = [...text.matchAll(SOURCE_GLOB)].map(([, glob = '']) => glob);
  return [...computedSpecifiers, ...globs].filter((pattern) => !DATA_EXTENSION.test(pattern));
}

/** The files in the folder of a pattern. That starts at the loader's folder or, as a glob usually does, at its package. */
export function filesLoadedBy<File extends { readonly path: string }>(
  pattern: string,
  loader: { readonly path: string; readonly packageDirectory: string },
  files: readonly File[],
): readonly File[] {
  // A first part that is unknown is the working directory, as in `join(process.cwd(), 'jobs', name)`.
  const parts = pattern.replace(/^\*\//, '').split('/');
  const firstUnknown = parts.findIndex((part) => part.includes('*'));
  const fixed = parts.slice(0, Math.max(0, firstUnknown));
  // `require('./' + name)` names no folder.
  if (fixed.every((part) => /^\.{0,2}$/.test(part))) return [];
  const mayBeDeeper = firstUnknown < parts.length - 1;
  const filesBelow = (start: string): readonly File[] => {
    const folder = `${posix.join(start, ...fixed)}/`;
    const isDirectlyIn = (path: string): boolean => /^[^/]+(?:\/index\.\w+)?$/.test(path.slice(folder.length));
    return files.filter(({ path }) => path.startsWith(folder) && (mayBeDeeper || isDirectlyIn(path)));
  };
  const beside = filesBelow(directoryOf(loader.path));
  return beside.length > 0 ? beside : filesBelow(loader.packageDirectory);
}

/** Works out the files that one run of a bundler writes. */
import { posix } from 'node:path';
import picomatch from 'picomatch';
import { directoryOf } from '../../base/directory-of.ts';
import { findSource } from '../../link/index.ts';
import { ancestors, baseName, isInside, join } from '../paths.ts';
import type { Repository } from '../repository.ts';

export interface Input {
  /** Without it, the output is named after the file. */
  readonly name?: string | undefined;
  readonly path: string;
}

/** What the bundlers' options have in common. Paths are as written. */
export interface Build {
  readonly inputs: readonly Input[];
  /** The directory that the inputs are relative to. */
  readonly context?: string | undefined;
  readonly outFile?: string | undefined;
  readonly outDir?: string | undefined;
  /** A path in `outDir`, with `[name]` and `[dir]`. */
  readonly template?: string | undefined;
  /** `[dir]` is relative to this, or else to the directory that all unnamed inputs share. */
  readonly outBase?: string | undefined;
}

/** One entry of a build. Paths start at the repository's root. */
export interface Bundle {
  readonly name: string;
  /** Without its extension. */
  readonly output: string;
  readonly source: string;
}

const SOURCE = /\.[cm]?[jt]sx?$/;
/** More could make a match take exponential time. */
const MAX_WILDCARDS = 4;

export function bundlesOfBuild(repository: Repository, directory: string, build: Build): readonly Bundle[] {
  const { context = '', outFile, outDir = 'dist', template = '[dir]/[name]', outBase } = build;
  const sourcesAt = (path: string): readonly string[] => sourcesOf(repository, resolve(resolve(directory, context), path));
  const excluded = new Set(build.inputs.flatMap(({ path }) => (path.startsWith('!') ? sourcesAt(path.slice(1)) : [])));
  const inputs = build.inputs
    .flatMap(({ name, path }) => (path.startsWith('!') ? [] : sourcesAt(path).map((source) => ({ name, source }))))
    .filter(({ source }) => !excluded.has(source));
  const base =
    outBase === undefined
      ? commonDirectory(inputs.flatMap(({ name, source }) => (name === undefined ? [source] : [])))
      : resolve(directory, outBase);
  return inputs.map(({ name: given, source }) => {
    const name = given ?? withoutExtension(baseName(source));
    const folder = given === undefined ? posix.relative(`/${base}`, `/${directoryOf(source)}`) : '';
    const file = outFile ?? `${outDir || '.'}/${template.split('[name]').join(name).split('[dir]').join(folder)}`;
    return { name, source, output: withoutExtension(resolve(directory, file)) };
  });
}

export function withoutExtension(path: string): string {
  return path.replace(SOURCE, '');
}

function sourcesOf(repository: Repository, path: string): readonly string[] {
  const wildcards = path.split('*').length - 1;
  if (wildcards === 0) return [findSource(repository.host, '', path, []) ?? ''].filter((file) => SOURCE.test(file));
  if (wildcards > MAX_WILDCARDS || !/^[\w@*./-]{1,300}$/.test(path)) return [];
  const matches = picomatch(path);
  return repository.named(SOURCE).filter((file) => matches(file));
}

function commonDirectory(files: readonly string[]): string {
  return ancestors(directoryOf(files[0] ?? '')).find((directory) => files.every((file) => isInside(file, directory))) ?? '';
}

/** An absolute path in a trace starts at the repository's root. */
function resolve(directory: string, path: string): string {
  return path.startsWith('/') ? join(`.${path}`) : join(directory, path);
}

import { existsSync } from 'node:fs';
import path from 'node:path';
import { directoryOf, findProject, findRoot } from '../discover/index.ts';
import { isInExampleFolder } from '../base/example-folders.ts';
import { InputError } from '../base/input-error.ts';
import { isInside, resolveArgument, spellUnder } from './path-spelling.ts';

export interface Selection {
  /** Absolute. */
  readonly root: string;
  /** Relative to the root; none: all of it. */
  readonly paths: readonly string[];
  /** Those of the paths and the working directory that lie in a folder of examples. Absent if there are none. */
  readonly examples?: readonly string[];
}

export interface SelectOptions {
  /** The path need not exist: a buffer that was not saved. */
  readonly mayBeNew?: boolean;
  /** Without a repository around it, the path is the root. */
  readonly ownRoot?: boolean;
}

const GLOB = /[*?[\]{}()!]/;

/** The root that arguments lie in, and they relative to it. A path that is not there is an error before any work. */
export function selectPaths(given: readonly string[], cwd: string, { mayBeNew = false, ownRoot = false }: SelectOptions = {}): Selection {
  const gone = mayBeNew ? undefined : given.find((name) => !GLOB.test(name) && !existsSync(path.resolve(cwd, name)));
  if (gone !== undefined) throw new InputError(`there is no such path: ${gone}`);
  const excluded = given.filter((name) => name.startsWith('!'));
  const included = given.filter((name) => !name.startsWith('!'));
  const starts = included.map((name) => resolveArgument(cwd, withoutGlob(name, cwd)));
  const [start = cwd] = starts;
  const root = findRoot(start) ?? (ownRoot ? directoryOf(start) : rootWithoutMark(starts, cwd));
  const paths = included.map((name) => inside(root, path.resolve(cwd, name), name));
  const exclusions = excluded.map((name) => `!${inside(root, path.resolve(cwd, name.slice(1)), name)}`);
  const workingDirectory = isInside(root, spellUnder(root, cwd)) ? [inside(root, cwd, cwd)] : [];
  const examples = [...paths, ...workingDirectory].filter(isInExampleFolder);
  return { root, paths: [...(paths.includes('') ? [] : paths), ...exclusions], ...(examples.length > 0 && { examples }) };
}

/** No repository around them: the project that they lie in, looked for no further up than the working directory. */
function rootWithoutMark(starts: readonly string[], cwd: string): string {
  const common = starts
    .map(directoryOf)
    .reduce((one, other) => commonDirectory(one, other), starts[0] === undefined ? cwd : directoryOf(starts[0]));
  return findProject(common, isInside(cwd, common) ? cwd : undefined);
}

/** The nearest directory that contains both. Paths on two Windows drives have none. */
export function commonDirectory(one: string, other: string, platform: typeof path = path): string {
  let directory = one;
  while (!isInside(directory, other, platform)) {
    const parent = platform.dirname(directory);
    if (parent === directory) throw new InputError(`${one} and ${other} are on different drives: check one repository at a time`);
    directory = parent;
  }
  return directory;
}

function inside(root: string, given: string, name: string): string {
  const place = spellUnder(root, given);
  if (!isInside(root, place)) throw new InputError(`${name} is not inside ${root}: check one repository at a time`);
  return path.relative(root, place).split(path.sep).join('/');
}

/** The part of a glob before its first wildcard; a name that exists is no glob, `[id].ts`. */
function withoutGlob(name: string, cwd: string): string {
  if (existsSync(path.resolve(cwd, name))) return name;
  const parts = name.split('/');
  const wild = parts.findIndex((part) => GLOB.test(part));
  return wild === -1 ? name : parts.slice(0, wild).join('/') || (name.startsWith('/') ? '/' : '.');
}

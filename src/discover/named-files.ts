/** Data files that `extends` or `--config` names. Unlike sources, they may be in node_modules, ignored by git, or above the root. */
import { existsSync, realpathSync, statSync } from 'node:fs';
import path from 'node:path';
import { parseData, type DataFile } from './data-file.ts';
import { decodeText } from './decode.ts';
import type { FileSystem } from './file-system.ts';
import { findProject } from './find-root.ts';
import { lineOfKey, type KeyPath } from './key-line.ts';
import { checkSize, LIMITS, readLimited, whyUnread } from './limits.ts';

export interface Located {
  /** The real path, relative to the root. It may start with `../`. */
  readonly path: string;
  /** Outside the git work tree, or without git, outside the project that contains the root. */
  readonly isOutside: boolean;
  /** For a file in a directory of the repository above the root: the path from that directory to the root. */
  readonly toRoot?: string;
}

export interface NamedFile {
  readonly content: { readonly text: string } | { readonly error: string };
  readonly parse: () => DataFile;
  readonly lineOf: (keys: KeyPath) => number;
}

/** Resolves links without reading the file. Undefined unless it is a regular file. */
export function locateFile(root: string, file: string): Located | undefined {
  try {
    const realRoot = realpathSync(root);
    const real = realpathSync(path.resolve(realRoot, file));
    if (!statSync(real).isFile()) return undefined;
    const found = { path: relative(realRoot, real), isOutside: false };
    if (contains(realRoot, real)) return found;
    if (!contains(workTreeOf(realRoot) ?? findProject(realRoot, undefined), real)) return { ...found, isOutside: true };
    return contains(path.dirname(real), realRoot) ? { ...found, toRoot: relative(path.dirname(real), realRoot) } : found;
  } catch {
    return undefined;
  }
}

/** Reads a path that `locateFile` returned. The caller decides whether a file outside the repository may be read. */
export function readNamedFile(root: string, file: string, stored?: FileSystem): NamedFile {
  try {
    const limit = path.basename(file) === 'package.json' ? LIMITS.fileSize : LIMITS.settingsSize;
    const bytes = stored?.read(path.resolve(root, file)) ?? readLimited(path.resolve(realpathSync(root), file), limit);
    checkSize(bytes.length, limit);
    const text = decodeText(bytes);
    return { content: { text }, parse: () => parseData(file, text), lineOf: (keys) => lineOfKey(file, text, keys) };
  } catch (thrown) {
    const error = whyUnread(thrown);
    return { content: { error }, parse: () => ({ error, line: 1 }), lineOf: () => 1 };
  }
}

/** Differs when the file is edited, created or deleted, or when a link on its path gets another target. */
export function stampOfNamedFile(root: string, file: string): string {
  try {
    const { ino, ctimeMs, size } = statSync(path.resolve(realpathSync(root), file));
    return `${ino}:${ctimeMs}:${size}`;
  } catch {
    return '';
  }
}

/** Relative for a file below the root, so that cached results fit any checkout; otherwise absolute. */
export function portablePath(root: string, file: string): string {
  const place = path.resolve(root, file);
  return contains(root, place) ? relative(root, place) || '.' : place;
}

/** The nearest directory with `.git`, from this one upwards. */
export function workTreeOf(directory: string): string | undefined {
  if (existsSync(path.join(directory, '.git'))) return directory;
  const parent = path.dirname(directory);
  return parent === directory ? undefined : workTreeOf(parent);
}

export function relative(from: string, to: string): string {
  return path.relative(from, to).split(path.sep).join('/');
}

export function contains(directory: string, place: string): boolean {
  const inside = relative(directory, place);
  return inside.split('/')[0] !== '..' && !path.isAbsolute(inside);
}

import path from 'node:path';
import { DISK, type DirectoryEntry, type FileSystem, type FileType } from '../../discover/index.ts';
import { InputError } from '../../base/input-error.ts';
import { BlobReader } from './blob-reader.ts';
import type { StoredFile } from './list-files.ts';
import type { GitContext } from './merge-base.ts';

type Tree = Map<string, Tree | StoredFile>;

interface SnapshotOptions {
  /** Untracked files that can be read all the same. */
  readonly fromDisk?: readonly string[];
  /** Another snapshot of the repository. Content that both have is read once. */
  readonly similar?: Snapshot | undefined;
}

/** As many links as Linux follows in one path. */
const MAX_LINKS = 40;

/** A commit or the index, read as if it were checked out at the root. Nothing is written, and links resolve only within it. */
export class Snapshot implements FileSystem {
  readonly files: readonly StoredFile[];
  readonly #context: GitContext;
  readonly #blobs: BlobReader;
  readonly #tree: Tree = new Map();
  readonly #fromDisk: ReadonlySet<string>;
  #missing: string | undefined;

  constructor(files: readonly StoredFile[], context: GitContext, { fromDisk = [], similar }: SnapshotOptions = {}) {
    this.files = files;
    this.#context = context;
    this.#blobs = new BlobReader(files, context.env, similar ? similar.#blobs : undefined);
    this.#fromDisk = new Set(fromDisk.map((name) => path.resolve(context.root, name)));
    for (const file of files) insert(this.#tree, file);
  }

  list(directory: string): readonly DirectoryEntry[] {
    const tree = this.#resolve(directory)?.node;
    if (!(tree instanceof Map)) throw notFound(directory);
    return [...tree].map(([name, node]) => ({ name, ...typeOf(node) })).sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  read(file: string): Buffer {
    if (this.#fromDisk.has(file)) return DISK.read(file);
    const node = this.#resolve(file)?.node;
    if (node === undefined || node instanceof Map) throw notFound(file);
    return this.#content(node);
  }

  realPath(file: string): string {
    const found = this.#resolve(file);
    if (found === undefined) throw notFound(file);
    return path.join(this.#context.root, ...found.names);
  }

  stat(file: string): ReturnType<FileSystem['stat']> {
    if (this.#fromDisk.has(file)) return DISK.stat(file);
    const node = this.#resolve(file, false)?.node;
    return node && { ...typeOf(node), stamp: node instanceof Map ? '' : node.id };
  }

  tracked(_directory: string, names: readonly string[]): readonly string[] {
    return names;
  }

  /** Throws if the clone lacked a file that was read. The engine only warns of an unreadable file, which would pass the check. */
  assertComplete(): void {
    if (this.#missing === undefined) return;
    const remedy = 'Nothing is fetched: clone without --filter (GitHub: no filter or sparse-checkout).';
    throw new InputError(`${this.#context.flag}: this clone lacks the stored content of ${this.#missing}. ${remedy}`);
  }

  #content(file: StoredFile): Buffer {
    const content = this.#missing === undefined ? this.#blobs.read(file) : undefined;
    if (content !== undefined) return content;
    this.#missing ??= file.path;
    throw notFound(file.path);
  }

  /** Undefined for a path that does not exist, leaves the root or is a loop of links. */
  #resolve(file: string, followLast = true): { readonly node: Tree | StoredFile; readonly names: readonly string[] } | undefined {
    const pending = this.#namesOf(file);
    const walked: { readonly name: string; readonly node: Tree | StoredFile }[] = [];
    let links = 0;
    for (let name = pending.shift(); name !== undefined; name = pending.shift()) {
      if (name === '' || name === '.') continue;
      if (name === '..' && walked.pop() !== undefined) continue;
      const parent = walked.at(-1)?.node ?? this.#tree;
      const node = parent instanceof Map ? parent.get(name) : undefined;
      if (node === undefined || links > MAX_LINKS) return undefined;
      if (node instanceof Map || !node.isLink || (!followLast && pending.length === 0)) {
        walked.push({ name, node });
        continue;
      }
      links += 1;
      const target = this.#content(node).toString();
      if (path.isAbsolute(target)) walked.length = 0;
      pending.unshift(...(path.isAbsolute(target) ? this.#namesOf(target) : target.split('/')));
    }
    return { node: walked.at(-1)?.node ?? this.#tree, names: walked.map(({ name }) => name) };
  }

  #namesOf(file: string): string[] {
    return path.relative(this.#context.root, file).split(path.sep);
  }
}

function insert(root: Tree, file: StoredFile): void {
  let tree = root;
  for (const name of file.path.split('/').slice(0, -1)) {
    const existing = tree.get(name);
    const child = existing instanceof Map ? existing : new Map<string, Tree | StoredFile>();
    tree.set(name, child);
    tree = child;
  }
  tree.set(path.posix.basename(file.path), file);
}

function typeOf(node: Tree | StoredFile): FileType {
  const isDirectory = node instanceof Map;
  const isLink = !isDirectory && node.isLink;
  return { isDirectory: () => isDirectory, isSymbolicLink: () => isLink, isFile: () => !isDirectory && !isLink };
}

function notFound(file: string): Error {
  return Object.assign(new Error(`git has no content for ${file}`), { code: 'ENOENT' });
}

import type { PatternEntry } from './pattern.ts';

/**
 * The binder's only access to files. Paths are relative to the root, with forward slashes and no leading `./`; the root itself is ''. Files
 * that a fresh clone lacks (node_modules, git-ignored files) are hidden, so results do not depend on what is installed or built.
 */
export interface FileHost {
  /** Set if the files are those of a ts-morph project. */
  readonly project?: { readonly aliases: HostAliases | undefined };
  /** The text without a byte-order mark. Undefined if the file is missing or unreadable. */
  readText(path: string): string | undefined;
  /** Parses JSON (comments and trailing commas allowed) or YAML, by extension. Undefined if the file is missing or unreadable. */
  readData(path: string): DataFile | undefined;
  isFile(path: string): boolean;
  /** The names of a directory's entries. Undefined if there is no such directory. */
  listDirectory(path: string): readonly string[] | undefined;
  /** Every package.json of the repository, sorted. Slow the first time. */
  findManifests(): readonly string[];
  /** The path with symbolic links resolved. */
  realPath(path: string): string;
  /** Whether git ignores the path, whether or not it exists. An import of an ignored path usually refers to generated code. */
  isIgnored(path: string): boolean;
}

/** Aliases that need not be in any file. The fields are those of `ProjectConfig`. */
interface HostAliases {
  readonly directory: string;
  readonly paths: readonly PatternEntry<readonly string[]>[];
  readonly baseUrl?: string;
  readonly sourceRoots: readonly string[];
}

export type DataFile =
  | { readonly value: unknown }
  /** `line` is 1-based. */
  | { readonly error: string; readonly line: number };

/** A warning for the user about a project file. It does not stop the analysis. */
export interface BindNote {
  readonly path: string;
  readonly line?: number;
  readonly message: string;
}

/** The target of an import. */
export type ModuleResolution =
  /** A source file of the project, or a declaration file if there is no source. */
  | { readonly kind: 'file'; readonly path: string }
  /**
   * An npm package, or a Node built-in as `node:name`; `subpath` is '' or '/x'.
   * `alias` is the local name where the manifest installs the package under another one (`"redis-3": "npm:redis@3"`).
   * For an import by URL it is `npm:name@range`.
   */
  | { readonly kind: 'package'; readonly name: string; readonly subpath: string; readonly alias?: string }
  /** A style sheet, image, JSON file, template or similar. */
  | { readonly kind: 'asset' }
  /**
   * `internal` is true if the specifier names a part of the project (by relative path, alias or workspace package) that should exist.
   * It is false for a target that git ignores, which is taken to be generated; `ignored` is then its path.
   */
  | { readonly kind: 'unresolved'; readonly internal: boolean; readonly ignored?: string };

/** The version of a package that a file uses. */
export interface PackageVersion {
  /** The exact version, from a lock file or an exact range. */
  readonly version?: string;
  /** The semver range in the manifest or the import URL. */
  readonly range?: string;
  readonly from: 'lock' | 'manifest' | 'import';
}

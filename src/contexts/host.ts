import type { FileContext } from '../../rules/shared/core/finding.ts';

/** Gives the classifier access to the repository. Paths are relative to the root, with forward slashes. */
export interface ContextHost {
  isFile(path: string): boolean;
  listDirectory(path: string): readonly string[] | undefined;
  /** Every `package.json`, sorted. */
  findManifests(): readonly string[];
  readText(path: string): string | undefined;
  /** A parsed data file, or undefined if it does not exist. */
  readData(path: string): { readonly value: unknown } | { readonly error: string } | undefined;
  /** The documents of a YAML file or Helm template. */
  readDocuments(path: string): readonly unknown[];
}

/** Where the code of a file runs. */
export interface Classification {
  readonly context: FileContext;
  /** False if there was no evidence and the context defaulted to server. */
  readonly certain: boolean;
  /** A short reason, which users see. */
  readonly because: string;
  /** The evidence is weak, so importers can override it: the package, the directory, an imported test library or the default. */
  readonly byPlace?: true;
  /** Set for an entry point of a server: the whole file, only its loaders, actions and server functions, or what its package exports. */
  readonly entry?: 'file' | 'parts' | 'exports';
  /** A framework or platform loads the file by its path, so it needs no importer. */
  readonly isLoadedByPath?: true;
  /** The settings give the context, so imports do not change it. */
  readonly isConfigured?: true;
}

export function certainly(context: FileContext, because: string): Classification {
  return { context, certain: true, because };
}

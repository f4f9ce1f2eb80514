/** Finds the Prisma schemas and SQL migrations that apply to a source file. */
import { pathIn } from '../../base/directory-of.ts';
import { search } from '../../link/dataflow/index.ts';
import { MIGRATIONS_PATH, ROLLBACK_FILE, SCHEMA_FOLDER } from '../../link/heuristics/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import type { ManifestHost, Program } from '../../link/values/index.ts';

/** The files of a directory, and of the schema and migration folders below it. */
export const schemaFilesBelow = defineQuery(({ manifests }: Program, directory: string): readonly string[] =>
  manifests === undefined ? [] : inOrder(filesBelow(manifests, directory, { allMigrations: true })),
);

/** From the root to the folder of the file. */
export function foldersAbove(path: string): readonly string[] {
  return path.split('/').map((_segment, length, segments) => segments.slice(0, length).join('/'));
}

/** The Prisma schema files of the nearest folder above the file that has any. */
export function prismaSchemasOf({ manifests }: Program, path: string): readonly string[] {
  if (manifests === undefined) return [];
  const folders = path.split('/').slice(0, -1);
  for (let length = folders.length; length >= 0; length -= 1) {
    const schemas = filesBelow(manifests, folders.slice(0, length).join('/')).filter(isPrismaSchema);
    if (schemas.length > 0) return schemas;
  }
  return [];
}

/** The files in all schema and migration folders above a file, in the order in which migrations apply. */
export function schemaFilesAround(program: Program, path: string): readonly string[] {
  return [...new Set(foldersAbove(path).flatMap((folder) => schemaFilesBelow(program, folder)))].sort(byVersion);
}

function filesBelow(host: ManifestHost, directory: string, { allMigrations = false } = {}): readonly string[] {
  const { visited } = search([directory], {
    next: (folder) => schemaFoldersIn(host, folder, allMigrations),
    maxDepth: 'locks.schemaFolders',
  });
  return visited.flatMap((folder) => (host.listDirectory(folder) ?? []).map((name) => pathIn(folder, name)));
}

function schemaFoldersIn(host: ManifestHost, folder: string, allMigrations: boolean): readonly string[] {
  const names = host.listDirectory(folder) ?? [];
  // A Prisma schema already states the keys of the migrations beside it.
  const readsMigrations = allMigrations || !names.some(isPrismaSchema);
  return names
    .filter((name) => SCHEMA_FOLDER.test(name) || (readsMigrations && MIGRATIONS_PATH.test(pathIn(folder, name))))
    .map((name) => pathIn(folder, name));
}

const inOrder = (files: readonly string[]): readonly string[] => files.filter((file) => !ROLLBACK_FILE.test(file)).sort(byVersion);
export const isPrismaSchema = (file: string): boolean => file.toLowerCase().endsWith('.prisma');
/** Made on first use, since loading the locale is slow. */
let collator: Intl.Collator | undefined;
const byVersion = (a: string, b: string): number => (collator ??= new Intl.Collator('en', { numeric: true })).compare(a, b);

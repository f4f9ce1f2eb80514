/** Finds the Prisma schemas and SQL migrations that apply to a source file. */
import { search } from '../../link/dataflow/index.ts';
import { MIGRATIONS_PATH, ROLLBACK_FILE, SCHEMA_FOLDER } from '../../link/heuristics/index.ts';
import type { ManifestHost, Program } from '../../link/values/index.ts';

/** The files in the schema folders below a directory, in the order in which migrations apply. */
export function schemaFilesBelow({ manifests }: Program, directory: string): readonly string[] {
  return manifests === undefined ? [] : inOrder(filesBelow(manifests, directory));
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
export function schemaFilesAround({ manifests }: Program, path: string): readonly string[] {
  if (manifests === undefined) return [];
  const segments = path.split('/');
  const files = segments.flatMap((_segment, length) => filesBelow(manifests, segments.slice(0, length).join('/'), { allMigrations: true }));
  return inOrder([...new Set(files)]);
}

function filesBelow(host: ManifestHost, directory: string, { allMigrations = false } = {}): readonly string[] {
  const { visited } = search([directory], {
    next: (folder) => schemaFoldersIn(host, folder, allMigrations),
    maxDepth: 'locks.schemaFolders',
  });
  return visited.flatMap((folder) => (host.listDirectory(folder) ?? []).map((name) => join(folder, name)));
}

function schemaFoldersIn(host: ManifestHost, folder: string, allMigrations: boolean): readonly string[] {
  const names = host.listDirectory(folder) ?? [];
  // A Prisma schema already states the keys of the migrations beside it.
  const readsMigrations = allMigrations || !names.some(isPrismaSchema);
  return names
    .filter((name) => SCHEMA_FOLDER.test(name) || (readsMigrations && MIGRATIONS_PATH.test(join(folder, name))))
    .map((name) => join(folder, name));
}

const inOrder = (files: readonly string[]): readonly string[] => files.filter((file) => !ROLLBACK_FILE.test(file)).sort(byVersion);
export const isPrismaSchema = (file: string): boolean => file.toLowerCase().endsWith('.prisma');
const join = (folder: string, name: string): string => (folder === '' ? name : `${folder}/${name}`);
const byVersion = (a: string, b: string): number => a.localeCompare(b, 'en', { numeric: true });

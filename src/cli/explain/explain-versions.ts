/** Tells where the repository uses a version that the catalog does not cover, or has not checked. */
import { directoryOf } from '../../base/directory-of.ts';
import { catalog, type LibraryFacts } from '../../catalog/index.ts';
import { createFileHost, findRoot } from '../../discover/index.ts';
import { provenanceOf } from '../../engine/provenance.ts';
import type { Analysis } from '../../engine/result.ts';
import { versionNotes } from '../../engine/version-notes.ts';
import { createBinder, createCatalogIndex, distinctGaps, versionGapOfImport } from '../../link/index.ts';
import { toWarnings } from '../../report/index.ts';
import { selectPaths } from '../select-paths.ts';

/** For the packages that these files import. */
export function explainImportedVersions(analysis: Analysis, paths: readonly string[]): string {
  const world = provenanceOf(analysis)?.world;
  return asParagraph(world === undefined ? [] : versionNotes(paths, world, ['uncovered', 'ahead']));
}

/** For the packages of these libraries that a manifest declares. No source file is read, so that the page prints at once. */
export function explainDeclaredVersions(libraries: readonly LibraryFacts[], cwd: string): string {
  const host = createFileHost(selectPaths([], cwd).root);
  // Any directory can be the working directory: only a project is searched.
  if (findRoot(cwd) === undefined && !host.isFile('package.json')) return '';
  const binder = createBinder(host);
  const [all, wanted] = [createCatalogIndex(catalog), createCatalogIndex(libraries)];
  const gaps = host.findManifests().flatMap((path) =>
    binder.dependenciesAt(directoryOf(path)).flatMap((name) => {
      const target = binder.resolve(path, name);
      const gap = target.kind === 'package' && wanted.knowsPackage(target.name) ? versionGapOfImport(all, binder, path, name) : undefined;
      return gap === undefined ? [] : [{ ...gap, path }];
    }),
  );
  return asParagraph(distinctGaps(gaps).map(({ path, message }) => `${path}: ${message}`));
}

function asParagraph(notes: readonly string[]): string {
  return notes.length === 0 ? '' : `\n${toWarnings([], notes)}`;
}

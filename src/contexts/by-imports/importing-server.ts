/** Finds server code in a package whose manifest shows only a front end. */
import { groupBy } from '../../base/group-by.ts';
import { isServerLibrary } from '../libraries.ts';
import type { Importing } from './import-facts.ts';
import { mayBeServerCode } from './imported-by-server.ts';
import type { ClassifiedFile, Layout } from './reclassify.ts';

interface Sides {
  readonly servers: readonly ClassifiedFile[];
  readonly browsers: readonly ClassifiedFile[];
  readonly components: readonly Importing[];
}

/** The supposed browser files that import server code, directly or not. Server code that the front end also loads is no evidence. */
export function importingServer({ binder, packageOf }: Layout, { servers, browsers, components }: Sides): readonly string[] {
  // A file that needs only Node may be part of the build.
  const roots = servers.filter(({ path, importFacts }) => packageOf(path).kind === 'browser' && importFacts.imports.some(isServerLibrary));
  if (roots.length === 0) return [];
  const packages = new Set(roots.map(({ path }) => packageOf(path)));
  const files = [...browsers, ...components].filter(({ path }) => packages.has(packageOf(path)));
  const undecided = new Set(browsers.filter(({ path, byPlace }) => byPlace === true && mayBeServerCode(path)).map(({ path }) => path));
  const pages = new Set(files.map(({ path }) => path).filter((path) => !undecided.has(path)));
  const imports = [...files, ...roots].flatMap(({ path: from, importFacts }) =>
    importFacts.imports.flatMap((specifier) => {
      const target = binder.resolve(from, specifier);
      return target.kind === 'file' && !importFacts.typeOnlyImports.includes(specifier) ? [{ from, to: target.path }] : [];
    }),
  );
  const byImporter = groupBy(imports, ({ from }) => from);
  const byTarget = groupBy(imports, ({ to }) => to);
  // The file that starts a front end has no importer, but it imports a page.
  const frontEnd = new Set([...pages, ...imports.filter(({ from, to }) => undecided.has(from) && pages.has(to)).map(({ from }) => from)]);
  for (const path of frontEnd) for (const { to } of byImporter.get(path) ?? []) frontEnd.add(to);
  const reached = new Set(roots.map(({ path }) => path).filter((path) => !frontEnd.has(path)));
  for (const path of reached) for (const { from } of byTarget.get(path) ?? []) reached.add(from);
  return [...reached].filter((path) => undecided.has(path));
}

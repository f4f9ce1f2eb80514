import type { ModuleBinder } from '../link/index.ts';
import type { Modules } from '../reachability/index.ts';

const MAX_FILES = 20;

/** The few of `paths` that are closest to a file in the import graph, importers first. All others, in a small program. */
export function nearestFiles(path: string, paths: ReadonlySet<string>, modules: Modules, binder: ModuleBinder): readonly string[] {
  const importsOf = (file: string): readonly string[] =>
    (modules.user(file)?.importFacts.imports ?? []).flatMap((specifier) => {
      const resolution = binder.resolve(file, specifier);
      return resolution.kind === 'file' ? [resolution.path] : [];
    });
  if (paths.size <= MAX_FILES + 1) return [...paths].filter((other) => other !== path);
  const reached = new Set([path]);
  for (const file of reached) {
    if (reached.size > MAX_FILES) break;
    for (const other of [...modules.importersOf(file), ...importsOf(file)]) if (paths.has(other)) reached.add(other);
  }
  return [...reached].slice(1, MAX_FILES + 1);
}

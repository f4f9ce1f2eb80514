/** The public API of a publishable package, which code outside the repository uses. */
import type { Modules } from './modules.ts';
import { exportsName, reExportsAll } from './syntax/module-links.ts';

const OUTPUT_OR_SOURCE = /^(?:\.\/)?(?:(?:dist|build|lib|out|esm|cjs|src)(?:\/|$))*/;

/** Whether the manifest of a publishable package names the file, or its compiled form, as an entry. */
export function isPublishedEntry(modules: Modules, path: string): boolean {
  const { directory, entries = [], library, isStartable, servesRequests } = modules.packageOf(path);
  // An application has a `main` too, and often lacks `private`.
  if (!library && (isStartable === true || servesRequests === true)) return false;
  const name = moduleName(directory === '' ? path : path.slice(directory.length + 1));
  return entries.map(moduleName).some((entry) => {
    const [before = '', after] = entry.split('*');
    return after === undefined ? name === entry : name.startsWith(before) && name.endsWith(after);
  });
}

/** Whether an export of the file reaches an entry, through any number of re-exports. */
export function isPublished(modules: Modules, path: string, name: string): boolean {
  return modules.packageOf(path).published && exportersOf(modules, path, name).some((exporter) => isPublishedEntry(modules, exporter));
}

/** The file, and those that pass its export on. */
export function exportersOf(modules: Modules, path: string, name: string): readonly string[] {
  const exporters = new Set([path]);
  for (const exporter of exporters) {
    for (const importer of modules.importersOf(exporter)) {
      const file = modules.user(importer);
      if (file !== undefined && (reExportsAll(file, exporter) || exportsName(file, name))) exporters.add(importer);
    }
  }
  return [...exporters];
}

/** The same for `./dist/esm/orders/index.js` and `src/orders/index.ts`. */
function moduleName(path: string): string {
  return path
    .replace(OUTPUT_OR_SOURCE, '')
    .replace(/(?:\.d)?\.[cm]?[jt]sx?$/, '')
    .replace(/(?:^|\/)index$/, '');
}

/** Finds the code that the entry points of a server load. */
import { CLIENT_MODULE } from '../conventions.ts';
import { isRenderOnly } from './import-facts.ts';
import { mayBeServerCode } from './imported-by-server.ts';
import { filesLoadedBy } from './loaded-folders.ts';
import type { ClassifiedFile, Layout } from './reclassify.ts';

/** The entry points, the `exported` files, and what they import by value, directly or not, up to client-only modules. */
export function loadedByEntries(
  { binder, packageOf }: Layout,
  files: readonly ClassifiedFile[],
  exported: readonly ClassifiedFile[],
): ReadonlySet<ClassifiedFile> {
  const byPath = new Map(files.map((file) => [file.path, file]));
  function imported({ path }: ClassifiedFile, specifier: string): ClassifiedFile | undefined {
    const resolution = binder.resolve(path, specifier);
    return resolution.kind === 'file' ? byPath.get(resolution.path) : undefined;
  }
  /** A server that takes one constant from `components/index.ts` does not run the rest. */
  function isComponentIndex(file: ClassifiedFile): boolean {
    if (file.context !== 'browser' || !/\/index\.\w+$/.test(file.path)) return false;
    return file.importFacts.imports
      .map((specifier) => imported(file, specifier))
      .some((one) => one?.context === 'browser' && one.path.endsWith('x'));
  }
  /** A server that picks a page by its name only renders it, so browser code stays what it is. */
  function loadedByPath({ path, entry, importFacts }: ClassifiedFile): readonly ClassifiedFile[] {
    if (entry !== 'file') return [];
    return importFacts.loadPatterns
      .flatMap((pattern) => filesLoadedBy(pattern, { path, packageDirectory: packageOf(path).directory }, files))
      .filter((file) => (file.context === 'server' || file.context === 'tooling') && canRunOnServer(file, packageOf));
  }
  const reached = new Set<ClassifiedFile>();
  function follow(starts: readonly ClassifiedFile[], mayEnter: (file: ClassifiedFile) => boolean): void {
    const pending = new Set(starts.filter((file) => !reached.has(file)));
    for (const file of pending) {
      reached.add(file);
      for (const specifier of file.importFacts.imports) {
        const next = imported(file, specifier);
        if (next === undefined || reached.has(next) || !mayEnter(next) || !canRunOnServer(next, packageOf) || isComponentIndex(next))
          continue;
        if (!isRenderOnly(file, specifier) && !file.importFacts.typeOnlyImports.includes(specifier)) pending.add(next);
      }
    }
  }
  follow([...files.filter(({ entry }) => entry === 'file' || entry === 'parts'), ...files.flatMap(loadedByPath)], () => true);
  // A package may export its test doubles too, such as `mock-event-bus.ts`.
  follow(exported, ({ context }) => context !== 'test');
  return reached;
}

function canRunOnServer(file: ClassifiedFile, packageOf: Layout['packageOf']): boolean {
  const { path, context, byPlace, isConfigured, importFacts } = file;
  if (context === 'server') return true;
  if (isConfigured === true || !mayBeServerCode(path)) return false;
  if (context !== 'browser') return byPlace === true;
  const isNamedForClient = CLIENT_MODULE.test(path) && packageOf(path).frameworks.size > 0;
  return !isNamedForClient && !importFacts.isClientOnly;
}

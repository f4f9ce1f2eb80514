/** Reclassifies server files that only browser code, only tools or only end-to-end tests import. */
import { append } from '../../base/group-by.ts';
import { oncePerObject } from '../../base/memoise-by-key.ts';
import type { ModuleBinder } from '../../link/index.ts';
import { isRenderOnly, type ImportFacts, type Importing } from './import-facts.ts';
import { importsOnlyTypes } from './imported-for-types.ts';
import { MOVES, type Move } from './reclassification.ts';
import { testHelpersAmong } from './test-helpers.ts';
import { usedOnlyByTools } from './used-by-tools.ts';

/** A server, browser, tool or end-to-end test file. */
export interface FileWithSide extends Importing {
  readonly context: 'server' | Side;
  /** The context comes from the file itself, not only from its location. */
  readonly hasOwnEvidence: boolean;
  /** It may be reclassified: it is a server file whose importers can all be found. */
  readonly movable: boolean;
}

type Side = 'browser' | 'end-to-end' | 'tool';

/** A placeholder importer for the imports that a page uses only for rendering. It counts as browser code. */
const RENDERING_IMPORTER = '';

const END_TO_END_PATH = /(^|[./_-])(e2e|end-to-end)([./_-]|$)/i;

/** Unit tests are not evidence: a handler that a framework loads by its path may have its unit test as its only importer. */
export function isEndToEnd(path: string): boolean {
  return END_TO_END_PATH.test(path);
}

/** The new context of each affected file, by path. */
export function reclassifyByImporters(files: readonly FileWithSide[], binder: Pick<ModuleBinder, 'resolve'>): ReadonlyMap<string, Move> {
  const movable = new Map(files.filter((file) => file.movable).map((file) => [file.path, file]));
  const commands = files.filter(({ context, importFacts }) => context === 'server' && importFacts.mayBeCommand);
  if (movable.size === 0 || (commands.length === 0 && files.every(({ context }) => context === 'server'))) return new Map();
  const all = importersOf(files, movable, binder);
  // A file with its own evidence of server code cannot become browser code, but it can become tooling.
  const withoutEvidence = new Map([...all].filter(([path]) => movable.get(path)?.hasOwnEvidence === false));
  const pathsOf = (side: Side): ReadonlySet<string> => new Set(files.filter(({ context }) => context === side).map(({ path }) => path));
  const factsOf = (path: string): ImportFacts | undefined => movable.get(path)?.importFacts;
  const unimportedCommands = commands.map(({ path }) => path).filter((path) => movable.has(path) && !all.has(path));
  const tools = new Set([...pathsOf('tool'), ...unimportedCommands]);
  const importers = withoutToolImporters(withoutEvidence, tools);
  const browserOnly = loadedOnlyFrom(importers, new Set([...pathsOf('browser'), RENDERING_IMPORTER]), files, binder);
  const endToEndTests = pathsOf('end-to-end');
  const testHelpers = testHelpersAmong(reachedOnlyFrom(importers, endToEndTests), endToEndTests, importers, factsOf);
  const each = (paths: Iterable<string>, move: Move) => [...paths].map((path) => [path, move] as const);
  return new Map([
    ...each(usedOnlyByTools(all, tools, factsOf), MOVES.importedByTools),
    ...each(unimportedCommands, MOVES.command),
    ...each(browserOnly, MOVES.importedByBrowser),
    ...each(testHelpers, MOVES.importedByEndToEndTests),
  ]);
}

/** Like `reachedOnlyFrom`, but a file that is imported only for its types counts as one that nothing imports. */
function loadedOnlyFrom(
  importers: ReadonlyMap<string, readonly string[]>,
  side: ReadonlySet<string>,
  files: readonly Importing[],
  binder: Pick<ModuleBinder, 'resolve'>,
): ReadonlySet<string> {
  const reached = reachedOnlyFrom(importers, side);
  const byPath = new Map(files.map((file) => [file.path, file]));
  function loads(importerPath: string, path: string): boolean {
    const [importer, file] = [byPath.get(importerPath), byPath.get(path)];
    return importer === undefined || file === undefined || !importsOnlyTypes(importer, file, binder);
  }
  const loaded = [...importers].filter(([path, importedBy]) => !reached.has(path) || importedBy.some((importer) => loads(importer, path)));
  return loaded.length === importers.size ? reached : reachedOnlyFrom(new Map(loaded), side);
}

/** Browser code stays browser code when a tool imports it too. */
function withoutToolImporters(
  importers: ReadonlyMap<string, readonly string[]>,
  tools: ReadonlySet<string>,
): ReadonlyMap<string, readonly string[]> {
  if (tools.size === 0) return importers;
  return new Map(
    [...importers]
      .map(([path, importedBy]) => [path, importedBy.filter((importer) => !tools.has(importer))] as const)
      .filter(([, importedBy]) => importedBy.length > 0),
  );
}

/** The importers of each given file. Specifiers are matched by their last segment first, so that few have to be resolved. */
export function importersOf(
  files: readonly Importing[],
  movable: Pick<ReadonlySet<string>, 'has' | 'keys'>,
  binder: Pick<ModuleBinder, 'resolve'>,
): ReadonlyMap<string, readonly string[]> {
  const byName = importsByName(files);
  const importers = new Map<string, string[]>();
  for (const { file, specifier } of [...new Set([...movable.keys()].map(nameOf))].flatMap((name) => byName.get(name) ?? [])) {
    const { path } = file;
    const resolution = binder.resolve(path, specifier);
    if (resolution.kind !== 'file' || !movable.has(resolution.path) || resolution.path === path) continue;
    append(importers, resolution.path, isRenderOnly(file, specifier) ? RENDERING_IMPORTER : path);
  }
  return importers;
}

interface Import {
  readonly file: Importing;
  readonly specifier: string;
}

/** Cached because the same file list is queried once for each directory. */
const importsByName = oncePerObject((files: readonly Importing[]): ReadonlyMap<string, readonly Import[]> => {
  const byName = new Map<string, Import[]>();
  for (const file of files) for (const specifier of file.importFacts.imports) append(byName, nameOf(specifier), { file, specifier });
  return byName;
});

/** `lib/orders.ts`, `./orders.js` and `lib/orders/index.ts` are all called orders. */
export function nameOf(path: string): string {
  const end = path.lastIndexOf('/');
  const last = path.slice(end + 1).replace(/\.[cm]?[jt]sx?$/, '');
  const name = last === 'index' && end > 0 ? path.slice(path.lastIndexOf('/', end - 1) + 1, end) : last;
  return /^[@~#]/.test(name) ? name.slice(1) : name;
}

/** The files that are transitively imported from `side` and from nowhere else. Import cycles are included. */
function reachedOnlyFrom(importers: ReadonlyMap<string, readonly string[]>, side: ReadonlySet<string>): ReadonlySet<string> {
  const reached = awaitedBy(importers, (importer) => side.has(importer));
  const others = awaitedBy(importers, (importer) => !side.has(importer) && !importers.has(importer));
  return reached.difference(others);
}

function awaitedBy(importers: ReadonlyMap<string, readonly string[]>, isStart: (path: string) => boolean): ReadonlySet<string> {
  const reached = new Set<string>();
  for (let before = -1; reached.size > before;) {
    before = reached.size;
    for (const [path, importedBy] of importers)
      if (!reached.has(path) && importedBy.some((importer) => isStart(importer) || reached.has(importer))) reached.add(path);
  }
  return reached;
}

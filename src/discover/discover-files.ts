import { resolve } from 'node:path';
import picomatch from 'picomatch';
import type { DiskHost, FileWarning } from './file-host.ts';

export interface Discovery {
  /** Every source file of the repository, sorted. */
  readonly files: readonly string[];
  /** Vue, Svelte and Astro components: they are not judged, but their imports count. */
  readonly components: readonly string[];
  /** The source files that were asked for: all, when nothing was. */
  readonly selected: readonly string[];
  /** What was asked for and is not there. */
  readonly unmatched: readonly string[];
  /** Files that were asked for and will not be read. */
  readonly skipped: readonly SkippedFile[];
  /** Those asked for among the tracked packages that are taken for installed dependencies, though no package.json installs there. */
  readonly unreadPackages: readonly string[];
  /** The directories that were asked for and cannot be listed. */
  readonly unreadable: readonly string[];
  /** Directories that cannot be listed, and files that were asked for by name and have an unsupported type. */
  readonly warnings: readonly FileWarning[];
  /** What a user may expect to be read, and is not. Unlike a warning, a note fails no run. */
  readonly notes: readonly string[];
}

export interface SkippedFile {
  readonly path: string;
  readonly reason: 'ignored' | 'unsupported' | 'link';
}

export interface DiscoveryRequest {
  /** Files, directories or globs, relative to the root; one that begins with `!` excludes from what the others select. */
  readonly select?: readonly string[];
  /** What the settings leave out; true for a path that is not read at all. */
  readonly ignored?: (path: string) => boolean;
  /** Files that may not be on disk. `select` applies to them too. */
  readonly unsaved?: readonly string[];
}

const SOURCE = /\.[cm]?[jt]sx?$/;
const COMPONENT = /\.(?:vue|svelte|astro)$/;
const ANSWERS = /^design-review\.ya?ml$/i;
const EXTENSION = /\.[^/]+$/;
const UNREADABLE_INDEX: FileWarning = {
  path: '.git/index',
  message: 'it cannot be read, so files that .gitignore matches are left out even if git tracks them',
};

/** Whether the path has the extension of a JavaScript or TypeScript file. */
export function isSourcePath(path: string): boolean {
  return SOURCE.test(path);
}

/** Whether these files, directories or globs select a path, which need not exist or be a source file. */
export function isSelected(host: DiskHost, path: string, wanted: readonly string[]): boolean {
  return choose(host, [path], wanted).chosen.has(path);
}

/** Finds the source files of a repository. Paths are narrowed for reporting only: all are found. */
export function discoverFiles(host: DiskHost, request: DiscoveryRequest = {}): Discovery {
  const { select: wanted = [], ignored = () => false, unsaved = [] } = request;
  const tree = listTree(host);
  const sources = tree.files.filter((file) => SOURCE.test(file));
  const ignoredSources = new Set(sources.filter((file) => ignored(file)));
  const files = sources.filter((file) => !ignoredSources.has(file));
  const components = tree.files.filter((file) => COMPONENT.test(file));
  const namedOthers = wanted.filter((want) => host.isFile(want) && !SOURCE.test(want));
  // A link without an extension may stand for a directory of sources.
  const links = tree.unfollowed.filter((link) => (SOURCE.test(link) || !EXTENSION.test(link)) && !ignored(link));
  const skipped: SkippedFile[] = [
    ...[...ignoredSources].map((path) => ({ path, reason: 'ignored' as const })),
    ...[...new Set([...components, ...namedOthers])].map((path) => ({ path, reason: 'unsupported' as const })),
    ...links.map((path) => ({ path, reason: 'link' as const })),
  ];
  const warnings = [
    ...tree.unreadable.filter((path) => !ignored(path)).map((path) => ({ path, message: 'left out: the directory cannot be read' })),
    ...namedOthers.map((path) => ({ path, message: 'left out: unsupported file type; only JavaScript and TypeScript files are checked' })),
  ];
  const { chosen, unmatched } = choose(host, [...files, ...unsaved, ...skipped.map(({ path }) => path), ...tree.unreadable], wanted);
  const isOffered = (file: string): boolean => host.project?.texts.has(resolve(host.root, file)) !== false || unsaved.includes(file);
  const installed = choose(host, tree.installed, wanted).chosen;
  const miscased = tree.files.filter(
    (file) => !SOURCE.test(file) && SOURCE.test(file.toLowerCase()) && !ignored(file) && !namedOthers.includes(file),
  );
  const notes = [
    ...[...choose(host, miscased, wanted).chosen].map((file) => `${file} is not checked: its extension must be in lower case`),
    ...tree.files
      .filter((file) => ANSWERS.test(file) && file !== file.toLowerCase())
      .map((file) => `${file} is not read where file names are case-sensitive; rename it to ${file.toLowerCase()}`),
    ...linksOutOfSelection(
      host,
      tree.links.filter((link) => !ignored(link)),
      files.filter((file) => !chosen.has(file)),
      wanted,
    ),
  ];
  return {
    notes,
    files,
    components,
    selected: [...new Set([...files, ...unsaved])].filter((file) => chosen.has(file) && isOffered(file)),
    unmatched,
    skipped: skipped.filter(({ path }) => chosen.has(path)),
    unreadable: tree.unreadable.filter((path) => chosen.has(path) && !ignored(path)),
    unreadPackages: tree.installed.filter((path) => installed.has(path) && !ignored(path)),
    warnings: [
      ...(host.project?.warnings ?? []),
      ...(tree.isIndexUnreadable ? [UNREADABLE_INDEX] : []),
      ...warnings.filter(({ path }) => chosen.has(path)),
    ],
  };
}

/** Files go by their real path, so a named folder does not select what its links lead to. */
function linksOutOfSelection(
  host: DiskHost,
  links: readonly string[],
  unselected: readonly string[],
  wanted: readonly string[],
): readonly string[] {
  const exclusions = wanted.filter((want) => want.startsWith('!'));
  return [...choose(host, links, wanted).chosen].flatMap((link) => {
    const missed = choose(host, unselected, [link, ...exclusions]).chosen;
    if (missed.size === 0) return [];
    const target = host.directory(link)?.path ?? host.realPath(link);
    return `${link} links to ${target}, which is outside the named paths; name the link too to check it`;
  });
}

/** Every path that git does not ignore: files, links inside the repository, other links, directories that cannot be listed, and dependencies. */
function listTree(
  host: DiskHost,
): Record<'files' | 'links' | 'unfollowed' | 'unreadable' | 'installed', readonly string[]> & { readonly isIndexUnreadable: boolean } {
  const files: string[] = [];
  const links: string[] = [];
  const unfollowed: string[] = [];
  const unreadable: string[] = [];
  const installed: string[] = [];
  let isIndexUnreadable = false;
  const pending = [''];
  for (let current = pending.pop(); current !== undefined; current = pending.pop()) {
    const directory = host.directory(current);
    if (directory === undefined) {
      unreadable.push(current === '' ? '.' : current);
      continue;
    }
    isIndexUnreadable ||= directory.tracked === undefined;
    const prefix = current === '' ? '' : `${current}/`;
    for (const name of directory.files) files.push(prefix + name);
    for (const name of directory.links.keys()) links.push(prefix + name);
    for (const name of directory.unfollowed) unfollowed.push(prefix + name);
    for (const name of directory.installed) installed.push(prefix + name);
    for (const name of directory.directories) pending.push(prefix + name);
  }
  return {
    files: files.sort(),
    links: links.sort(),
    unfollowed: unfollowed.sort(),
    unreadable: unreadable.sort(),
    installed: installed.sort(),
    isIndexUnreadable,
  };
}

function choose(
  host: DiskHost,
  paths: readonly string[],
  wanted: readonly string[],
): { chosen: ReadonlySet<string>; unmatched: readonly string[] } {
  const matching = wanted.filter((want) => !want.startsWith('!')).map((want) => ({ want, found: select(host, paths, want) }));
  const chosen = new Set(matching.length === 0 ? paths : matching.flatMap(({ found }) => found ?? []));
  for (const exclusion of wanted.filter((want) => want.startsWith('!'))) {
    for (const path of select(host, paths, exclusion.slice(1)) ?? []) chosen.delete(path);
  }
  return { chosen, unmatched: matching.filter(({ found }) => found === undefined).map(({ want }) => want) };
}

/** Undefined: neither a file nor a directory nor a glob that matches. */
function select(host: DiskHost, files: readonly string[], want: string): readonly string[] | undefined {
  const path = want.replace(/\/+$/, '');
  if (path === '' || path === '.') return files;
  if (host.isFile(path)) return files.filter((file) => file === host.realPath(path));
  const directory = host.directory(path);
  if (directory !== undefined) return files.filter((file) => file.startsWith(`${directory.path}/`));
  if (!/[*?[\]{}()!]/.test(want)) return undefined;
  const matches = picomatch(want, { dot: true });
  const matching = files.filter((file) => matches(file));
  return matching.length === 0 ? undefined : matching;
}

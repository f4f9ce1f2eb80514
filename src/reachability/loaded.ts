/** Decides whether a module may be loaded without a static import. This must be ruled out before it is called unused. */
import { directoryOf } from '../base/directory-of.ts';
import { nameOf } from '../contexts/index.ts';
import { deploymentTextsFor } from './deployed.ts';
import type { UserFile } from './input.ts';
import type { Modules } from './modules.ts';
import { escaped, namesPath, unwrapped } from './texts.ts';

/** Packages that autoload a directory, often a default one that the code never names. */
const LOADERS = /auto-?(?:load|rout)|enrouten|file-rout|^(?:consign|express-load|require-(?:all|dir|directory)|bree|hubot)$/;

/** `require(file)`, ``import(`./jobs/${name}`)``, `require('./' + name)`. */
const DYNAMIC_IMPORT =
  /\b(?:require|import)\(\s{0,80}(?:[^\s'"`)]|`[^`\n]{0,200}\$\{|['"][^'"\n]{0,200}['"]\s{0,5}\+)|\brequire\.context\(|\bimport\.meta\.glob\b/;
const LISTS_DIRECTORY = /\breaddir|\bglob(?:by|Sync)?\b|\brequire\.context\(|[`'"]\.\/(?:\$\{|['"]\s{0,5}\+)/;

/** `candidates` are the files that may load it by its location. The default is every file except tests. */
export function mayBeLoaded(modules: Modules, path: string, candidates: readonly UserFile[] = modules.all): boolean {
  if (modules.packageOf(path).dependencies.some((name) => LOADERS.test(name)) || modules.hasUnreadEntry(path)) return true;
  const stem = nameOf(path);
  if (modules.someOtherContains(path, stem, (file) => modules.mayHaveUntrackedImport(file, path) || namesPath(file.text, path)))
    return true;
  return isLoadedByLocation(modules, path, candidates) || isDeployed(modules, path, stem);
}

function isLoadedByLocation(modules: Modules, path: string, candidates: readonly UserFile[]): boolean {
  // A loader for a directory above `scripts/` is assumed to skip the scripts.
  const parts = path
    .slice(modules.packageOf(path).directory.length)
    .replace(/^.*\/(?=scripts\/)/, '')
    .replace(/\.[cm]?[jt]sx?$/, '')
    .split('/')
    .filter((part) => part !== '' && part !== 'src');
  const oneOf = (names: readonly string[]): string => `['"\`/](?:${names.map(escaped).join('|') || '\\.'})`;
  const ending = escaped(/[.-][^./-]+$/.exec(parts.at(-1) ?? '')?.[0] ?? `/${nameOf(path)}`);
  // `'./jobs'` and `jobs/${name}`, and not `jobs/reminders`, which is one other file.
  const named = new RegExp(`${oneOf(parts)}/?(?:['"\`]|\\$\\{)|['"\`}]${ending}[.'"\`]`);
  // `jobs/*.js`, `**/*.module.js`, `join(__dirname, 'jobs')`: a library may do the loading.
  const globOrDirectory = new RegExp(
    `${oneOf(parts.slice(0, -1))}/\\*[*.]|\\*${ending}[.{]|(?:__dirname|import\\.meta\\.\\w{1,10})[^\\n]{0,60}${oneOf(parts.slice(-3, -1))}/?['"\`]`,
  );
  return loadersAmong(candidates).some(({ file, pathLines, hasDynamicImport }) => {
    if (pathLines !== '' && globOrDirectory.test(pathLines)) return true;
    return (
      hasDynamicImport &&
      (named.test(file.text.replace(STATIC_IMPORT, '')) || (isAbove(file.path, path) && LISTS_DIRECTORY.test(file.text)))
    );
  });
}

const STATIC_IMPORT = /\bfrom\s{0,5}['"][^'"\n]{1,500}['"]|\b(?:require|import)\(\s{0,80}['"][^'"\n]{1,500}['"],?\s{0,80}\)/g;
const PATH_EXPRESSION = /(?:\/\*[*.]|['"`]\*\.|__dirname|import\.meta\.)/;

interface LoaderFacts {
  readonly file: UserFile;
  /** The lines that contain a glob, `__dirname` or `import.meta`. */
  readonly pathLines: string;
  readonly hasDynamicImport: boolean;
}

/** Cached because the same files are searched for every module. */
const factsByFile = new WeakMap<UserFile, LoaderFacts>();
const loaders = new WeakMap<readonly UserFile[], readonly LoaderFacts[]>();

function loadersAmong(files: readonly UserFile[]): readonly LoaderFacts[] {
  const found =
    loaders.get(files) ?? files.map(loaderFactsOf).filter(({ pathLines, hasDynamicImport }) => pathLines !== '' || hasDynamicImport);
  loaders.set(files, found);
  return found;
}

function loaderFactsOf(file: UserFile): LoaderFacts {
  let known = factsByFile.get(file);
  if (known === undefined) {
    const pathLines = PATH_EXPRESSION.test(file.text)
      ? unwrapped(file.text)
          .split('\n')
          .filter((line) => PATH_EXPRESSION.test(line))
          .join('\n')
      : '';
    factsByFile.set(file, (known = { file, pathLines, hasDynamicImport: DYNAMIC_IMPORT.test(file.text) }));
  }
  return known;
}

/** Whether the loader is in the file's directory or its parent. */
function isAbove(loader: string, path: string): boolean {
  return [directoryOf(path), directoryOf(directoryOf(path))].includes(directoryOf(loader));
}

/** `command: [node, dist/jobs/reminders.js]`, `handler: jobs/reminders.run`. */
function isDeployed(modules: Modules, path: string, stem: string): boolean {
  const started = new RegExp(
    `/${escaped(stem)}(?![\\w/-])|(?<![\\w-])${escaped(stem)}\\.[cm]?[jt]s\\b|\\b(?:node|tsx|bun)\\s{1,5}${escaped(stem)}\\b`,
  );
  return deploymentTextsFor(modules, path).some((text) => text.includes(stem) && started.test(text));
}

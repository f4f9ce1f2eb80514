/** Finds the configuration files of webpack and Babel whose aliases apply in a directory. */
import { remembering } from '../../base/memoise-by-key.ts';
import { readAliasTable, type AliasTable } from './alias-tables.ts';
import type { FileHost } from './host.ts';
import type { Manifests } from './manifest.ts';
import { ancestors, baseName, join, relativeWithin } from './paths.ts';

/** The tables in a directory and above, in one group for each directory that has any, nearest first. */
export type AliasConfigs = (directory: string) => readonly (readonly AliasTable[])[];

const WEBPACK_FILE = /^webpack(?:[.-][\w.-]{1,60})?\.[cm]?[jt]s$/;
const WEBPACK_FOLDERS = ['config', 'webpack', 'build'];
const BABEL_FILE = /^(?:(?:\.babelrc|babel\.config)\.(?:json|[cm]?js|cts)|\.babelrc|package\.json)$/;
/** Unlike `babel.config.js`, these do not reach into a nested package. */
const OF_ONE_PACKAGE = /^(?:\.babelrc|package\.json)/;
/** The aliases of such a build replace modules with mocks. */
const FOR_TESTS = /[.-](?:tests?|spec|e2e|karma|cypress|storybook)[.-]/;

export function readAliasConfigs(host: FileHost, manifests: Manifests): AliasConfigs {
  const tablesAt = remembering((home) => readTables(host, home));
  return remembering((directory) => {
    const ownPackage = manifests.above(directory)[0]?.directory ?? '';
    const isWithin = (folder: string): boolean => relativeWithin(folder, directory) !== undefined;
    const applies = (home: string, { path, browserFolders }: AliasTable): boolean => {
      if (OF_ONE_PACKAGE.test(baseName(path))) return relativeWithin(ownPackage, home) !== undefined;
      return browserFolders.length === 0 || browserFolders.some(isWithin);
    };
    // Only the root and packages are searched: a tool runs there, and a `src/webpack.ts` is ordinary code.
    const homes = ancestors(directory).filter((home) => home === '' || manifests.at(home) !== undefined);
    return homes.map((home) => tablesAt(home).filter((table) => applies(home, table))).filter(({ length }) => length > 0);
  });
}

function readTables(host: FileHost, home: string): readonly AliasTable[] {
  const named = (folder: string, pattern: RegExp): readonly string[] => {
    const directory = join(home, folder) ?? home;
    return (host.listDirectory(directory) ?? []).filter((name) => pattern.test(name)).flatMap((name) => join(directory, name) ?? []);
  };
  const read = (tool: 'webpack' | 'babel', path: string, sign: RegExp): readonly AliasTable[] => {
    const text = host.readText(path) ?? '';
    return sign.test(text) ? [readAliasTable(tool, path, home, text)] : [];
  };
  const ofWebpack = ['', ...WEBPACK_FOLDERS].flatMap((folder) => named(folder, WEBPACK_FILE));
  return [
    ...named('', BABEL_FILE).flatMap((path) => read('babel', path, /module-resolver/)),
    ...ofWebpack.filter((path) => !FOR_TESTS.test(baseName(path))).flatMap((path) => read('webpack', path, /alias|\bresolve\s*[:,}]/)),
  ];
}

import { firstOf } from '../../base/first-of.ts';
import type { FileHost } from './host.ts';
import { relativeWithin, join } from './paths.ts';
import { isDeclaration, isSource, probeFile, probeIndex, stripExtension } from './probe.ts';
import type { ProjectConfig } from './tsconfig.ts';

/** Names that build tools give to the directories they write to. */
export const BUILD_DIRECTORY =
  /^([._]?(dist|build|built|out|output|lib|libs|release|bundle|bundles|compiled|target|pkg|prod)|esm?|es\d+|esm\d+|fesm\d*|cjs|mjs|umd|iife|js|commonjs|module|modules|types|typings|node|browser|server|legacy|default|npm|package|production|development)([-.]?(cjs|esm?|types|src|node|browser))?$/;

/** Matches the suffixes that bundlers put before the extension, as in `index.cjs.js` and `client.umd.min.js`. */
const BUNDLE_SUFFIX = /(\.(cjs|esm?|umd|iife|min|prod|production|dev|development|module|modern|common|node|browser|bundle))+$/;

/** Finds the source file for `target`, a path in the package at `directory` that may point into build output. No build is needed. */
export function findSource(host: FileHost, directory: string, target: string, configs: readonly ProjectConfig[]): string | undefined {
  const path = join(directory, target);
  if (path === undefined) return undefined;
  const written = probeFile(host, path);
  const inside = relativeWithin(directory, path);
  if (inside === undefined || (written !== undefined && !isDeclaration(written))) return written;
  return sourceByOutDir(host, path, configs) ?? sourceByConvention(host, directory, inside) ?? written ?? probeIndex(host, path);
}

/** Maps output to source by the tsconfigs: `outDir/x` is compiled from `rootDir/x`, else from `src/x` or `x` beside the config. */
function sourceByOutDir(host: FileHost, path: string, configs: readonly ProjectConfig[]): string | undefined {
  const mirrors = configs
    .flatMap((config) => config.outDirs.map((outDir) => ({ outDir, config })))
    .sort((a, b) => b.outDir.length - a.outDir.length);
  for (const { outDir, config } of mirrors) {
    const rest = relativeWithin(outDir, path);
    if (rest === undefined || rest === '') continue;
    const roots = [config.rootDir, join(config.directory, 'src'), config.directory];
    const found = firstSource(
      host,
      roots.flatMap((root) => (root === undefined ? [] : [join(root, rest) ?? ''])),
    );
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Maps output to source by conventional directory names: `dist/cjs/a/b.js` is built from `src/a/b` or `a/b`. */
function sourceByConvention(host: FileHost, directory: string, target: string): string | undefined {
  const segments = target.split('/');
  const candidates: string[] = [];
  for (let dropped = 0; dropped < segments.length; dropped += 1) {
    // The first directory to be dropped may have any name. Later ones must match BUILD_DIRECTORY.
    if (dropped > 1 && !BUILD_DIRECTORY.test(segments[dropped - 1] ?? '')) break;
    const rest = segments.slice(dropped).join('/');
    if (dropped > 0 || segments[0] !== 'src') candidates.push(`src/${rest}`);
    if (dropped > 0) candidates.push(rest);
  }
  return firstSource(
    host,
    candidates.flatMap((candidate) => join(directory, candidate) ?? []),
  );
}

function firstSource(host: FileHost, candidates: readonly string[]): string | undefined {
  return firstOf(candidates, (candidate) => sourceAt(host, candidate));
}

function sourceAt(host: FileHost, path: string): string | undefined {
  const stem = stripExtension(path);
  for (const name of new Set([stem, stem.replace(BUNDLE_SUFFIX, '')])) {
    const found = probeFile(host, name) ?? probeIndex(host, name);
    if (found !== undefined && isSource(found) && !isDeclaration(found)) return found;
  }
  return undefined;
}

import { firstOf } from '../../base/first-of.ts';
import type { FileHost } from './host.ts';
import type { Layers } from './layers.ts';
import type { Manifests } from './manifest.ts';
import { resolveInPackage } from './package.ts';
import { relativeWithin, join } from './paths.ts';
import { probeFile, probeIndex } from './probe.ts';
import { findSource } from './sources.ts';
import type { ProjectConfigs } from './tsconfig.ts';
import type { Workspaces } from './workspaces.ts';

/** The files and configuration of a repository that module resolution reads. */
export interface Project {
  readonly host: FileHost;
  readonly manifests: Manifests;
  readonly configs: ProjectConfigs;
  readonly workspaces: Workspaces;
  readonly layers: Layers;
}

/** React Native's platform suffixes, as in `button.ios.tsx`. */
const PLATFORMS = ['.native', '.web', '.ios', '.android'];

/** Resolves a path as a bundler does: as a file, then as a directory, then with a platform suffix. */
export function resolvePath(project: Project, path: string): string | undefined {
  const found = probeFile(project.host, path) ?? resolveDirectory(project, path);
  if (found !== undefined) return found;
  return firstOf(PLATFORMS, (platform) => probeFile(project.host, path + platform));
}

export function resolveDirectory(project: Project, path: string): string | undefined {
  const { host, manifests, configs } = project;
  if (host.listDirectory(path) === undefined) return undefined;
  const manifest = manifests.at(path);
  return (manifest === undefined ? undefined : resolveInPackage(host, configs, manifest, '')) ?? probeIndex(host, path);
}

/** Finds the source file for a path into build output, such as a script's import of `../dist/cli.js`. */
export function resolveBuildOutput({ host, manifests, configs }: Project, path: string): string | undefined {
  const home = manifests.above(path)[0];
  const target = home === undefined ? undefined : relativeWithin(home.directory, path);
  if (home === undefined || target?.includes('/') !== true || /^(src|tests?)\//.test(target)) return undefined;
  return findSource(host, home.directory, target, configs.inDirectory(home.directory));
}

/** Resolves `path` against the directory of each enclosing package, nearest first. */
export function resolveFromPackages(project: Project, directory: string, path: string): string | undefined {
  return firstOf(project.manifests.above(directory), ({ directory: home }) => {
    const place = join(home, path);
    return place === undefined ? undefined : resolvePath(project, place);
  });
}

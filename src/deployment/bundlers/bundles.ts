/** Maps the output of a project's bundlers to its sources. Configuration files and build scripts are never run. */
import { directoryOf } from '../../base/directory-of.ts';
import { memoByOwner } from '../../base/memoise-by-key.ts';
import { splitCommand } from '../container.ts';
import { baseName, join, suffixes } from '../paths.ts';
import type { Repository } from '../repository.ts';
import { manifestOf, projectOf } from '../services/packages.ts';
import { bundlesOfBuild, withoutExtension, type Build, type Bundle } from './build.ts';
import { commandBuilds } from './commands.ts';
import { tracedBuilds } from './configs.ts';

const CONFIG_FILE = /^(webpack|esbuild|rollup|tsup|vite(?!st))[\w.-]{0,60}\.[cm]?[jt]s$/;
const BUILD_SCRIPT = /^(?:build|bundle)\.[cm]?[jt]s$/;
const IMPORTS_BUNDLER = /["'](?:esbuild|webpack|tsup)["']/;

const bundlesByProject = memoByOwner<readonly Bundle[]>();

export function bundlesOf(repository: Repository, project: string): readonly Bundle[] {
  return bundlesByProject(repository, project, () =>
    buildsOf(repository, project).flatMap((build) => bundlesOfBuild(repository, project, build)),
  );
}

/** The source of the matching bundles, if they agree on it. */
export function onlySource(bundles: readonly Bundle[], matches: (bundle: Bundle) => boolean): string | undefined {
  const [source, ...others] = new Set(bundles.filter(matches).map((bundle) => bundle.source));
  return others.length === 0 ? source : undefined;
}

/** The source of a bundle that is run in `directory`. `target` may be a path in a container. */
export function sourceOfBundle(repository: Repository, directory: string, target: string): string | undefined {
  const paths = suffixes(withoutExtension(target)).map((path) => join(directory, path));
  return onlySource(bundlesOf(repository, directory), ({ output }) => paths.includes(output));
}

function buildsOf(repository: Repository, project: string): readonly Build[] {
  const commands = manifestOf(repository, project)
    .get('scripts')
    .entries.map(([, script]) => script.partialText);
  const own = (name: RegExp): readonly string[] =>
    repository.named(name).filter((path) => (projectOf(repository, path) ?? directoryOf(path)) === project);
  const scripts = [...own(BUILD_SCRIPT), ...commands.flatMap(splitCommand).map((word) => join(project, word))].filter(
    (path) => /\.[cm]?[jt]s$/.test(path) && repository.host.isFile(path) && IMPORTS_BUNDLER.test(repository.text(path, [])),
  );
  const traced = [...new Set([...own(CONFIG_FILE), ...scripts])].flatMap((path) => {
    const request = { entries: [path], directory: project, configures: CONFIG_FILE.exec(baseName(path))?.[1] };
    return repository.guard(path, ['services'], () => tracedBuilds(repository.trace?.(request).calls ?? [])) ?? [];
  });
  return [...traced, ...commands.flatMap(commandBuilds)];
}

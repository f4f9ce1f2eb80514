import { directoryOf } from '../../base/directory-of.ts';
import { isWorkspaceRoot } from '../../base/workspace-root.ts';
import type { Location } from '../deployment.ts';
import { readDockerfile } from '../docker/dockerfile.ts';
import type { Dockerfile } from '../docker/dockerfile.ts';
import type { Build, Command } from '../inventory.ts';
import { baseName, isDevelopmentPath, join, suffixes } from '../paths.ts';
import type { Repository } from '../repository.ts';
import { storeKind } from '../stores.ts';
import { resolveLaunch } from './entries.ts';
import type { Launch } from './entries.ts';
import { manifestOf, nameOf, packageDirectories, projectLanguage, projectOf, runtimeLanguage } from './packages.ts';
import type { Code, Registry } from './registry.ts';

const DOCKERFILE = /^(?:Docker|Container)file(?:[._-][\w-]+)?$|\.dockerfile$/i;
const NOT_AN_IMAGE = /\.(?:hbs|ejs|j2|tpl|tmpl|template|md|dockerignore|[cm]?[jt]s)$/;

/** The code that a launch runs. */
export function launchedCode(repository: Repository, { kind, directory, file }: Launch, at: Location): Code {
  if (file === undefined) return { directory, language: kind === 'static' ? 'static' : 'javascript' };
  return { directory: projectOf(repository, file) ?? directory, language: 'javascript', entry: { path: file, at } };
}

/** The code in an image. `override` is the command that a workload runs in it. */
export function codeInImage(repository: Repository, build: Build, dockerfile: Dockerfile, override?: Command): Code {
  const { image } = dockerfile;
  const home = directoryOf(build.dockerfile);
  const runtime = runtimeLanguage(dockerfile.baseImage);
  const projects = candidateProjects(repository, build, dockerfile);
  if (runtime !== undefined && runtime !== 'javascript') {
    const isSelfContained = home !== '' && home === build.context;
    return { directory: isSelfContained ? home : (projects[0] ?? home), language: runtime, image };
  }

  const directories = new Set([...projects, home, build.context ?? projectOf(repository, home) ?? '', '']);
  // A workload's command can be the argument of the image's entry script.
  const script = dockerfile.command.words.find((word) => word.endsWith('.sh'));
  const asArgument = script !== undefined && override?.words.length === 1 ? [{ ...override, words: [script, ...override.words] }] : [];
  for (const { words, at } of override ? [override, ...asArgument, dockerfile.command] : [dockerfile.command]) {
    for (const directory of directories) {
      const launch = resolveLaunch(repository, directory, words);
      const code = launch && launchedCode(repository, launch, at);
      // A command that only resolves in some other project says nothing about this image.
      const isOwn = projects[0] === undefined || projects[0] === directory || projects[0] === code?.directory;
      if (code && isOwn) return { ...code, image };
    }
  }
  const directory = projects[0] ?? home;
  const isSite = scriptCode(repository, directory, 'start')?.language === 'static';
  const language = isSite ? 'static' : (runtime ?? projectLanguage(repository, directory) ?? 'unknown');
  const mayBeScript = (projectLanguage(repository, home) ?? 'javascript') === 'javascript';
  const scripted = mayBeScript ? scriptNamedAfter(repository, home) : undefined;
  return { ...(scripted ?? { directory, language }), image };
}

/** Projects that the image may be built from, the likeliest first. */
function candidateProjects(repository: Repository, build: Build, dockerfile: Dockerfile): string[] {
  const home = directoryOf(build.dockerfile);
  const context = build.context ?? '';
  const isProject = (directory: string): boolean =>
    projectLanguage(repository, directory) !== undefined || projectOf(repository, directory) === directory;
  const copied = new Set(
    dockerfile.copied
      .map((source) => join(context, source.replace(/package[^/]{0,12}$/, '')))
      .filter((directory) => directory !== context && isProject(directory)),
  );
  // The first segment of a working directory, such as /app, is the image's own.
  const working = suffixes(dockerfile.workingDirectory)
    .slice(1)
    .map((path) => join(context, path));
  const onlyCopied = copied.size === 1 ? [...copied] : [];
  const ordered =
    home === '' || isWorkspaceRoot(repository.host, home) ? [...working, home, ...onlyCopied] : [home, ...working, ...onlyCopied];
  return [...ordered, build.context ?? home].filter(isProject);
}

/** For an image whose command is opaque: the one script such as `start:worker` that bears its directory's name. */
function scriptNamedAfter(repository: Repository, directory: string): Code | undefined {
  const scripts = ['start', 'dev'].map((prefix) => `${prefix}:${baseName(directory)}`);
  const packages = manifestOf(repository, directory).exists ? [directory] : packageDirectories(repository);
  const found = packages.flatMap((home) => {
    const script = scripts.find((name) => manifestOf(repository, home).get('scripts', name).exists);
    return script === undefined ? [] : (scriptCode(repository, home, script) ?? []);
  });
  return found.length === 1 ? found[0] : undefined;
}

/** The code that a package script runs. */
export function scriptCode(repository: Repository, directory: string, script: string): (Code & { at: Location }) | undefined {
  if (!manifestOf(repository, directory).get('scripts', script).exists) return undefined;
  const launch = resolveLaunch(repository, directory, ['npm', 'run', script]);
  if (launch === undefined) return undefined;
  const { at } = repository.document(join(directory, 'package.json'), []).get('scripts', script);
  return { ...launchedCode(repository, launch, at), at };
}

/** Adds a service for each Dockerfile that runs something and that no workload builds. */
export function addDockerfiles(repository: Repository, registry: Registry, built: ReadonlySet<string>): void {
  for (const path of repository.named(DOCKERFILE)) {
    if (built.has(path) || NOT_AN_IMAGE.test(path) || isDevelopmentPath(baseName(path))) continue;
    if (/(?:^|\/)(?:templates?|ci|dev)\//.test(repository.significantPath(path))) continue;
    const dockerfile = readDockerfile(repository, { dockerfile: path });
    if (dockerfile === undefined || storeKind(dockerfile.baseImage)) continue;
    const serves = dockerfile.exposesPort || ['php', 'static'].includes(runtimeLanguage(dockerfile.baseImage) ?? '');
    if (dockerfile.command.words.length === 0 && !serves) continue;
    const code = codeInImage(repository, { dockerfile: path }, dockerfile);
    const name = nameInPath(path, code);
    const start = { name: name ?? nameOf(repository, code.directory), setup: path, command: path };
    registry.add(code, { kind: 'dockerfile', at: dockerfile.image.at }, name, start);
  }
}

/** `Dockerfile.worker`, `worker.Dockerfile` and `docker/worker/Dockerfile` all name a worker. */
function nameInPath(path: string, code: Code): string | undefined {
  const variant = baseName(path).replace(/\.?(?:docker|container)file[._-]?/i, '');
  const directory = directoryOf(path) === code.directory ? '' : baseName(directoryOf(path));
  const meaningless = /^(?:prod|production|release|alpine|slim|\.?docker|build|deploy|deployment|infra)?$/;
  return [variant, directory].find((name) => !meaningless.test(name));
}

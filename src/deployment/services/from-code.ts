// The code decides what is a service. Manifests and scripts only propose candidates, with their names and workloads.
import type { Activity, Entry, ServiceOverride } from '../deployment.ts';
import { baseName, isInside, join } from '../paths.ts';
import { mergeDevelopmentTwins } from './development-twins.ts';
import { homeOf, isBackground, isOneOff, labelOf, launchedFiles, mainFiles, stemOf, type MainFile } from './main-files.ts';
import { manifestOf, nameOf, packageDirectories } from './packages.ts';
import { isDevelopmentTool, type Projects } from './projects.ts';
import type { Draft, Registry } from './registry.ts';
import { joinIdleProcesses, shareMainFiles } from './split-processes.ts';
import { saysBackground } from './starts.ts';

/** Evidence that something is started, without proof that it serves. A function or a Worker names its handler. */
const PROPOSALS: readonly string[] = ['dockerfile', 'compose', 'kubernetes', 'helm', 'kustomize', 'nx', 'start-script', 'fly', 'procfile'];

/** Adds the services that the code shows and gives each candidate its code. Returns the candidates that it removed. */
export function decideFromCode(projects: Projects, registry: Registry, overrides: readonly ServiceOverride[]): Draft[] {
  const candidates = registry.drafts.filter(isCandidate);
  const removable = candidates.filter(
    (draft) => !overrides.some(({ name, directory }) => name === draft.name || directory === draft.directory),
  );
  for (const draft of candidates) followLaunchers(projects, draft);
  const tools = removable.filter((draft) => isTool(projects, draft));
  registry.remove(tools);
  shareMainFiles(projects, registry);

  const confirmed = new Set(projects.directories.filter((directory) => addServicesOf(projects, registry, directory)));
  joinIdleProcesses(projects, registry);
  // A file that the settings give to a service needs no other.
  const configured = new Set(overrides.flatMap(({ entries = [] }) => entries));
  registry.remove(
    registry.drafts.filter(
      ({ evidence, entries }) => evidence.every(({ kind }) => kind === 'code') && entries.some(({ path }) => configured.has(path)),
    ),
  );
  const doubtful = removable
    .filter(({ entries, directory }) => entries.length === 0 && !confirmed.has(directory))
    .filter((draft) => registry.drafts.includes(draft));
  for (const draft of doubtful) {
    if (isDeployed(draft) && isFrontEnd(projects, draft.directory)) draft.language = 'static';
  }
  const others = registry.drafts.filter((draft) => !doubtful.includes(draft));
  const empty = doubtful.filter((draft) => draft.language !== 'static' && hasNoCodeOfItsOwn(projects, draft, others));
  registry.remove(empty);
  // Images that are built from a directory of Dockerfiles run the repository's one application.
  const image = empty.find((draft) => draft.image)?.image;
  if (image && !registry.drafts.some(({ language }) => language === 'javascript') && projects.filesOf('').length > 0) {
    registry.add({ directory: '', language: 'javascript' }, { kind: 'code', at: image.at });
  }
  for (const draft of registry.drafts.filter(isCandidate)) fallBackOnPackage(projects, registry, draft);
  mergeDevelopmentTwins(projects, registry, overrides);
  return [...tools, ...empty];
}

function isCandidate({ language, functions, evidence }: Draft): boolean {
  return language === 'javascript' && functions.length === 0 && evidence.every(({ kind }) => PROPOSALS.includes(kind));
}

function isDeployed({ evidence }: Draft): boolean {
  return evidence.some(({ kind }) => kind !== 'start-script' && kind !== 'nx');
}

function isJob({ workloads }: Draft): boolean {
  return workloads.length > 0 && workloads.every(({ kind }) => kind.endsWith('Job'));
}

function followLaunchers(projects: Projects, draft: Draft): void {
  if (projects.serves(projects.awaitedBy(draft.entries))) return;
  draft.entries.push(...draft.entries.flatMap((entry) => launchedFiles(projects.repository, draft.directory, entry)));
}

/** A mock, an example, a migration or a command. What a cluster keeps running or schedules is none of these. */
function isTool(projects: Projects, { directory, entries, workloads }: Draft): boolean {
  const production = workloads.filter(({ development }) => !development);
  if (production.some(({ kind }) => kind !== 'compose' && kind !== 'Job')) return false;
  if (isDevelopmentTool(entries[0]?.path ?? directory)) return true;
  const reached = projects.awaitedBy(entries);
  if (entries.length === 0) return isOneOff(baseName(directory)) && !projects.serves(projects.filesOf(directory));
  if (entries.every(({ path }) => isOneOff(stemOf(path))) && !projects.serves([...reached, ...projects.filesOf(directory)])) return true;
  if (workloads.length > 0 && workloads.every(({ name }) => isOneOff(name))) {
    return !reached.some((path) => projects.code.activityIn(path)?.kind === 'listens');
  }
  const hasServerCode = projects.filesOf(directory).length > 0 || reached.some((path) => projects.isServerCode(path));
  // An entry file that could not be parsed reaches nothing, and proves nothing.
  return production.length === 0 && reached.length > 0 && !hasServerCode;
}

/** Returns whether the project is an application. */
function addServicesOf(projects: Projects, registry: Registry, directory: string): boolean {
  const known = registry.drafts.filter((draft) => draft.directory === directory && draft.language === 'javascript');
  // Beside declared handlers, a file that listens is their local test server.
  if (!known.every(isCandidate)) return true;
  const needsEvidence = projects.isPublished(directory) || isDevelopmentTool(directory) || isOneOff(baseName(directory));
  if (known.length === 0 && needsEvidence) return false;
  const framework = projects.frameworkOf(directory);
  const files = projects.filesOf(directory);
  const mains = mainFiles(projects, directory);
  if (framework === undefined && mains.length > 0) return addProcesses(projects, registry, directory, mains, known);

  const { code } = projects;
  const reached = new Set(registry.drafts.flatMap(({ entries }) => projects.awaitedBy(entries)));
  const activities = files.filter((path) => !reached.has(path) && !isDevelopmentTool(path)).flatMap((path) => code.activityIn(path) ?? []);
  const isApplication =
    framework === undefined
      ? runsWithoutMainFile(projects, directory, activities)
      : framework === 'server' || activities.length > 0 || files.some((path) => code.callsPeer(path));
  if (!isApplication) return false;
  const at = activities[0]?.at ?? { path: files[0] ?? directory, line: 1 };
  const principal = known[0] ?? registry.add({ directory, language: 'javascript' }, { kind: 'code', at });
  for (const main of mains.filter(({ path, scripted }) => scripted && !reached.has(path) && isBackground(path, directory))) {
    addProcess(registry, `${principal.name}-${labelOf(main.path, directory)}`, directory, main);
  }
  return true;
}

/** A platform calls its handler, or it serves although the file that starts it was not recognised. */
function runsWithoutMainFile(projects: Projects, directory: string, activities: readonly Activity[]): boolean {
  if (projects.isLibrary(directory)) return false;
  const roots = activities.filter(({ at }) => !projects.isImported(at.path));
  if (roots.some(({ kind }) => kind === 'handler')) return true;
  const holdsProjects = projects.directories.some((other) => other !== directory && isInside(other, directory));
  if (holdsProjects || hasPage(projects, directory)) return false;
  return (
    (activities.length > 0 && projects.isMeantToRun(directory)) ||
    roots.some(
      ({ kind, at }) =>
        (kind === 'background' && !projects.code.hasExports(at.path)) || (kind === 'route' && homeOf(at.path) !== undefined),
    )
  );
}

/** One service for each main file that serves something which no other does. Returns whether one stands for the project. */
function addProcesses(
  projects: Projects,
  registry: Registry,
  directory: string,
  mains: readonly MainFile[],
  known: readonly Draft[],
): boolean {
  const reached = new Set(projects.awaitedBy(known.flatMap(({ entries }) => entries)));
  const taken = new Set(registry.drafts.flatMap(({ entries }) => entries.map(({ path }) => path)));
  const applications = innerApplications(projects, directory, mains);
  let principal = known.find(({ entries }) => projects.serves(projects.awaitedBy(entries)));
  for (const main of mains) {
    if (reached.has(main.path) || taken.has(main.path)) continue;
    const added = projects.awaitedBy([main]).filter((path) => !reached.has(path));
    const kinds = added.flatMap((path) => projects.code.activityIn(path)?.kind ?? []);
    const home = homeOf(main.path) ?? directory;
    const resident = registry.drafts.find((draft) => isCandidate(draft) && draft.directory === home && draft.entries.length === 0);
    if (applications.includes(main) && kinds.length > 0) {
      if (resident) resident.entries.push(entryOf(main));
      else addProcess(registry, baseName(home), home, main);
    } else if (principal === undefined) {
      principal = known.find((draft) => !isJob(draft)) ?? addProcess(registry, nameOf(projects.repository, directory), directory, main);
      if (principal.entries.length === 0) principal.entries.push(entryOf(main));
    } else if (isSeparate(main, kinds, directory)) {
      const draft = addProcess(registry, `${principal.name}-${labelOf(main.path, directory)}`, directory, main);
      // The API is no part of its worker.
      if (saysBackground(principal.name) && !isBackground(main.path, directory))
        registry.rename(draft, nameOf(projects.repository, directory));
      const [start] = principal.entries;
      const isNamedAfterFolder = principal.name === nameOf(projects.repository, directory) && principal.workloads.length === 0;
      if (start && isNamedAfterFolder && [start, main].every(({ path }) => isBackground(path, directory)))
        registry.addTwin(principal, `${principal.name}-${labelOf(start.path, directory)}`, draft);
    } else if (kinds.length === 0 && main.scripted && isBackground(main.path, directory)) {
      // It starts consumers that the principal file imports too, so imports cannot tell the two processes apart.
      principal.entries.push(entryOf(main));
    } else continue;
    for (const path of added) reached.add(path);
  }
  return principal !== undefined;
}

/** The main files of applications that share one package.json: `services/cart/index.js` and `stock/src/server.js`. */
function innerApplications(projects: Projects, directory: string, mains: readonly MainFile[]): MainFile[] {
  const homeIn = ({ path }: MainFile): string => join((homeOf(path) ?? directory).slice(directory.length));
  if (new Set(mains.map(homeIn)).size < 2) return [];
  const hasOuterMain = mains.some((main) => homeIn(main) === '');
  const starts = (path: string): boolean => (projects.code.activityIn(path)?.kind ?? 'route') !== 'route';
  return mains.filter((main) => {
    const home = homeIn(main);
    const standsApart = /^(?:apps|(?:micro)?services)\//.test(home) || isInside(main.path, join(directory, home, 'src'));
    return home !== '' && (standsApart || (directory === '' && !hasOuterMain)) && projects.awaitedBy([main]).some(starts);
  });
}

/** Without a script, a file deep in the sources may be a thread or a plugin that the principal process loads by path. */
function isSeparate({ path, scripted }: MainFile, kinds: readonly string[], directory: string): boolean {
  if (!kinds.includes('listens') && !kinds.includes('background')) return false;
  const isAtTop = ['', 'src', 'bin'].some((folder) => join(directory, folder, baseName(path)) === path);
  return scripted || (isAtTop && isBackground(path, directory));
}

function entryOf({ path, at }: MainFile): Entry {
  return { path, at };
}

function addProcess(registry: Registry, name: string, directory: string, main: MainFile): Draft {
  const draft = registry.create(name, { directory, language: 'javascript' });
  draft.entries.push(entryOf(main));
  draft.evidence.push({ kind: 'code', at: main.at });
  return draft;
}

function hasPage({ repository }: Projects, directory: string): boolean {
  return ['index.html', 'public/index.html', 'src/index.html'].some((page) => repository.host.isFile(join(directory, page)));
}

function isFrontEnd(projects: Projects, directory: string): boolean {
  const dependencies = manifestOf(projects.repository, directory).get('dependencies');
  const rendersInBrowser = ['react-dom', 'vue', '@angular/core'].some((name) => dependencies.get(name).exists);
  return (
    (hasPage(projects, directory) || rendersInBrowser) &&
    projects.frameworkOf(directory) === undefined &&
    !projects.serves(projects.code.files.filter((path) => isInside(path, directory) && !projects.isInBackend(path)))
  );
}

/** A directory that only holds a Dockerfile, a site without server code, or the root of a monorepo whose code the others run. */
function hasNoCodeOfItsOwn(projects: Projects, draft: Draft, others: readonly Draft[]): boolean {
  const { directory } = draft;
  if (projects.frameworkOf(directory) === 'pages') return !isDeployed(draft);
  const files = projects.code.files.filter((path) => isInside(path, directory));
  if (files.length === 0) return draft.workloads.length === 0 || !manifestOf(projects.repository, directory).exists;
  const inner = others.filter((other) => other.language === 'javascript' && isInside(other.directory, directory));
  if (inner.length === 0) return false;
  const reached = projects.code.filesUsedBy(
    inner.flatMap((other) => [...other.entries.map(({ path }) => path), ...projects.filesOf(other.directory)]),
  );
  const serving = files.filter((path) => projects.serves([path]));
  return serving.filter((path) => reached.has(path)).length * 2 >= serving.length;
}

/** Where the command leads to nothing that serves, the package stands for the service. */
function fallBackOnPackage(projects: Projects, registry: Registry, draft: Draft): void {
  const { directory, entries, evidence } = draft;
  if (projects.serves(projects.awaitedBy(entries)) || (entries.length > 0 && isJob(draft))) return;
  if (entries.length === 0 && projects.frameworkOf(directory) !== undefined) return;
  const siblings = registry.drafts.filter((other) => other.directory === directory);
  const reached = new Set(projects.awaitedBy(siblings.flatMap((other) => other.entries)));
  const own = projects.filesOf(directory);
  const dependencies = projects.serves([...projects.code.filesUsedBy(own)])
    ? []
    : workspaceDependencies(projects, directory)
        .filter((other) => !registry.drafts.some((service) => service.directory === other))
        .filter((other) => !projects.filesOf(other).some((path) => reached.has(path)));
  const missed = [...own, ...dependencies.flatMap((other) => projects.filesOf(other))].filter((path) => !reached.has(path));
  if (entries.length > 0 && (siblings.length > 1 ? !projects.serves(missed) : missed.length === 0)) return;
  const at = (entries[0] ?? evidence[0])?.at;
  if (at) draft.untraced = { at, dependencies };
}

function workspaceDependencies({ repository }: Projects, directory: string): string[] {
  const declared = manifestOf(repository, directory).get('dependencies');
  return packageDirectories(repository).filter((other) => declared.get(manifestOf(repository, other).get('name').partialText).exists);
}

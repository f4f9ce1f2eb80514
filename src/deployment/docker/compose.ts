import { directoryOf } from '../../base/directory-of.ts';
import { commandWords, healthcheckOf, imageName, launchOf } from '../container.ts';
import type { Location, Variant, Workload } from '../deployment.ts';
import { assignments, environmentOf, interpolate, readEnvFile } from '../environment.ts';
import type { Build, Inventory } from '../inventory.ts';
import { baseName, join } from '../paths.ts';
import type { Repository } from '../repository.ts';
import { Tree } from '../tree.ts';
import { count, duration } from '../units.ts';
import { isNonProduction } from '../variants.ts';
import { COMPOSE_TOPICS as TOPICS, composeProjects, type ComposeProject } from './compose-projects.ts';

type Variables = ReadonlyMap<string, Tree>;

/** A service after its files are merged. */
interface ComposeService {
  readonly name: string;
  readonly service: Tree;
  readonly variant: Variant;
  /** Gives a path in the service from the root. */
  readonly resolve: (path: Tree) => string;
}

/** Adds a workload for each service of each compose project. */
export function readCompose(repository: Repository, inventory: Inventory, configured?: readonly string[]): void {
  for (const project of composeProjects(repository, configured)) {
    repository.guard(project.files.at(-1) ?? '', TOPICS, () => {
      readProject(repository, inventory, project);
    });
  }
}

function readProject(repository: Repository, inventory: Inventory, { files, variant }: ComposeProject): void {
  // Paths in merged files start at the first file. Those in a file reached by `extends` start at that file.
  const directory = directoryOf(files[0] ?? '');
  const resolve = ({ at, partialText }: Tree): string => join(files.includes(at.path) ? directory : directoryOf(at.path), partialText);
  const variables = new Map(readEnvFile(repository, join(directory, '.env')));
  // The base already describes what a development or optional file leaves unchanged.
  const declaring = isNonProduction(variant.role) ? files.slice(-1) : files;
  for (const [name, { at }] of new Map(declaring.flatMap((file) => servicesIn(repository, file)))) {
    const layers = files.map((file) => readService(repository, file, name, variables)).filter(({ exists }) => exists);
    const service = layers.reduce(overlay, new Tree(at)).locatedAt(at);
    if (service.exists) addService(repository, inventory, { name, service, variant, resolve });
  }
}

function servicesIn(repository: Repository, file: string): [string, Tree][] {
  const document = repository.document(file, TOPICS);
  const hasTopLevelService = document.entries.some(
    ([key, value]) => !key.startsWith('x-') && value.get('image').or(value.get('build')).exists,
  );
  if (hasTopLevelService && !document.get('services').exists) {
    repository.report('broken', document.at, 'The compose file has no services key.', TOPICS);
  }
  return document.get('services').entries;
}

/** Adds the workload of a service, and the image that it builds. */
export function addService(repository: Repository, inventory: Inventory, merged: ComposeService): void {
  const { service } = merged;
  const workload = workloadOf(repository, merged);
  const build = buildOf(merged);
  if (build && workload.image !== undefined && !inventory.builds.has(workload.image)) {
    inventory.builds.set(workload.image, build);
  }
  const words = commandWords(service.get('entrypoint'), service.get('command'));
  inventory.workloads.push({ workload, build, command: { words, at: service.get('command').at } });
}

/** Merges, honouring the tags `!reset` and `!override`. Environment files add up. */
function overlay(base: Tree, override: Tree): Tree {
  let merged = base.merge(override);
  const added = override.get('env_file');
  if (added.exists && !added.content.fields)
    merged = merged.with(['env_file'], Tree.of(added.at, [...base.get('env_file').oneOrMany, ...added.oneOrMany]));
  return withLongSyntax(
    merged.transform((tree) => {
      const { fields } = tree.content;
      return fields?.has('!reset') ? new Tree(tree.at) : (fields?.get('!override') ?? tree);
    }),
  );
}

/** Only the long syntax merges by key: `build: .` is `build: { context: . }`. */
function withLongSyntax(written: Tree): Tree {
  const build = written.get('build');
  let service = build.content.scalar === undefined ? written : written.with(['build'], Tree.of(build.at, { context: build }));
  for (const keys of [['environment'], ['build', 'args']]) {
    if (service.get(...keys).content.items) service = service.with(keys, assignments(service.get(...keys)));
  }
  return service;
}

/** Expands variables and short syntax. */
export function normaliseService(written: Tree, variables: Variables): Tree {
  const expand = (tree: Tree): Tree => (tree.text?.includes('$') ? Tree.of(tree.at, interpolate(tree.text, variables)) : tree);
  return withLongSyntax(written.transform(expand));
}

function readService(repository: Repository, file: string, name: string, variables: Variables): Tree {
  const service = normaliseService(repository.document(file, TOPICS).get('services', name), variables);
  const parent = service.get('extends');
  if (!parent.exists || service.isUnresolved) return service;
  const parentFile = join(directoryOf(file), parent.get('file').text ?? baseName(file));
  const inherited = readService(repository, parentFile, parent.get('service').or(parent).partialText, variables);
  if (inherited.exists) return overlay(inherited, service);
  repository.report('external', parent.at, `The service that ${name} extends is not in the repository.`, TOPICS);
  return Tree.map(service.at, service.entries, 'inherited from a missing service');
}

function buildOf({ service, resolve }: ComposeService): Build | undefined {
  const build = service.get('build');
  if (!build.exists) return undefined;
  const context = resolve(build.get('context'));
  const dockerfile = join(context, build.get('dockerfile').text ?? 'Dockerfile');
  return { context, dockerfile, target: build.get('target').text, args: build.get('args') };
}

function workloadOf(repository: Repository, { name, service, variant, resolve }: ComposeService): Workload {
  const unresolvedEnvironment: Location[] = [];
  const fromFiles = service.get('env_file').oneOrMany.flatMap((file) => {
    const variables = readEnvFile(repository, resolve(file.get('path').or(file)));
    if (variables === undefined) unresolvedEnvironment.push(file.at);
    return variables ?? [];
  });
  const aliases = service.get('networks').entries.flatMap(([, network]) => network.get('aliases').texts);
  const hosts = [name, ...service.get('container_name').texts, ...service.get('hostname').texts, ...aliases];
  const limits = service.get('deploy', 'resources', 'limits');
  const healthcheck = healthcheckOf(service.get('healthcheck'));
  return {
    name,
    format: 'compose',
    kind: 'compose',
    at: service.at,
    variant,
    development: variant.role === 'development',
    image: imageName(service.get('image').partialText),
    hosts: [...new Set(hosts.map((host) => host.toLowerCase()))],
    replicas:
      service.get('deploy', 'mode').text === 'global'
        ? undefined
        : service.get('deploy', 'replicas').or(service.get('scale')).factOr(count, 1),
    limits: { memory: limits.get('memory').or(service.get('mem_limit')).fact(String) },
    probes: healthcheck ? [healthcheck] : [],
    stopSignal: service.get('stop_signal').fact(String),
    launch: launchOf(service.get('entrypoint'), service.get('command')),
    gracePeriodMs: service.get('stop_grace_period').factOr(duration, 10_000),
    environment: environmentOf([...fromFiles, ...service.get('environment').entries]),
    unresolvedEnvironment,
  };
}

// Fly.io apps. Source: https://fly.io/docs/reference/configuration.
import { directoryOf } from '../../base/directory-of.ts';
import { commandWords, imageName, launchOf, requestPath } from '../container.ts';
import type { Probe, Topic, Workload } from '../deployment.ts';
import { readDockerfile } from '../docker/dockerfile.ts';
import { environmentOf } from '../environment.ts';
import type { Command, DeclaredWorkload } from '../inventory.ts';
import { baseName, isDevelopmentPath, join } from '../paths.ts';
import type { Repository } from '../repository.ts';
import { resolveLaunch } from '../services/entries.ts';
import { codeInImage, launchedCode, scriptCode } from '../services/images.ts';
import { projectLanguage } from '../services/packages.ts';
import type { Code, Registry } from '../services/registry.ts';
import { storeKind } from '../stores.ts';
import type { Tree } from '../tree.ts';
import { count, duration } from '../units.ts';
import { readConfig } from './config-file.ts';
import { DEFAULT_FLY_FILE, flyConfigFiles } from './fly-files.ts';
import { addProcess, isMainProcess } from './processes.ts';

const TOPICS: readonly Topic[] = ['services', 'workloads', 'environment', 'routes'];
const OTHER_STAGE = /[.-](?:staging|stage|preview|review|qa|example|sample|template)\./;

/** Adds a workload for each process group. Returns those that run a store or a prebuilt image. */
export function addFlyApps(repository: Repository, registry: Registry): DeclaredWorkload[] {
  const prebuilt: DeclaredWorkload[] = [];
  const directories = new Set<string>();
  for (const path of flyConfigFiles(repository)) {
    const config = readConfig(repository, path, TOPICS);
    if (config?.entries.length === 0) repository.report('broken', config.at, 'The file has no settings.', TOPICS);
    if (config === undefined || config.entries.length === 0) continue;
    const directory = directoryOf(path);
    const file = baseName(path);
    const development = isDevelopmentPath(file) || (directories.has(directory) && (DEFAULT_FLY_FILE.test(file) || OTHER_STAGE.test(file)));
    directories.add(directory);
    const listed = config.get('processes').entries;
    for (const [group, written] of listed.length > 0 ? listed : [['app', config.get('experimental', 'cmd')] as const]) {
      const at = listed.length > 0 ? written.at : config.get('app').at;
      const command = { words: commandWords(written), at };
      const { code, image } = sourceOfApp(repository, config, command);
      const workload = { ...workloadOf(config, group), at, development, image, launch: launchOf(undefined, written) };
      if (code) addProcess(repository, registry, code, workload, group);
      else if (image !== undefined) prebuilt.push({ workload, command });
      else repository.report('unmatched', at, 'The code that this Fly.io app runs was not found.', TOPICS);
    }
  }
  return prebuilt;
}

function sourceOfApp(repository: Repository, config: Tree, command: Command): { code?: Code | undefined; image?: string | undefined } {
  const directory = directoryOf(config.at.path);
  const settings = config.get('build');
  const image = imageName(settings.get('image').partialText);
  const name = settings.get('dockerfile').text ?? 'Dockerfile';
  const candidates = [join(directory, name), ...(name.includes('/') ? [join(name)] : [])];
  const path = candidates.find((candidate) => repository.host.isFile(candidate));
  const build = { dockerfile: path ?? '', context: directory, target: settings.get('build-target').text, args: settings.get('args') };
  const dockerfile = path === undefined ? undefined : readDockerfile(repository, build);
  const store = [image, dockerfile?.baseImage].find((one) => storeKind(one));
  if (store !== undefined) return { image: store };
  if (dockerfile) return { image, code: codeInImage(repository, build, dockerfile, command) };
  if (image !== undefined) return { image };
  const launch = resolveLaunch(repository, directory, command.words);
  if (launch) return { code: launchedCode(repository, launch, command.at) };
  const language = projectLanguage(repository, directory);
  return command.words.length > 0 && language === 'javascript'
    ? {}
    : { code: scriptCode(repository, directory, 'start') ?? (language && { directory, language }) };
}

function workloadOf(config: Tree, group: string): Omit<Workload, 'at' | 'development'> {
  const names = (section: Tree): boolean => section.get('processes').texts.includes(group);
  const applies = (section: Tree): boolean => section.get('processes').texts.length === 0 || names(section);
  const sections = (key: string): Tree[] => config.get(key).oneOrMany.filter(applies);
  const services = [...sections('http_service'), ...sections('services')];
  const machine = sections('vm').find(names) ?? sections('vm')[0];
  const app = config.get('app').text?.toLowerCase();
  const domains = services.length > 0 || isMainProcess(group) ? ['internal', 'flycast', 'fly.dev'] : [];
  const scaled = { unresolved: 'set with fly scale', at: config.at };
  // A minimum below two says nothing about how many machines there are.
  const minimum = services.map((service) => service.get('min_machines_running').fact(count)).find((fact) => (fact?.value ?? 0) > 1);
  return {
    name: isMainProcess(group) ? (app ?? group) : group,
    format: 'fly',
    kind: 'process',
    hosts: app === undefined ? [] : [`${group}.process.${app}.internal`, ...domains.map((domain) => `${app}.${domain}`)],
    replicas: minimum ?? scaled,
    limits: { memory: machine?.get('memory').or(machine.get('memory_mb')).or(machine.get('size')).fact(String) ?? scaled },
    // The checks of a service decide routing. Top-level checks only monitor.
    probes: [
      ...services.flatMap((service) => [
        ...service
          .get('checks')
          .or(service.get('http_checks'))
          .oneOrMany.map((check) => probeOf(check, 'readiness', 'http')),
        ...service.get('tcp_checks').oneOrMany.map((check) => probeOf(check, 'readiness', 'tcp')),
      ]),
      ...config
        .get('checks')
        .entries.filter(([, check]) => applies(check))
        .map(([, check]) => probeOf(check, 'healthcheck', check.get('type').text === 'http' ? 'http' : 'tcp')),
    ],
    stopSignal: config.get('kill_signal').factOr(String, 'SIGINT'),
    gracePeriodMs: config.get('kill_timeout').factOr(duration, 5000),
    environment: environmentOf(config.get('env').entries),
    // Secrets are set outside the file.
    unresolvedEnvironment: [config.at],
  };
}

function probeOf(check: Tree, kind: Probe['kind'], mechanism: Probe['mechanism']): Probe {
  const path = mechanism === 'http' ? check.get('path').factOr(requestPath, '/') : undefined;
  return { kind, mechanism, path, at: check.at };
}

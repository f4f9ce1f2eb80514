import { commandProbe, commandWords, imageName, launchOf, requestPath } from '../container.ts';
import type { Autoscaler, Location, Probe, Workload } from '../deployment.ts';
import { environmentOf, substitute } from '../environment.ts';
import type { DeclaredWorkload } from '../inventory.ts';
import { closest } from '../paths.ts';
import { Tree } from '../tree.ts';
import { count, duration } from '../units.ts';
import { isNamed, neighbours, podOf, referenced, selects } from './resource.ts';
import type { Resource } from './resource.ts';

const WITHOUT_REPLICAS = new Set(['DaemonSet', 'Job', 'CronJob']);
const SIDECAR =
  /proxy|envoy|nginx|sidecar|exporter|agent|collector|fluent|daprd|pgbouncer|pgpool|cloudflared|filebeat|promtail|reloader|git-sync/;

/** Describes a workload together with the objects that refer to it. */
export function readWorkload(resource: Resource, all: readonly Resource[]): DeclaredWorkload {
  const { tree, kind, format, namespace, overlay, variant } = resource;
  const pod = podOf(resource).get('spec');
  const container = mainContainer(podOf(resource), resource.name);
  const limits = container.get('resources', 'limits');
  const budget = attached(resource, all, 'PodDisruptionBudget').find((other) => selects(other.get('spec', 'selector'), resource));
  const workload: Workload = {
    name: resource.deployedName,
    format,
    kind,
    at: tree.at,
    namespace,
    overlay,
    variant,
    development: variant.role === 'development',
    image: imageName(container.get('image').partialText),
    hosts: hostsOf(resource, all),
    replicas: WITHOUT_REPLICAS.has(kind) ? undefined : tree.get('spec', 'replicas').factOr(count, 1),
    autoscaler: autoscalerOf(resource, all),
    disruptionBudget: budget?.presence,
    limits: { memory: limits.get('memory').fact(String) },
    probes: (['liveness', 'readiness', 'startup'] as const).flatMap((probe) => probeOf(probe, container) ?? []),
    stopSignal: container.get('lifecycle', 'stopSignal').fact(String),
    launch: launchOf(container.get('command'), container.get('args')),
    gracePeriodMs: pod.get('terminationGracePeriodSeconds').factOr(duration, 30_000),
    preStop: preStopOf(container.get('lifecycle', 'preStop')),
    ...readEnvironment(container, (name) => referenced(all, resource, 'ConfigMap', name)?.tree.get('data')),
  };
  const words = commandWords(container.get('command'), container.get('args'));
  return { workload, command: { words, at: container.get('args').or(container.get('command')).at } };
}

/** Each test narrows the containers down, unless none passes it. */
function mainContainer(pod: Tree, workloadName: string): Tree {
  const preferred = pod.get('metadata', 'annotations', 'kubectl.kubernetes.io/default-container').text;
  const tests: readonly ((name: string, image: string) => boolean)[] = [
    (name) => name === preferred,
    (name) => name === workloadName,
    (_, image) => image === workloadName,
    (name) => name !== '',
    (name) => !SIDECAR.test(name),
    (name, image) => [name, image].some((word) => `-${workloadName}-`.includes(`-${word}-`)) || image.endsWith(`-${workloadName}`),
    (_, image) => !SIDECAR.test(image),
    (name) => /^(?:app|application|main|server|api|web|worker|node)$/.test(name),
  ];
  const containers = pod.get('spec', 'containers');
  const [main] = tests.reduce((left, test) => {
    const passed = left.filter((one) =>
      test(one.content.fields ? one.get('name').partialText : '', imageName(one.get('image').partialText) ?? ''),
    );
    return passed.length > 0 ? passed : left;
  }, containers.items);
  return main ?? containers.get(0);
}

/** Neighbours of a kind, without those that lie nearer to the same workload of another environment. */
function attached(workload: Resource, all: readonly Resource[], kind: string): Tree[] {
  const copies = neighbours(all, workload, workload.kind).filter(({ name }) => name === workload.name);
  return neighbours(all, workload, kind)
    .map(({ tree }) => tree)
    .filter(({ at }) => closest(at.path, copies, (copy) => copy.tree.at.path).includes(workload));
}

/** The DNS names of the Services that select a workload. */
export function hostsOf(workload: Resource, all: readonly Resource[]): string[] {
  const hosts = neighbours(all, workload, 'Service').flatMap(({ tree, deployedName, namespace }) => {
    const selector = tree.get('spec', 'selector');
    if (selector.entries.length === 0 || !selects(selector, workload)) return [];
    const qualified = `${deployedName}.${namespace ?? workload.namespace ?? 'default'}`;
    return [deployedName, qualified, `${qualified}.svc`, `${qualified}.svc.cluster.local`];
  });
  return [...new Set(hosts.map((host) => host.toLowerCase()))];
}

function autoscalerOf(workload: Resource, all: readonly Resource[]): Autoscaler | undefined {
  const kinds = [
    ['HorizontalPodAutoscaler', 'minReplicas', 'maxReplicas', 1],
    ['ScaledObject', 'minReplicaCount', 'maxReplicaCount', 0],
  ] as const;
  for (const [kind, min, max, defaultMinimum] of kinds) {
    for (const scaler of attached(workload, all, kind)) {
      const spec = scaler.get('spec');
      const targetKind = spec.get('scaleTargetRef', 'kind').text ?? workload.kind;
      if (targetKind !== workload.kind || !isNamed(workload, spec.get('scaleTargetRef', 'name').partialText)) continue;
      return {
        at: scaler.at,
        minReplicas: spec.get(min).factOr(count, defaultMinimum),
        maxReplicas: spec.get(max).fact(count),
      };
    }
  }
  return undefined;
}

function probeOf(kind: Probe['kind'], container: Tree): Probe | undefined {
  const probe = container.get(`${kind}Probe`);
  if (probe.entries.length === 0 && !probe.isUnresolved) return undefined;
  return { kind, at: probe.at, ...mechanismOf(probe) };
}

function mechanismOf(probe: Tree): Pick<Probe, 'mechanism' | 'path' | 'port'> {
  const http = probe.get('httpGet');
  if (http.presence) return { mechanism: 'http', path: http.get('path').factOr(requestPath, '/'), port: http.get('port').fact(count) };
  if (probe.get('tcpSocket').presence) return { mechanism: 'tcp' };
  if (probe.get('grpc').presence) return { mechanism: 'grpc' };
  return probe.get('exec').presence ? commandProbe(probe.get('exec', 'command')) : { mechanism: 'unresolved' };
}

function preStopOf(hook: Tree): Workload['preStop'] {
  if (!hook.presence) return undefined;
  const slept = /\bsleep (\S+)/.exec(commandWords(hook.get('exec', 'command')).join(' '))?.[1];
  return { at: hook.at, sleepMs: duration(slept ?? hook.get('sleep', 'seconds').partialText) };
}

function readEnvironment(
  container: Tree,
  configMap: (name: Tree) => Tree | undefined,
): Pick<Workload, 'environment' | 'unresolvedEnvironment'> {
  const variables = new Map<string, Tree>();
  const unresolvedEnvironment: Location[] = [];
  for (const source of container.get('envFrom').oneOrMany) {
    const data = configMap(source.get('configMapRef', 'name'));
    if (data === undefined || data.isUnresolved) unresolvedEnvironment.push(source.at);
    for (const [name, value] of data?.entries ?? []) variables.set(source.get('prefix').partialText + name, value);
  }

  function valueOf(variable: Tree): Tree {
    const source = variable.get('valueFrom');
    if (source.get('secretKeyRef').exists) return Tree.unknown(variable.at, 'from a Secret');
    const key = source.get('configMapKeyRef');
    if (key.exists) {
      const value = configMap(key.get('name'))?.get(key.get('key').partialText);
      return value?.exists ? value : Tree.unknown(variable.at, 'from a ConfigMap entry that is not in the repository');
    }
    if (source.exists) return Tree.unknown(variable.at);
    const value = variable.get('value');
    if (value.isUnresolved) return value;
    const expanded = value.partialText.replace(/\$\((\w+)\)/g, (_, name: string) => substitute(name, variables.get(name)));
    return Tree.of(value.at, expanded);
  }

  for (const variable of container.get('env').oneOrMany) {
    const name = variable.get('name').text;
    if (name === undefined) unresolvedEnvironment.push(variable.at);
    else variables.set(name, valueOf(variable));
  }
  return { environment: environmentOf(variables), unresolvedEnvironment };
}

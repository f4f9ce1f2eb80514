import type { Location, MeshAuthentication, MeshDestination, MeshRoute } from '../deployment.ts';
import type { Inventory } from '../inventory.ts';
import { baseName } from '../paths.ts';
import type { Tree } from '../tree.ts';
import { count } from '../units.ts';
import { routeTimeout } from './gateways.ts';
import { WORKLOAD_KINDS, compatible, selects } from './resource.ts';
import type { Resource } from './resource.ts';
import { hostsOf } from './workloads.ts';

/** Adds the routes of a VirtualService: to the mesh, to its gateways, or to both. */
export function readVirtualService(resource: Resource, inventory: Inventory): void {
  const spec = resource.tree.get('spec');
  const gateways = spec.get('gateways').texts.map(baseName);
  const hosts = spec.get('hosts').texts;

  for (const rule of spec.get('http').items) {
    const backends = new Set(rule.get('route').items.flatMap((route) => route.get('destination', 'host').texts));
    for (const match of matchesOf(rule)) {
      const route = { at: rule.at, ...match, timeoutMs: routeTimeout(rule.get('timeout')) };
      if (gateways.some((gateway) => gateway !== 'mesh')) {
        const name = resource.deployedName;
        for (const backend of backends) inventory.routes.push({ ...route, kind: 'istio', name, host: hosts[0], backend });
      }
      if (gateways.length > 0 && !gateways.includes('mesh')) continue;
      inventory.meshRoutes.push(
        ...hosts.map((host) => ({
          ...route,
          host,
          retries: rule.get('retries', 'attempts').fact(count),
          perTryTimeoutMs: routeTimeout(rule.get('retries', 'perTryTimeout')),
          retryOn: rule.get('retries', 'retryOn').fact(String),
        })),
      );
    }
  }
}

/** The alternatives under which a route applies. */
function matchesOf(rule: Tree): Pick<MeshRoute, 'path' | 'match' | 'methods' | 'conditional'>[] {
  const written = rule.get('match');
  const matches = (written.items.length > 0 ? written.items : [written]).map((item) => {
    const match = (['exact', 'regex'] as const).find((kind) => item.get('uri', kind).presence) ?? ('prefix' as const);
    const uri = item.get('uri', match);
    const methods = methodsOf(item.get('method'));
    const understood = ['uri', 'name', ...(methods === undefined ? [] : ['method'])];
    return { path: uri.text, match, methods, conditional: uri.isUnresolved || item.entries.some(([key]) => !understood.includes(key)) };
  });
  return [...new Map(matches.map((match) => [JSON.stringify(match), match])).values()];
}

const METHODS = ['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS'];

/** `exact: GET`, `prefix: P`, `regex: ^(GET|HEAD)$`. A pattern is never run, so any other gives undefined. */
function methodsOf(match: Tree): readonly string[] | undefined {
  const [exact, prefix, regex] = ['exact', 'prefix', 'regex'].map((kind) => match.get(kind).text);
  if (exact !== undefined) return [exact];
  if (prefix !== undefined) return METHODS.filter((method) => method.startsWith(prefix));
  return /^\^?(?:\((?:\?:)?)?([A-Z|]+)\)?\$?$/.exec(regex ?? '')?.[1]?.split('|');
}

/** Zero turns a detector off. Only that of 5xx errors is on by default, and that of local failures once they are split off. */
function ejectsHosts(detection: Tree): boolean {
  const isOn = (key: string, byDefault: number): boolean => detection.get(key).factOr(count, byDefault).value !== 0;
  return (
    isOn('consecutive5xxErrors', 5) ||
    isOn('consecutiveGatewayErrors', 0) ||
    isOn('consecutiveErrors', 0) ||
    (detection.get('splitExternalLocalOriginErrors').text === 'true' && isOn('consecutiveLocalOriginFailures', 5))
  );
}

/** The policy that a DestinationRule sets for its whole host. */
export function meshDestination({ tree }: Resource): MeshDestination {
  const policy = tree.get('spec', 'trafficPolicy');
  return {
    at: tree.at,
    host: tree.get('spec', 'host').text ?? '?',
    outlierDetection: ejectsHosts(policy.get('outlierDetection')) ? policy.get('outlierDetection').presence : undefined,
    retryBudget: policy.get('retryBudget').or(policy.get('connectionPool', 'http', 'maxRetries')).presence,
    tlsMode: policy.get('tls', 'mode').fact(String),
  };
}

/** Policies for one port or subset, which override those that are read. */
export function unreadPolicies({ kind, tree }: Resource): { at: Location; what: string }[] {
  if (kind !== 'DestinationRule' && kind !== 'PeerAuthentication') return [];
  const spec = tree.get('spec');
  const ofPorts = [spec.get('trafficPolicy', 'portLevelSettings'), spec.get('portLevelMtls')];
  const ofSubsets = spec.get('subsets').items.map((subset) => subset.get('trafficPolicy'));
  return Object.entries({ 'port policies': ofPorts, 'subset policies': ofSubsets }).flatMap(([what, policies]) =>
    policies
      .filter(({ items, entries, isUnresolved }) => items.length + entries.length > 0 || isUnresolved)
      .map(({ at }) => ({ at, what })),
  );
}

/** Every PeerAuthentication, with the workloads that it decides for. */
export function meshAuthentication(all: readonly Resource[]): MeshAuthentication[] {
  const policies = all.filter(({ kind }) => kind === 'PeerAuthentication');
  const workloads = all.filter(({ kind }) => WORKLOAD_KINDS.includes(kind));
  const modeOf = ({ tree }: Resource): MeshAuthentication['mode'] => tree.get('spec', 'mtls', 'mode').factOr(String, 'UNSET');
  const byPrecedence = ['workload', 'namespace', 'mesh'].flatMap((scope) =>
    policies.filter((policy) => scopeOf(policy) === scope && modeOf(policy).value !== 'UNSET'),
  );
  return policies.map((policy) => ({
    mode: modeOf(policy),
    hosts: workloads
      .filter((workload) => byPrecedence.find((candidate) => applies(candidate, workload)) === policy)
      .flatMap((workload) => hostsOf(workload, all)),
  }));
}

function scopeOf({ tree, namespace }: Resource): 'mesh' | 'namespace' | 'workload' {
  if (tree.get('spec', 'selector').exists) return 'workload';
  return namespace === 'istio-system' ? 'mesh' : 'namespace';
}

function applies(policy: Resource, workload: Resource): boolean {
  const scope = scopeOf(policy);
  if (!compatible(policy.overlay, workload.overlay)) return false;
  if (scope === 'mesh') return true;
  return (
    compatible(policy.namespace, workload.namespace) && (scope === 'namespace' || selects(policy.tree.get('spec', 'selector'), workload))
  );
}

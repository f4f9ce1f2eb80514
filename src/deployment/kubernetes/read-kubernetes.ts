import { renderCharts } from '../helm/charts.ts';
import type { Inventory } from '../inventory.ts';
import type { Repository } from '../repository.ts';
import { Tree, UNRESOLVED } from '../tree.ts';
import { isNonProduction } from '../variants.ts';
import { httpRoutes, ingressRoutes } from './gateways.ts';
import { meshAuthentication, meshDestination, readVirtualService, unreadPolicies } from './istio.ts';
import { buildOverlays } from './kustomize.ts';
import { intendedKind, isKnownApi } from './misspelt-kinds.ts';
import { CLUSTER_TOPICS, KNOWN_KINDS, WORKLOAD_KINDS, podOf, resourcesOf, topicsIn, topicsOf } from './resource.ts';
import type { Resource } from './resource.ts';
import { readWorkload } from './workloads.ts';

/** Objects from which a controller creates workloads. */
const UNREAD_API = /^(?:helm\.toolkit\.fluxcd\.io|serving\.knative\.dev)\/|^argoproj\.io\/\w+ Application/;

/** Adds what plain manifests, Helm charts and kustomize overlays declare. */
export function readKubernetes(repository: Repository, inventory: Inventory, valuesFiles?: readonly string[]): void {
  const charts = renderCharts(repository, valuesFiles);
  const overlays = buildOverlays(repository);
  const plain = repository.files
    .filter((file) => mayBeManifest(file) && !charts.used.has(file) && !overlays.used.has(file))
    .flatMap((file) => readManifest(repository, file));
  addResources(repository, inventory, [...plain, ...charts.resources, ...overlays.resources]);
}

/** Adds the workloads of every variant, and the routes and policies of those that may be production. */
export function addResources(repository: Repository, inventory: Inventory, resources: readonly Resource[]): void {
  const all = resources.filter(({ tree }) => !/^test(?:-\w+)?$/.test(tree.get('metadata', 'annotations', 'helm.sh/hook').partialText));
  const superseded = supersededIn(all);
  const judged = all.filter((resource) => !superseded.has(resource));
  for (const resource of all) {
    const { kind, tree } = resource;
    if (superseded.has(resource) && !podOf(resource).get('spec', 'containers').exists) continue;
    if (UNREAD_API.test(`${tree.get('apiVersion').partialText} ${kind}`)) {
      repository.report('unsupported', tree.at, `What this ${kind} deploys is not read.`, CLUSTER_TOPICS);
    } else if (WORKLOAD_KINDS.includes(kind)) {
      if (podOf(resource).get('spec', 'containers').exists) inventory.workloads.push(readWorkload(resource, all));
      else repository.report('broken', tree.at, `The ${kind} ${resource.name} has no containers.`, ['workloads']);
    } else if (kind === 'Ingress') inventory.routes.push(...ingressRoutes(resource, all));
    else if (kind === 'HTTPRoute') inventory.routes.push(...httpRoutes(resource, all));
    else if (kind === 'VirtualService') readVirtualService(resource, inventory);
    else if (kind === 'DestinationRule') inventory.meshDestinations.push(meshDestination(resource));
    else reportMisspeltKind(repository, resource);

    for (const { at, what } of unreadPolicies(resource)) {
      repository.report('unsupported', at, `The ${what} of the ${kind} ${resource.name} are not read.`, ['mesh']);
    }
  }
  inventory.meshAuthentication.push(...meshAuthentication(judged));
}

/** Development and staging objects that also exist for production, or whose workloads all do. */
function supersededIn(all: readonly Resource[]): ReadonlySet<Resource> {
  const idOf = ({ kind, name }: Resource): string => `${kind}/${name}`;
  const inProduction = new Set(all.filter(({ variant }) => !isNonProduction(variant.role)).map(idOf));
  const workloads = all.filter(({ kind }) => WORKLOAD_KINDS.includes(kind));
  return new Set(
    all
      .filter(({ variant }) => isNonProduction(variant.role))
      .filter((resource) => {
        const beside = workloads.filter(({ variant }) => variant.name === resource.variant.name);
        return inProduction.has(idOf(resource)) || (beside.length > 0 && beside.every((workload) => inProduction.has(idOf(workload))));
      }),
  );
}

function reportMisspeltKind(repository: Repository, { kind, name, tree }: Resource): void {
  const intended = intendedKind(kind, KNOWN_KINDS);
  if (intended === undefined || intended === kind || !isKnownApi(tree.get('apiVersion').partialText)) return;
  const reason = `The kind ${kind} of ${name || 'an object'} is unknown; did you mean ${intended}?`;
  repository.report('broken', tree.get('kind').at, reason, topicsOf([intended]));
}

function mayBeManifest(file: string): boolean {
  return /\.ya?ml$/i.test(file) || (file.endsWith('.json') && /k8s|kube|deploy|manifests/i.test(file));
}

function readManifest(repository: Repository, file: string): Resource[] {
  const text = repository.text(file, CLUSTER_TOPICS);
  const topics = text.includes('apiVersion') ? topicsIn(text) : [];
  if (topics.length === 0) return [];
  // `${NAME}` is for envsubst and `{{ name }}` for a template engine; both are filled in at deployment.
  const documents = repository
    .documents(file, topics)
    .map((document) =>
      document.transform((tree) =>
        tree.text?.includes('{') ? Tree.of(tree.at, tree.text.replace(/\$\{[^{}]*\}|\{\{[^{}]*\}\}/g, UNRESOLVED)) : tree,
      ),
    );
  // Helm values can have a `kind` too.
  return resourcesOf(
    documents.filter((tree) => ['apiVersion', 'metadata'].some((key) => tree.get(key).exists)),
    'kubernetes',
  );
}

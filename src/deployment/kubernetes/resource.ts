import type { Format, Topic, Variant } from '../deployment.ts';
import { closest } from '../paths.ts';
import { UNRESOLVED } from '../tree.ts';
import type { Tree } from '../tree.ts';
import { isNonProduction, variantOfManifest } from '../variants.ts';
import { intendedKind } from './misspelt-kinds.ts';

export const CLUSTER_TOPICS: readonly Topic[] = ['workloads', 'environment', 'stores', 'routes', 'mesh'];
export const WORKLOAD_KINDS = [
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'ReplicaSet',
  'ReplicationController',
  'DeploymentConfig',
  'Rollout',
  'Job',
  'CronJob',
  'Pod',
];

const TOPICS_BY_KIND: readonly (readonly [readonly string[], readonly Topic[]])[] = [
  [WORKLOAD_KINDS, ['workloads', 'environment', 'stores']],
  [['HorizontalPodAutoscaler', 'ScaledObject', 'PodDisruptionBudget'], ['workloads']],
  [['ConfigMap', 'Service'], ['environment']],
  [['Ingress', 'HTTPRoute', 'Gateway', 'VirtualService'], ['routes']],
  [['VirtualService', 'DestinationRule', 'PeerAuthentication'], ['mesh']],
  [['HelmRelease', 'Application', 'ApplicationSet'], CLUSTER_TOPICS],
];

/** The kinds that can affect a review. */
export const KNOWN_KINDS = TOPICS_BY_KIND.flatMap(([kinds]) => kinds);

/** A Kubernetes object. */
export interface Resource {
  readonly tree: Tree;
  readonly kind: string;
  /** As written, which is how other objects refer to it. */
  readonly name: string;
  /** With the prefixes and suffixes of kustomize. */
  readonly deployedName: string;
  readonly namespace: string | undefined;
  readonly format: Format;
  readonly variant: Variant;
  readonly overlay?: string;
}

/** The objects in YAML documents, with lists flattened. */
export function resourcesOf(documents: readonly Tree[], format: Format): Resource[] {
  return documents.flatMap((tree) => {
    const kind = tree.get('kind').partialText;
    if (kind === 'List') return resourcesOf(tree.get('items').items, format);
    const written = tree.get('metadata', 'name').partialText || tree.get('metadata', 'generateName').partialText.replace(/-$/, '');
    const name = written.replaceAll(UNRESOLVED, '?');
    const namespace = tree.get('metadata', 'namespace').text;
    return [{ tree, kind, name, deployedName: name, namespace, format, variant: variantOfManifest(tree.at.path) }];
  });
}

/** What a manifest could say, judged by the kinds in its text, which need not parse. */
export function topicsIn(text: string): Topic[] {
  const kinds = [...text.matchAll(/\bkind["']? ?:\s+["']?(\w+)|"kind":"(\w+)/g)].map((match) => match[1] ?? match[2]);
  return topicsOf([...new Set(kinds)].flatMap((kind = '') => intendedKind(kind, KNOWN_KINDS) ?? []));
}

/** What objects of these kinds can say. */
export function topicsOf(kinds: readonly string[]): Topic[] {
  const rows = TOPICS_BY_KIND.filter(([names]) => names.some((name) => kinds.includes(name)));
  return [...new Set(rows.flatMap(([, topics]) => topics))];
}

/** Whether two namespaces or overlays can be the same; an unspecified one can be any. */
export function compatible(a: string | undefined, b: string | undefined): boolean {
  return a === undefined || b === undefined || a === b;
}

/** The objects of a kind that are deployed beside `owner`. */
export function neighbours(all: readonly Resource[], owner: Resource, kind: string): Resource[] {
  return all.filter(
    (other) =>
      other.kind === kind &&
      compatible(other.overlay, owner.overlay) &&
      compatible(other.namespace, owner.namespace) &&
      !(owner.variant.role === 'production' && isNonProduction(other.variant.role)),
  );
}

/** The object that `owner` refers to. Of several environments, the one nearest in the directory tree. */
export function referenced(all: readonly Resource[], owner: Resource, kind: string, name: Tree): Resource | undefined {
  const named = neighbours(all, owner, kind).filter((other) => isNamed(other, name.text));
  return closest(owner.tree.at.path, named, (other) => other.tree.at.path)[0];
}

/** Whether an object has a name, before or after kustomize renames it. */
export function isNamed(resource: Resource, name: string | undefined): boolean {
  return resource.name === name || resource.deployedName === name;
}

/** The pod template of a workload. */
export function podOf({ kind, tree }: Resource): Tree {
  if (kind === 'Pod') return tree;
  return (kind === 'CronJob' ? tree.get('spec', 'jobTemplate') : tree).get('spec', 'template');
}

/** Whether a label selector, or a plain map of labels, selects the pods of a workload. */
export function selects(selector: Tree, workload: Resource): boolean {
  const labels = podOf(workload).get('metadata', 'labels');
  const required = [...selector.entries, ...selector.get('matchLabels').entries].filter(
    ([key]) => key !== 'matchLabels' && key !== 'matchExpressions',
  );
  if (!selector.exists || (selector.isUnresolved && required.length === 0)) return false;
  return (
    required.every(([key, value]) => labels.get(key).partialText === value.partialText) &&
    selector.get('matchExpressions').items.every((expression) => {
      const label = labels.get(expression.get('key').partialText);
      const operator = expression.get('operator').partialText;
      const matches = operator.endsWith('In') ? expression.get('values').texts.includes(label.partialText) : label.exists;
      return matches !== operator.includes('Not');
    })
  );
}

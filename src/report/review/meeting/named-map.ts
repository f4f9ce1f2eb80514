import type { Review } from '../../../../checklist/index.ts';
import { oneLine } from '../phrases.ts';
import type { MapNode, ServiceMap } from '../service-map.ts';

const PLAIN_ARROW = { direction: 'out', async: false, unbounded: false, inferred: false, dependencies: [] } as const;

/** The map by the team's names. A dependency that also uses others is one node. */
export function namedMap({ namedDependencies = [], repository, service = repository.name }: Review): ServiceMap {
  const nodes = new Map<string, MapNode>();
  function nodeOf(name: string, kind: MapNode['kind']): MapNode {
    const label = oneLine(name).replace(/`([^`]+)`/g, '$1');
    const node = nodes.get(label.toLowerCase()) ?? { id: `n${nodes.size}`, label, kind, names: [label], isGroup: false };
    nodes.set(label.toLowerCase(), node);
    return node;
  }
  const edges = namedDependencies
    .flatMap(({ name, usedBy = [] }) =>
      [...new Set(usedBy.length > 0 ? usedBy : [service])].map((user) => ({ name, user: nodeOf(user, 'service') })),
    )
    .map(({ name, user }) => ({ ...PLAIN_ARROW, service: user, peer: nodeOf(name, 'external') }));
  return { nodes: [...nodes.values()], edges: edges.filter((edge) => edge.service !== edge.peer), listed: [] };
}

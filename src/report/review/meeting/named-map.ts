import type { Review } from '../../../../checklist/index.ts';
import { oneLine } from '../phrases.ts';
import type { MapNode, ServiceMap } from '../service-map.ts';

/** A longer role stands only in the table. */
const LONGEST_LABEL = 40;
const PLAIN_ARROW = { direction: 'out', async: false, unbounded: false, inferred: false, dependencies: [] } as const;

/** The map by the team's names. A dependency that also uses others is one node. */
export function namedMap({ namedDependencies = [], repository, service = repository.name }: Review): ServiceMap {
  const nodes = new Map<string, MapNode>();
  function nodeOf(name: string, kind: MapNode['kind']): MapNode {
    const label = plainLabel(name);
    const node = nodes.get(label.toLowerCase()) ?? { id: `n${nodes.size}`, label, kind, names: [label], isGroup: false };
    nodes.set(label.toLowerCase(), node);
    return node;
  }
  const edges = namedDependencies
    .flatMap(({ name, role = '', usedBy = [] }) =>
      [...new Set(usedBy.length > 0 ? usedBy : [service])].map((user) => ({ name, role, user: nodeOf(user, 'service') })),
    )
    .map(({ name, role, user }) => ({
      ...PLAIN_ARROW,
      label: role.length > LONGEST_LABEL ? '' : plainLabel(role),
      service: user,
      peer: nodeOf(name, 'external'),
    }));
  return { nodes: [...nodes.values()], edges: edges.filter((edge) => edge.service !== edge.peer), listed: [] };
}

function plainLabel(text: string): string {
  return oneLine(text).replace(/`([^`]+)`/g, '$1');
}

/** Which service uses which peer, as a table below a crowded service map. */
import { groupBy } from '../../../base/group-by.ts';
import type { MapEdge, MapNode, ServiceMap } from '../service-map.ts';
import { element, escapeHtml, type Attributes } from './element.ts';

/** `selectable` gives the attributes that let a reader select a peer. Empty if every edge is drawn. */
export function mapMatrix({ nodes, listed }: ServiceMap, selectable: (peer: MapNode) => Attributes): string {
  if (listed.length === 0) return '';
  const columns = [...groupBy(listed, ({ peer }) => peer.id).values()];
  const head = columns.map(([{ peer }]) =>
    element('th', { scope: 'col' }, element('span', { title: peer.names.join(', '), ...selectable(peer) }, escapeHtml(peer.label))),
  );
  const rows = nodes.map((node) =>
    element(
      'tr',
      {},
      element('th', { scope: 'row' }, escapeHtml(node.label)),
      ...columns.map((edges) => element('td', {}, ...edges.filter(({ service }) => service === node).map(mark))),
    ),
  );
  return element(
    'table',
    { class: 'matrix' },
    element('thead', {}, element('tr', {}, element('th', { scope: 'col' }, 'Service'), ...head)),
    element('tbody', {}, ...rows),
  );
}

function mark({ unbounded }: MapEdge): string {
  const title = unbounded ? 'uses it; missing timeout' : 'uses it';
  return element('span', { role: 'img', title, class: unbounded ? 'unbounded' : undefined }, unbounded ? '▲' : '●');
}

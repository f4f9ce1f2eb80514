/** Names the system at the other end of a call. */
import type { Store } from '../deployment/index.ts';
import type { Product } from '../link/index.ts';
import { productAtHost, productNamed } from '../models/index.ts';
import type { PeerCall, Topology } from '../recognisers/index.ts';
import { isLoopback, type Endpoint } from './endpoints.ts';
import type { Peer, ServiceModel } from './model.ts';

const KINDS: Readonly<Partial<Record<PeerCall['category'], Product['kind']>>> = {
  database: 'database',
  coordination: 'database',
  cache: 'cache',
  lock: 'cache',
  broker: 'broker',
  queue: 'broker',
};

/** Protocols whose peer only the address tells. */
const PROTOCOLS: Readonly<Partial<Record<PeerCall['category'], string>>> = {
  http: 'HTTP',
  rpc: 'RPC',
  graphql: 'GraphQL',
  realtime: 'WebSocket',
  framework: 'RPC',
};

/** Hosts that stand in for a real one in sample configuration. */
const PLACEHOLDER = /^(www\.)?example\.(com|org|net)$|^(placeholder|dummy|change-?me|todo|undefined|null|none)$|(^|\.)your[-_]|\.invalid$/;

/** What a host name can lead to. */
export interface Known {
  readonly services: readonly ServiceModel[];
  readonly stores: readonly Store[];
  readonly topology: Topology;
}

/** Stands for the callers of a service that receives messages without a broker. It is no dependency of that service. */
export const DIRECT_CALLERS: Peer = { name: 'TCP', kind: 'unknown' };

/** The peer of one call. */
export function peerOf(call: PeerCall, written: Endpoint, known: Known): Peer {
  const endpoint = namesPeer(written, known) ? written : { ...written, host: undefined };
  const { product, category, library } = call;
  const protocol = PROTOCOLS[category];
  const host = endpoint.host !== undefined && !isLoopback(endpoint.host) ? endpoint.host : undefined;
  // The first argument of a blockchain client can be a contract or a key, so only a URL names its host.
  const hasUrl = host !== undefined && endpoint.scheme !== undefined;
  if (protocol !== undefined && (product === undefined || (product.kind === 'external' && hasUrl))) {
    return addressedPeer(protocol === 'HTTP' ? protocol : library.title, endpoint, known);
  }
  const store = known.stores.find(({ workload }) => workload.hosts.includes(host ?? ''));
  if (product === undefined) {
    return productPeer({ name: library.title, kind: KINDS[category] ?? 'external', packages: [] }, { host, store });
  }
  // One vendor's SDK can be pointed at the compatible API of another.
  if (product.kind === 'external') return productPeer(productAtHost(host ?? '') ?? product);
  const byAddress = product.oneOf && productNamed(store?.product ?? endpoint.scheme ?? '');
  return productPeer(byAddress ?? product, { host, store });
}

/** A stand-in names the peer only if the deployment has that host. */
function namesPeer({ host = '', isStandIn }: Endpoint, { services, stores }: Known): boolean {
  if (isStandIn !== true) return !PLACEHOLDER.test(host);
  return (
    services.some(({ name, plainName, hosts }) => name === host || plainName === host || hosts.includes(host)) ||
    stores.some(({ workload }) => workload.hosts.includes(host))
  );
}

/** `Stripe`, `MongoDB (orders-db)` or `BullMQ on Redis`. */
export function productPeer({ name, kind, type, runsOn, controlPlane }: Product, { host, store }: Pick<Peer, 'host' | 'store'> = {}): Peer {
  const peer = { name: runsOn === undefined ? name : `${name} on ${runsOn}`, product: name, kind, type, runsOn, role: controlPlane };
  if (host === undefined || kind === 'external') return peer;
  const label = store?.name ?? host;
  return { ...peer, host, store, name: label === (runsOn ?? name).toLowerCase() ? peer.name : `${peer.name} (${label})` };
}

/** The peer of a consumer or publisher whose client was not found. */
export function brokerPeer(broker: string): Peer {
  return productPeer(productNamed(broker) ?? { name: broker, kind: 'broker', packages: [] });
}

/** For a peer whose host is unknown, such as that of a call on a model: the service's only server of that product. */
export function withOnlyHost(peer: Peer, located: readonly Peer[]): Peer {
  if (peer.host !== undefined || peer.product === undefined || peer.kind === 'external') return peer;
  const same = located.filter(({ product }) => product === peer.product);
  const [only, ...others] = same.length > 0 ? same : located.filter((other) => serverOf(other) === serverOf(peer));
  if (only === undefined || others.length > 0) return peer;
  const product = productNamed(peer.product);
  return product === undefined ? only : productPeer(product, only);
}

/** A coordination service is a registry to a service that only calls its discovery API, as in `consul.agent.service.register`. */
export function withRoleByUse(peer: Peer, calls: readonly PeerCall[]): Peer {
  if (peer.role !== 'coordination') return peer;
  const members = productNamed(peer.product ?? '')?.registryMembers ?? [];
  const used = calls.filter(({ role }) => role === 'call');
  const isRegistry = used.length > 0 && used.every(({ callee }) => callee.split('.').some((name) => members.includes(name)));
  return isRegistry ? { ...peer, role: 'registry' } : peer;
}

function serverOf({ runsOn, product }: Peer): string | undefined {
  return runsOn ?? product;
}

/** A cloud or vendor API that is served over HTTPS only. */
export function isHosted({ product = '' }: Peer): boolean {
  return product.startsWith('AWS') || productNamed(product)?.httpsOnly === true;
}

/** `eu.pay.io or us.pay.io`, for an address that the code chooses. */
function alternativePeer(protocol: string, targets: readonly string[], known: Known): Peer | undefined {
  const peers = targets
    .filter((target) => !PLACEHOLDER.test(target))
    .map((target) => (target.startsWith('$') ? { variable: target.slice(1) } : { host: target }))
    .map((target) => addressedPeer(protocol, { ...target, path: '', tls: 'unknown', assumed: true }, known));
  if (peers.length < 2) return peers[0];
  const names = peers.map(({ name }) => name).sort();
  return { name: names.join(' or '), kind: peers.every(({ kind }) => kind === 'external') ? 'external' : 'unknown' };
}

function addressedPeer(protocol: string, { host, port, variable, setting, alternatives = [] }: Endpoint, known: Known): Peer {
  const { services } = known;
  const chosen = host === undefined ? alternativePeer(protocol, alternatives, known) : undefined;
  if (chosen !== undefined) return chosen;
  if (host === undefined) {
    const configured = setting === undefined ? variable && `$${variable}` : `${setting} (setting)`;
    return { name: configured ?? `${protocol} (unresolved)`, kind: 'unknown', ...(configured === undefined && { isUnresolved: true }) };
  }
  const service =
    services.find(({ hosts }) => hosts.includes(host)) ??
    services.find(({ name }) => name.toLowerCase() === host) ??
    services.find(({ plainName }) => plainName?.toLowerCase() === host);
  if (service !== undefined) return { name: service.name, kind: 'service', host };
  if (isLoopback(host) && port !== undefined) return { name: `${host}:${port}`, kind: 'unknown', host };
  const inCluster = /^([^.]+)(\.[^.]+\.svc(\.cluster\.local)?)?$/.exec(host)?.[1];
  const inNamespace = services.find(
    ({ hosts, workloads }) => hosts.includes(inCluster ?? '') && workloads.every((one) => one.namespace === undefined),
  );
  if (inNamespace !== undefined) return { name: inNamespace.name, kind: 'service', host: inCluster };
  if (inCluster !== undefined) return { name: inCluster, kind: 'unknown', host };
  return { name: host, kind: 'external', host, product: productAtHost(host)?.name };
}

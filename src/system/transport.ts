/** Whether a connection is encrypted. */
import type { Mesh, MeshDestination } from '../deployment/index.ts';
import { isOnMachine, type PeerCall } from '../recognisers/index.ts';
import type { Endpoint } from './endpoints.ts';
import type { Connection, Peer } from './model.ts';
import { isHosted } from './peers.ts';

type State = Connection['transport']['state'];

const ENCRYPTED = /^(https|wss|rediss|amqps|mqtts|ldaps|smtps|tls|mongodb\+srv)$/;
/** PostgreSQL, MySQL and NATS are missing: they can negotiate TLS under their usual scheme. */
const PLAIN_BY_DEFAULT = /^(redis|amqp|mqtt|mongodb)$/;

/** What the address and the client's options say. */
export function transportOfCall(call: PeerCall, { scheme = '', host, tls, assumed, variable }: Endpoint, peer: Peer): State {
  if (call.untraced === true) return 'unknown';
  if (call.tlsOption === 'on') return 'encrypted';
  if (assumed || (host !== undefined && isOnMachine(host))) return 'unknown';
  if (tls === 'off') return 'plaintext';
  if (tls === 'on' || ENCRYPTED.test(scheme)) return 'encrypted';
  if (host === undefined) return isHosted(peer) && variable === undefined && scheme === '' ? 'encrypted' : 'unknown';
  // Fly.io's private network has its own encryption.
  if (host.endsWith('.flycast') || (host.endsWith('.internal') && (peer.kind === 'service' || peer.store !== undefined))) return 'unknown';
  if (scheme === 'http' || scheme === 'ws') return 'plaintext';
  const isPlain = PLAIN_BY_DEFAULT.test(scheme) || (scheme === '' && (peer.runsOn ?? peer.product) === 'Redis');
  return isPlain && tls === 'absent' && call.tlsOption === 'absent' ? 'plaintext' : 'unknown';
}

/** What the mesh says about connections to a peer. Permissive mTLS also accepts plaintext, so it proves nothing. */
export function transportOfMesh(
  { host = '' }: Peer,
  destination: MeshDestination | undefined,
  mesh: Mesh,
): Connection['transport'] | undefined {
  const mode = destination?.tlsMode ?? mesh.authentication.find(({ hosts }) => hosts.includes(host))?.mode;
  if (mode === undefined || mode.value === 'DISABLE') return undefined;
  return { state: ['STRICT', 'ISTIO_MUTUAL', 'MUTUAL', 'SIMPLE'].includes(mode.value ?? '') ? 'encrypted' : 'unknown', at: mode.at };
}

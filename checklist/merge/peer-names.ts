/** Gives a peer one name across reports. */
import type { ServiceDependency } from '../model/review.ts';

/** `slack.com` becomes `Slack` if another row has that name. An older report's `nodemailer` takes the name that lists it as an alias. */
export function commonPeerName(row: ServiceDependency, all: readonly ServiceDependency[]): string {
  const { peer, peerKind, peerProduct, peerAliases } = row;
  if (peerKind === 'service') return peer;
  if (peerAliases !== undefined) {
    return peerKind === 'external' && peerProduct !== undefined && all.some((other) => other.peer === peerProduct) ? peerProduct : peer;
  }
  const same = all.filter(
    (other) =>
      other.peerAliases !== undefined &&
      other.peerKind !== 'service' &&
      [other.peer, ...other.peerAliases].some((name) => name.toLowerCase() === peer.toLowerCase()),
  );
  const [only = peer, ...others] = new Set(same.map((other) => commonPeerName(other, all)));
  return others.length === 0 ? only : peer;
}

import type { LockFacts } from './schema.ts';
import { source } from './shared/api.ts';

/** An ephemeral ZooKeeper node that serves as a lock. Its lease is the session, which the client renews. */
export const ephemeralNodeLock: LockFacts = {
  scope: 'lease',
  extends: true,
  ownerChecked: true,
  fencingToken: false,
  releasedBy: ['remove'],
  evidence: source('1.1.3', 'lib/ConnectionManager.js', 'the client pings the server, and sends no request once its session has expired'),
};

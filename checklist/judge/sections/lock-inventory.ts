import { duration } from '../../../rules/shared/core/define-rule.ts';
import type { FileSites, LeaderLease, LockAcquisition } from '../../../src/link/program-facts.ts';
import { siteKey } from '../../model/place.ts';

/** Those that are not also listed as a lock. */
export function electionsOf({ locks, leaderLeases }: FileSites): readonly LeaderLease[] {
  return leaderLeases.filter((lease) => !locks.some(({ location }) => siteKey(location) === siteKey(lease.location)));
}

/** The sources rarely show a pooler, so every session lock in a database has the caution. lab/pgbouncer runs it. */
const DATABASE_SESSION = 'ends with its session; unsafe behind a pooler in transaction mode';

export function expiryText({ ttl, scope, outsideTransaction, sessionExpires }: LockAcquisition): string {
  switch (ttl.kind) {
    case 'finite':
      return ttl.ms === undefined ? 'expires after an unknown time' : duration(ttl.ms);
    case 'none':
      return ttl.why === undefined ? 'none' : `none: ${ttl.why}`;
    case 'bound':
      if (scope === 'session' && !sessionExpires) return DATABASE_SESSION;
      return outsideTransaction ? 'ends with its statement: no transaction seen' : `ends with its ${scope}`;
    case 'unknown':
      return `unknown: ${ttl.reason}`;
  }
}

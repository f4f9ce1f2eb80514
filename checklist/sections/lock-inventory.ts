import { duration } from '../../rules/shared/core/define-rule.ts';
import type { FileSites, LeaderLease, LockAcquisition } from '../../src/link/program-facts.ts';
import { placeOf, siteKey } from '../model/place.ts';
import type { Lock } from '../model/review.ts';
import type { Reviewed } from '../scope/reviewed.ts';

/** Every acquisition and election that was seen, by file. */
export function lockInventory({ sites }: Reviewed): readonly Lock[] {
  return sites.flatMap((file) => [...file.locks.map(lockRow), ...electionsOf(file).map(electionRow)]);
}

/** Those that are not also listed as a lock. */
export function electionsOf({ locks, leaderLeases }: FileSites): readonly LeaderLease[] {
  return leaderLeases.filter((lease) => !locks.some(({ location }) => siteKey(location) === siteKey(lease.location)));
}

function electionRow({ what, noun, location, renewal }: LeaderLease): Lock {
  return {
    what,
    library: noun.replace(/^an? /, ''),
    at: placeOf(location),
    scope: 'lease',
    purpose: 'leadership',
    ttl: { state: 'unknown', text: 'not known' },
    release: 'unknown',
    extends: renewal.kind === 'kept',
    section: { seen: 'here', complete: false, effects: [] },
  };
}

function lockRow(lock: LockAcquisition): Lock {
  return {
    what: lock.what,
    library: lock.library.title,
    at: placeOf(lock.location),
    scope: lock.scope,
    purpose: lock.purpose,
    ttl: ttlOf(lock),
    // Given back on another connection is not given back on this one.
    release: lock.release.kind === 'other-connection' ? 'some-paths' : lock.release.kind,
    extends: lock.extends,
    section: {
      seen: lock.section.seen,
      complete: lock.section.complete,
      effects: lock.section.effects.map(({ callee, location, fence }) => ({ callee, at: placeOf(location), fence })),
      ...waitsOf(lock),
    },
  };
}

/** Nobody waits for a key that is left to expire. */
function waitsOf({ purpose, section }: LockAcquisition): Pick<Lock['section'], 'waits'> {
  const waits = purpose === 'mutual-exclusion' ? (section.lasts?.waits ?? []) : [];
  return waits.length === 0 ? {} : { waits: waits.map(({ reaches, location }) => ({ callee: reaches.callee, at: placeOf(location) })) };
}

/** The sources rarely show a pooler, so every session lock in a database has the caution. lab/pgbouncer runs it. */
const DATABASE_SESSION = 'ends with its session; unsafe behind a pooler in transaction mode';

export function ttlOf({ ttl, scope, outsideTransaction, sessionExpires }: LockAcquisition): Lock['ttl'] {
  switch (ttl.kind) {
    case 'finite':
      return {
        state: 'finite',
        ...(ttl.ms !== undefined && { ms: ttl.ms }),
        text: ttl.ms === undefined ? 'set, time not known' : duration(ttl.ms),
      };
    case 'none':
      return { state: 'none', text: ttl.why === undefined ? 'none' : `none: ${ttl.why}` };
    case 'bound':
      if (scope === 'session' && !sessionExpires) return { state: 'bound', text: DATABASE_SESSION };
      return { state: 'bound', text: outsideTransaction ? 'ends with its statement: no transaction seen' : `ends with its ${scope}` };
    case 'unknown':
      return { state: 'unknown', text: `unknown: ${ttl.reason}` };
  }
}

/** Locks, quorums, and updates that need one of them or a version. */
import type { LockAcquisition } from '../../../src/link/program-facts.ts';
import { placeOf } from '../../model/place.ts';
import type { Evidence } from '../../model/review.ts';
import type { Reviewed } from '../scope/reviewed.ts';
import { breaks, count, holds, unknown, type CheckEvidence } from './evidence.ts';

/** General-purpose stores. A lease on one of them is the project's own, unlike a database's built-in locks. */
const GENERAL_STORE =
  /^(ioredis|iovalkey|redis(-\d+)?$|upstash-redis|mongodb(-\d+)?$|mongoose|pg|mysql|prisma|typeorm|knex|sequelize|aws-sdk)|nestjs.*redis/;
const REDIS = /redis|redlock|valkey|ioredfour|murlock/;

function locksOf({ sites }: Reviewed): readonly LockAcquisition[] {
  return sites.flatMap(({ locks }) => locks);
}

/** The locks, except those used as a throttle or a claim, which do not count as coordination. Nobody waits for a leased job row. */
function coordinating(reviewed: Reviewed): readonly LockAcquisition[] {
  return locksOf(reviewed).filter(({ purpose, workRow }) => purpose !== 'cooldown' && purpose !== 'claim' && workRow === undefined);
}

/** Gives an unknown for each lock without an expiry, even one that the rule exempts, so that the item agrees with the lock inventory. */
export function lockExpiry(reviewed: Reviewed): readonly Evidence[] {
  return locksOf(reviewed)
    .filter(({ ttl, purpose }) => ttl.kind === 'none' || (ttl.kind === 'unknown' && purpose === 'claim'))
    .map(({ location, what }) => unknown(location, `${what} sets no known expiry; it may be meant to stay, or get one from its callers.`));
}

/** No other service is awaited under a lock. */
export function callsUnderLocks(reviewed: Reviewed): readonly CheckEvidence[] {
  return coordinating(reviewed)
    .filter(({ purpose }) => purpose !== 'leadership')
    .map(({ location, what, section }) => {
      const [wait] = section.lasts?.waits ?? [];
      if (wait !== undefined) {
        const note = `${wait.callee} waits for another service while ${what} holds a lock.`;
        return { ...breaks('call-under-lock', wait.location, note), concerns: [placeOf(location)] };
      }
      return section.complete && section.lasts && !section.lasts.truncated
        ? holds(location, 'No call to another service was seen under this lock.')
        : unknown(location, 'The code under this lock could not be followed.');
    });
}

/** Locks and elections come from a library, a database or a coordination service. */
export function provenCoordination(reviewed: Reviewed): readonly Evidence[] {
  const handMade = ({ location, what, library }: Pick<LockAcquisition, 'location' | 'what' | 'library'>): Evidence =>
    breaks('hand-made-lock', location, `${what} is a hand-made lock on ${library.title}.`);
  return [
    ...reviewed.sites.flatMap(({ twoStepLocks }) => twoStepLocks).map(handMade),
    ...reviewed.sites
      .flatMap(({ leaderLeases }) => leaderLeases)
      .map(({ location, noun }) => holds(location, `The leader is elected through ${noun}.`)),
    ...coordinating(reviewed).map((lock) => {
      if (lock.unseen) return unknown(lock.location, `The code behind ${lock.what} was not found.`);
      const isOwn = lock.scope === 'row' || (lock.scope === 'lease' && GENERAL_STORE.test(lock.library.id));
      return isOwn ? handMade(lock) : holds(lock.location, `${lock.library.title} provides this lock.`);
    }),
  ];
}

/** Quorums are odd and at least three, and no single Redis guards a write. */
export function quorums(reviewed: Reviewed): readonly Evidence[] {
  const { stores, dependencies } = reviewed.system;
  const clusters = stores.flatMap(({ name, quorum, workload }) => {
    if (quorum === undefined) return [];
    if (quorum.value === undefined) return [unknown(quorum.at, `The size of ${name} could not be resolved.`)];
    const note = `${name} has ${count(quorum.value, 'voting member')}.`;
    if (workload.format === 'compose') return [unknown(quorum.at, `${note} A compose file runs them on one machine.`)];
    return [quorum.value >= 3 && quorum.value % 2 === 1 ? holds(quorum.at, note) : breaks('weak-quorum', quorum.at, note)];
  });
  const elsewhere = dependencies
    .filter(
      ({ peer, calls }) => clusters.length === 0 && (peer.product === 'Kafka' || calls.some(({ category }) => category === 'coordination')),
    )
    .map(({ service, peer, at }) => unknown(at, `No manifest gives the size of ${peer.name}.`, service));
  const redis = stores.filter(({ product }) => REDIS.test(product));
  const isOneNode = redis.length === 1 && redis[0]?.workload.replicas?.value === 1;
  const locks = coordinating(reviewed)
    .filter(({ library, unseen }) => unseen === true || REDIS.test(library.id))
    .map(({ location, what, library, section, unseen }) => {
      const isSingle = unseen !== true && (isOneNode || GENERAL_STORE.test(library.id));
      const write = section.effects.find(({ fence }) => fence === 'none');
      if (isSingle && write !== undefined)
        return breaks('single-redis-lock', location, `A lock on a single Redis is the only guard seen for ${write.callee}.`);
      return unknown(
        location,
        isSingle ? `Whether correctness depends on ${what} is not known.` : `The number of nodes behind ${what} is not known.`,
      );
    });
  return [...clusters, ...elsewhere, ...locks];
}

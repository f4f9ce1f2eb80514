/** Decides whether a lock, transaction or `WATCH` excludes a second writer between a read and a write. */
import { sourcesOf } from '../../../link/dataflow/index.ts';
import { CONNECTION_FACTORY } from '../../../link/heuristics/index.ts';
import type { UpdateProtection } from '../../../link/program-facts.ts';
import { fieldIn, type Program, type Ref } from '../../../link/values/index.ts';
import { optionsOf } from '../statements/arguments.ts';
import { assignmentsOf } from '../statements/assignments.ts';
import { argumentsAt } from '../statements/callback-uses.ts';
import { earlierReadOf, readBehind } from '../statements/earlier-read.ts';
import { areDisjointKeys, keyText } from '../statements/key-text.ts';
import type { Access } from '../statements/operation.ts';
import { namesTableOf, recordKeysOf, tableNameOf } from '../statements/selectors.ts';
import { connectionOf, runsOn, type Certainty } from './connections.ts';
import type { HeldQuery } from './held.ts';
import { knownCallPath, type Hold } from './hold-order.ts';
import { keyCovers } from './lock-keys.ts';
import { isInMulti } from './session-commands.ts';
import { sessionHeldAt, sessionHoldsAt, type SessionHold } from './session-holds.ts';
import { allOf, heldThroughout, provedIf, transactionProtects, type Update } from './transaction-protection.ts';

export interface HeldLock extends Hold {
  /** The values that its key is built from. Undefined if they are unresolved. */
  readonly key: readonly Ref[] | undefined;
}

/** Distributed locks are recognised in a later layer, so the caller passes `lockedAt` of `recognisers/locks`. */
export function heldProtectionOf(program: Program, update: Update, locks: HeldQuery<HeldLock>): UpdateProtection {
  const isKeyValue = update.read.callee.library.category === 'cache';
  const byStore = isKeyValue
    ? heldThroughout(program, update, sessionHeldAt, (hold) => watchProtects(program, update, hold))
    : transactionProtects(program, update, (_program, site, accepts) => sessionHeldAt(program, site, accepts, update.read));
  if (byStore === 'yes') return isKeyValue ? 'watch' : 'isolation';
  const record = recordKeysOf(program, update.read);
  const byLock = heldThroughout(program, update, locks, ({ key }) => provedIf(key !== undefined && keyCovers(program, key, record)));
  if (byLock === 'yes') return 'lock';
  return byStore === 'maybe' || byLock === 'maybe' ? 'possible' : 'none';
}

/** Whether a transaction protects the write on the one call path that its frame records. */
export function isProtectedByTransaction(program: Program, write: Access): Certainty {
  if (write.callee.library.category !== 'database') return 'no';
  const holdsFor = (read?: Access): readonly SessionHold[] => knownCallPath(write.ref).flatMap((ref) => sessionHoldsAt(program, ref, read));
  const holds = holdsFor();
  if (!holds.some(({ kind }) => kind === 'transaction')) return 'no';
  const protectsFrom = (read: Access): Certainty => {
    // An earlier write protects only what is read after it.
    const relevant = read === write ? holds.filter(({ kind }) => kind !== 'write') : holdsFor(read);
    return transactionProtects(program, { site: write.ref, read, write: write.ref }, (_program, _ref, accepts = () => true) =>
      relevant.some(accepts) ? 'all' : 'none',
    );
  };
  const reads = readsOfSavedDocument(program, write);
  if (reads.length > 0) return allOf(...reads.map(protectsFrom));
  const earlier = earlierReadOf(program, write);
  if (typeof earlier !== 'object') return protectsFrom(write);
  const answer = protectsFrom(earlier);
  // In `desk.update({ visitId: visit.id })`, the desk may be locked although the visit is not.
  const id = write.ref.unit.receiverId(write.ref.call);
  const loaded = answer === 'no' && id !== undefined ? readBehind(program, write, { ...write.ref, id }) : undefined;
  return typeof loaded === 'object' && !namesTableOf(tableNameOf(loaded), earlier) ? allOf('maybe', protectsFrom(loaded)) : answer;
}

/** `loan.save({ session })` stores no argument. Its data comes from the reads behind the document and the fields that were assigned. */
function readsOfSavedDocument(program: Program, write: Access): readonly Access[] {
  const { ref, callee, statement } = write;
  const id = ref.unit.receiverId(ref.call);
  if (id === undefined || callee.name !== 'save' || fieldIn(optionsOf(program, ref), 'session') === undefined) return [];
  const assigned = assignmentsOf(program, ref, { ...statement, written: [] }).flatMap(({ values }) => values);
  return [{ ...ref, id }, ...assigned]
    .map((value) => readBehind(program, write, value))
    .filter((read) => typeof read === 'object')
    .filter((read) => !CONNECTION_FACTORY.test(read.callee.name));
}

/** `WATCH` cancels only a `MULTI` on its own connection, and any `EXEC` on that connection ends it. */
function watchProtects(program: Program, { read, write }: Update, { kind, ref }: SessionHold): Certainty {
  const { key } = read.resource;
  if (kind !== 'watch' || key === undefined) return 'no';
  const watched = argumentsAt(ref)
    .flatMap((given) => sourcesOf(given.unit, given.id, { edges: ['array'] }).ids.map((id) => ({ ...given, id })))
    .map((value) => keyText(program, value));
  if (watched.every((one) => areDisjointKeys(one, key))) return 'no';
  const connection = connectionOf(program, ref);
  return allOf(
    provedIf(watched.some(({ exact }) => exact === key.exact)),
    provedIf(isInMulti(program, write) && connection.every((source) => source.kind === 'dedicated')),
    runsOn(connectionOf(program, write), connection),
  );
}

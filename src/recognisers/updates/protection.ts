/** What keeps a second writer out between a read and its write. */
import { flowsFrom } from '../../link/dataflow/index.ts';
import { AUTOMATIC_REVISION, VERSION_COLUMN } from '../../link/heuristics/index.ts';
import { ALIAS } from '../../link/ir/index.ts';
import type { UpdateProtection } from '../../link/program-facts.ts';
import type { CallRef, Program } from '../../link/values/index.ts';
import { isWaitedFor } from '../../models/calls/index.ts';
import {
  columnTestsOf,
  heldProtectionOf,
  isReadFenced,
  isVersionedEntity,
  partsOfEffect,
  provedIf,
} from '../../models/side-effects/index.ts';
import type { Access, Certainty, SideEffect } from '../../models/side-effects/index.ts';
import { lockedAt } from '../locks/index.ts';
import { comparesAndSets } from './compare-and-set.ts';
import { provesConflictNoticed, usesResultOfExec } from './conflicts.ts';
import { originsOf } from './origins.ts';
import { keyFactsOf } from './versioned-keys.ts';
import { writesAt, type FieldWrite } from './writes.ts';

export function protectionOf(program: Program, site: CallRef, read: Access, write: FieldWrite): UpdateProtection {
  const { effect } = write;
  const keyFacts = keyFactsOf(read.callee);
  if (keyFacts !== undefined && effect !== undefined) {
    const compares = comparesAndSets(program, site, read, effect, keyFacts);
    if (compares === 'yes') return 'version';
    const lock = heldProtectionOf(program, { site, read, write: effect.ref }, lockedAt);
    return lock === 'none' && compares === 'maybe' ? 'possible' : lock;
  }
  // One field that tests the version protects all that are saved with it.
  const savedWith = write.entity === undefined ? [] : writesAt(program, site).filter(({ entity }) => entity?.id === write.entity?.id);
  if ([write, ...savedWith].some((saved) => isVersionedEntity(program, read, saved))) return 'version';
  const byCondition = effect === undefined ? 'no' : conditionProtects(program, read, effect);
  if (byCondition === 'yes' && write.isBatched !== true && provesConflictNoticed(program, site, effect)) return 'version';
  const held = heldProtectionOf(program, { site, read, write: effect?.ref ?? site }, lockedAt);
  // A read of KV may be stale even under a lock, and D1 has no transaction that spans two calls.
  const { binding } = read.callee.library;
  if ((binding === 'kv' && held === 'lock') || (binding === 'd1' && held === 'isolation')) return 'possible';
  // A token shows that the lock is expected to expire.
  if (held === 'lock' && effect !== undefined && (isReadFenced(program, effect, read) ?? 'yes') !== 'yes') return 'possible';
  if (held === 'lock' && effect !== undefined && !isWaitedFor(site)) return 'possible';
  if (held === 'watch' && read.callee.library.traits?.execGivesNull === true && !usesResultOfExec(program, site)) return 'possible';
  return held === 'none' && (byCondition !== 'no' || savesDocumentArray(read, write)) ? 'possible' : held;
}

/** The guard says whether the condition can reject a write. To protect this read, it must not test a version from another one. */
function conditionProtects(program: Program, read: Access, effect: SideEffect): Certainty {
  const { guard } = effect;
  if (guard === 'none' && hasGuardedSibling(program, effect)) return 'maybe';
  if (guard === 'none' || guard === 'row-lock') return 'no';
  if (isReadFenced(program, effect, read) === 'yes') return 'yes';
  // A version alone selects no record, as after `eq(cards.id, id) && eq(cards.version, version)`.
  const { condition, sql, item } = effect.statement;
  const testsOnlyVersion = sql === undefined && condition.length === 1 && condition.every(({ name }) => VERSION_COLUMN.test(name));
  if (testsOnlyVersion && item === undefined && read.statement.condition.length > 0) return 'maybe';
  const sources = columnTestsOf(program, effect)
    .filter(({ column, stores }) => stores !== 'nothing' || AUTOMATIC_REVISION.test(column))
    .filter(({ relation }) => relation !== 'above')
    .flatMap(({ operand }) => (operand === undefined ? [] : originsOf(program, operand)));
  const testsThisRead = sources.some((source) => source.read.ref.call === read.ref.call && source.read.ref.frame === read.ref.frame);
  return provedIf(testsThisRead ? guard !== 'unknown' : sources.length === 0 && (guard === 'version' || guard === 'token'));
}

/** A version test on any item cancels a whole DynamoDB transaction, and may stand for this item too. */
function hasGuardedSibling(program: Program, effect: SideEffect): boolean {
  return partsOfEffect(program, effect).some((part) => part.operation !== 'insert' && part.guard === 'version');
}

const ARRAY_BUILDERS = new Set(['filter', 'concat', 'map', 'slice', 'from', 'union', 'uniq', 'without', 'reject']);

/** `doc.owners = doc.owners.filter(…); doc.save()`. Mongoose checks its version key for arrays, unless the schema turns that off. */
function savesDocumentArray(read: Access, { effect, value: { unit, id }, path }: FieldWrite): boolean {
  if (read.callee.library.traits?.savesArrayChanges !== true || (effect !== undefined && effect.callee.name !== 'save')) return false;
  const writes = unit.writesTo(id).filter(({ property }) => property === path?.[0]);
  return flowsFrom(unit, [id, ...writes.flatMap(({ event }) => event.value ?? [])], {
    edges: ALIAS,
    matches: (value, at) => {
      const call = unit.callOf(at);
      return value.kind === 'array' || (call !== undefined && ARRAY_BUILDERS.has(unit.callName(call)));
    },
  }).found;
}

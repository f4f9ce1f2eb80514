/**
 * Is a key a lock or a done marker? Both are set with `SET key value NX`, but a marker such as `delivered:42` records
 * finished work and is meant to stay, so the lock rules do not apply to it.
 */
import { sourcesOf } from '../../../link/dataflow/index.ts';
import {
  DONE_MARKER_KEY,
  EXCLUSION_KEY,
  IN_PROGRESS_SUFFIX,
  LOCK_OR_LEADER,
  mentionsLock,
  snakeCase,
} from '../../../link/heuristics/index.ts';
import { enclosing, isInCatch, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { calleeText, isPresent, textOf, variableNamesOf } from '../../../link/values/index.ts';
import type { CallRef, MaybeRef, Program, Ref } from '../../../link/values/index.ts';
import { keyText, type KeyText } from '../../../models/side-effects/index.ts';
import type { Primitive } from './acquisition.ts';

/** The text of the lock's key, if a cache or a lock library keeps the lock. */
export function keyOfLock(program: Program, { library, key }: Primitive): KeyText | undefined {
  return key !== undefined && (library.category === 'cache' || library.category === 'lock') ? keyText(program, key) : undefined;
}

/** Whether the pattern has literal letters, as `job:*` does. A key that is wholly unresolved has the pattern `*`. */
export function hasLiteralText({ pattern }: KeyText): boolean {
  return /[a-z]/i.test(pattern);
}

/** `'lock:42'`, `busyKey`. */
export function isLockKey(key: MaybeRef): boolean {
  return isPresent(key) && EXCLUSION_KEY.test(wordsInKey(key));
}

/** `'delivered:42'`, `dedupeKey`. */
export function isMarkerKey(key: MaybeRef): boolean {
  if (!isPresent(key)) return false;
  const words = wordsInKey(key);
  return DONE_MARKER_KEY.test(words) && !LOCK_OR_LEADER.test(words) && !hasInProgressSuffix(key);
}

/** `${dedupeKey}:processing` is derived from a marker, but it is held only while the work runs. */
function hasInProgressSuffix({ unit, id }: Ref): boolean {
  const value = unit.value(id);
  const suffix = value?.kind === 'binary' ? unit.value(value.right) : value;
  return IN_PROGRESS_SUFFIX.test(textOf(suffix) ?? '');
}

/** Whether a cache key could be a marker, because neither the key nor the acquiring call mentions a lock. */
export function mayBeMarker(program: Program, { unit, call }: CallRef, primitive: Primitive): boolean {
  return primitive.library.category === 'cache' && !mentionsLock(`${unit.callName(call)} ${keyOfLock(program, primitive)?.words ?? ''}`);
}

/** Whether the release is in no catch clause and no further branch. A marker is deleted only when its work has failed. */
export function isUnconditionalRelease(unit: FileUnit, acquire: CallEvent, release: CallEvent): boolean {
  const aroundAcquire = new Set(enclosing(unit, acquire).map(({ region }) => region));
  return !isInCatch(unit, release) && enclosing(unit, release).every(({ region }) => region.kind !== 'branch' || aroundAcquire.has(region));
}

/** The literal text and the names in a key expression, in snake case. */
function wordsInKey({ unit, id }: Ref): string {
  const parts = sourcesOf(unit, id, { edges: ['template', 'binary'] }).ids;
  return snakeCase([...parts.map((part) => wordsInKeyPart(unit, part)), ...variableNamesOf(unit, id)].join(' '));
}

/** The text or the name of one part of a key, without its operands. */
function wordsInKeyPart(unit: FileUnit, id: ValueId): string {
  const value = unit.value(id);
  if (value?.kind === 'constant') return String(value.value);
  if (value?.kind === 'template') return value.quasis.join(' ');
  if (['member', 'import', 'variable', 'merge'].includes(value?.kind ?? '')) return unit.identifier(id) ?? '';
  const call = unit.callOf(id);
  return call === undefined ? '' : calleeText(unit, call);
}

/** Store writes that mention a lock, but take none. */
import { sourcesOf } from '../../link/dataflow/index.ts';
import {
  BUSINESS_LOCK_PHRASE,
  DESCRIPTIVE_KEY,
  EXPIRY_COLUMN,
  LOCK_OR_CLAIM_WORDS,
  LOCK_WORDS,
  LOCKOUT_WORDS,
  spacedWords,
  WORKER_WORDS,
} from '../../link/heuristics/index.ts';
import { ALIAS, argumentIds, CONTENTS, literalAt, literalProperties, literalProperty } from '../../link/ir/index.ts';
import type { FileUnit, ValueId } from '../../link/ir/index.ts';
import { allAssignments, insertedValues } from '../../link/sql/index.ts';
import { calleeText, textOf, type CallRef } from '../../link/values/index.ts';
import { anyMatches, argumentNames, namesIn } from './site.ts';

const BUSINESS_PHRASES = new RegExp(BUSINESS_LOCK_PHRASE.source, 'g');

/** Whether all the lock vocabulary is in business terms (`teamLeader`), in descriptions, or in an ORM's row lock option. */
export function mentionsLockIncidentally(ref: CallRef): boolean {
  const { unit, call } = ref;
  const incidental = contentsOf(unit, argumentIds(call)).flatMap((id) =>
    literalProperties(unit, id).flatMap(({ key, value }) => {
      const isRowLockOption =
        key === 'lock' && (literalProperty(unit, id, 'transaction') !== undefined || namesIn(unit, [value]).includes('LOCK'));
      return isRowLockOption || DESCRIPTIVE_KEY.test(key) || anyMatches(BUSINESS_LOCK_PHRASE, [key])
        ? [key, ...namesIn(unit, [value])]
        : [];
    }),
  );
  const names = [calleeText(unit, call), ...argumentNames(ref).filter((name) => !incidental.includes(name))];
  return !names.some((name) => LOCK_WORDS.test(spacedWords(name).replace(BUSINESS_PHRASES, ' ')));
}

/** A lockout after too many attempts, or a claim by a person. Neither names a worker, and such a claim does not expire. */
export function concernsPerson(path: string, names: readonly string[]): boolean {
  if (anyMatches(WORKER_WORDS, names)) return false;
  if (anyMatches(LOCKOUT_WORDS, [...names, path])) return true;
  return !names.some(
    (name) => EXPIRY_COLUMN.test(name.toLowerCase()) || LOCK_WORDS.test(spacedWords(name).replaceAll(' claimed by ', ' ')),
  );
}

/** Whether the write empties every lock column that it sets: `{ claimedBy: null }`, `$unset`, `SET locked_at = NULL`. */
export function clearsClaim(ref: CallRef): boolean {
  const written = contentsOf(ref.unit, writtenArguments(ref));
  const columns = written.flatMap((id) => columnsSetBy(ref.unit, id)).filter(({ column }) => anyMatches(LOCK_OR_CLAIM_WORDS, [column]));
  return columns.length > 0 && columns.every(({ isEmptied }) => isEmptied);
}

/** Leaves out the filter of `update(filter, changes)`. In `update(changes, { where, transaction })` the changes come first. */
function writtenArguments({ unit, call }: CallRef): readonly ValueId[] {
  const ids = argumentIds(call);
  const [first, second] = ids;
  const startsWithFilter =
    second !== undefined &&
    unit.value(first)?.kind === 'object' &&
    ['where', 'transaction'].every((key) => literalProperty(unit, second, key) === undefined);
  return startsWithFilter ? ids.slice(1) : ids;
}

/** The values and those nested in them, except under `where` and `$unset`. */
function contentsOf(unit: FileUnit, start: readonly ValueId[]): readonly ValueId[] {
  const edges = [...ALIAS, ...CONTENTS];
  const skipped = new Set(
    sourcesOf(unit, start, { edges }).ids.flatMap((id) => ['where', '$unset'].map((key) => literalProperty(unit, id, key))),
  );
  return sourcesOf(unit, start, { edges, barrier: (_value, id) => skipped.has(id) }).ids.filter((id) => !skipped.has(id));
}

interface WrittenColumn {
  readonly column: string;
  readonly isEmptied: boolean;
}

function columnsSetBy(unit: FileUnit, id: ValueId): readonly WrittenColumn[] {
  const sql = textOf(unit.value(id));
  if (sql !== undefined)
    return [...allAssignments(sql), ...insertedValues(sql)].map(({ column, value }) => ({
      column,
      isEmptied: /^(?:null|false)$/i.test(value.trim()),
    }));
  return literalProperties(unit, id).flatMap(({ key, value }): WrittenColumn[] => {
    if (key === '$unset') return literalProperties(unit, value).map((field) => ({ column: field.key, isEmptied: true }));
    const literal = literalAt(unit, value);
    return [{ column: key, isEmptied: literal === null || literal === false || unit.value(value)?.kind === 'undefined' }];
  });
}

/** Whether a field holds a timestamp, and whose clock sets it. There are no types, so all fields with one name count as one field. */
import {
  CREATION_TIME,
  EXPIRY,
  LAST_USE_TIME,
  ORM_MANAGED_TIME,
  READ_RECEIPT,
  SCHEDULE,
  spacedWords,
  TIMESTAMP,
} from '../../../link/heuristics/index.ts';
import { callsNamed, type FileUnit } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { clockReadingAt, isFieldRead, isFromClock, isUnshiftedWallClock, originOf } from '../../../models/clock/index.ts';
import type { ClockReading } from '../../../models/clock/index.ts';
import { isSameFieldName, literalFieldsIn, valuesWrittenTo } from '../code/fields.ts';
import { someFile } from '../code/scopes.ts';
import { leavesProcess } from './sinks.ts';

/** Whether the name gives the time a purpose for which clock skew does not matter: `expiresAt`, `lastUsedAt`, `readAt`, `dueAt`. */
export function toleratesSkew(field: string): boolean {
  return [EXPIRY, LAST_USE_TIME, READ_RECEIPT, SCHEDULE].some((pattern) => pattern.test(field));
}

/** Whether the field is named like a timestamp, or this file sends a clock reading in it. */
export function isTimestampField(program: Program, unit: FileUnit, field: string): boolean {
  return TIMESTAMP.test(field) || sentClockFields(program, unit).has(field);
}

/** The fields in which the file sends a reading to another process, with the kind of clock: `publish({ at: Date.now() })`. */
export const sentClockFields = defineQuery((program: Program, unit: FileUnit): ReadonlyMap<string, ClockReading['clock']> => {
  const clocks = new Map<string, ClockReading['clock']>();
  for (const { key, value, container } of literalFieldsIn(unit)) {
    const reading = clockReadingAt(program, unit, value);
    if (reading?.shifted === false && leavesProcess(program, unit, container)) clocks.set(key, reading.clock);
  }
  return clocks;
});

/** Whether at least one write in the program sets the field from the local clock. ORMs do so implicitly for `updatedAt`. */
export function isEverSetFromClock(program: Program, unit: FileUnit, field: string): boolean {
  return ORM_MANAGED_TIME.test(field) || fileSetsFromClock(program, unit, field) || anyFileSetsFromClock(program, field);
}

export function fileSetsFromClock(program: Program, unit: FileUnit, field: string): boolean {
  return valuesWrittenTo(unit, field).some((id) => isFromClock(program, unit, id));
}

const anyFileSetsFromClock = defineQuery(
  (program: Program, field: string): boolean => someFile(program, (unit) => fileSetsFromClock(program, unit, field)),
  { initial: false, key: (_program, field) => spacedWords(field) },
);

/**
 * Whether every write sets the field from the wall clock, which identifies a timestamp with an unusual name.
 * If this file writes the field, other files are not consulted. Fields that tolerate skew are excluded.
 */
export function isOnlySetFromClock(program: Program, unit: FileUnit, field: string): boolean {
  if (toleratesSkew(field)) return false;
  const sources = fieldSources(program, unit, field);
  return sources.length > 0 ? !sources.includes('other') : allFilesSetFromClock(program, field);
}

const allFilesSetFromClock = defineQuery(
  (program: Program, field: string): boolean => {
    const hasSource = (source: FieldSource): boolean => someFile(program, (unit) => fieldSources(program, unit, field).includes(source));
    return !hasSource('other') && hasSource('clock');
  },
  { initial: false },
);

type FieldSource = 'clock' | 'other';

/** Classifies the file's writes. It skips copies (`at: row.at`), query operators (`at: { gt }`), blanks and sort orders (`at: -1`). */
function fieldSources(program: Program, unit: FileUnit, field: string): readonly FieldSource[] {
  return valuesWrittenTo(unit, field).flatMap((id) => {
    const value = unit.value(id);
    if (value?.kind === 'object' || value?.kind === 'undefined') return [];
    if (value?.kind === 'constant') return typeof value.value === 'number' && Math.abs(value.value) > 1 ? 'other' : [];
    const origin = originOf(program, unit, id);
    if (isFieldRead(origin) && !origin.shifted && isSameFieldName(origin.name, field)) return [];
    return isUnshiftedWallClock(origin) ? 'clock' : 'other';
  });
}

/** Matches `@CreateDateColumn() createdAt`, unless this file sets the field itself. All values then come from the database's clock. */
export function isSetByDatabase(program: Program, unit: FileUnit, field: string): boolean {
  if (!CREATION_TIME.test(field) || fileSetsFromClock(program, unit, field)) return false;
  return isDeclaredAsDatabaseTime(program, unit, field);
}

/** Whether an entity declares that the database fills the field from its own clock. */
export function isDeclaredAsDatabaseTime(program: Program, unit: FileUnit, field: string): boolean {
  return fileDeclaresDefault(program, unit, field) || anyFileDeclaresDefault(program, field);
}

function fileDeclaresDefault(program: Program, unit: FileUnit, field: string): boolean {
  return callsNamed(unit, [...program.catalog.terms('stamped-by-store').keys()]).some(({ result }) =>
    unit.facts.classes.some(({ fields }) => fields.some(({ name, decorators }) => name === field && decorators.includes(result))),
  );
}

const anyFileDeclaresDefault = defineQuery(
  (program: Program, field: string): boolean => someFile(program, (unit) => fileDeclaresDefault(program, unit, field)),
  { initial: false },
);

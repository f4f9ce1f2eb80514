/**
 * Which boolean flags in a row are used as a lock that never expires? A crash between the two updates leaves the row locked.
 *
 *     if (row.isLocked) throw new Busy();
 *     await row.update({ isLocked: true });
 *     …
 *     await row.update({ isLocked: false });
 */
import { BUSY_COLUMN, NORMALISED_TIME_COLUMN, ROW_UPDATE_METHOD } from '../../../link/heuristics/index.ts';
import { contains, isBefore, type FileUnit, type ObjectMember, type Span, type ValueId } from '../../../link/ir/index.ts';
import type { LockAcquisition } from '../../../link/program-facts.ts';
import { AGE_COMPARISON } from '../../../link/sql/index.ts';
import { libraryRef, type Program, type Ref } from '../../../link/values/index.ts';
import { originOf } from '../../../models/clock/index.ts';
import { normaliseColumnName } from '../../../models/side-effects/index.ts';
import { argumentContextOf, comparisonsIn, conditionUses, filterConditionsIn } from '../../clocks/index.ts';
import { awaitingFunction } from '../model/position.ts';
import { describeCall } from '../model/site-fields.ts';
import { leaseAcquiredBy } from './leases.ts';
import { isEmptyValue, rowStatementAt, type RowStatement } from './statements.ts';
import { fileMentions, rowTakeoversOf } from './tables.ts';

interface FlagWrite {
  readonly key: string;
  readonly value: Ref;
  /** The other members of the object literal that has the flag. */
  readonly siblings: readonly ObjectMember[];
  readonly statement: RowStatement;
}

export function checkedFlagLocks(program: Program, unit: FileUnit): readonly LockAcquisition[] {
  const writes = flagWritesIn(program, unit);
  const locking = writes.filter(
    (write) => setsTestedFlag(program, write) && isClearedLater(program, write, writes) && !mayExpire(program, write),
  );
  const statements = [...new Set(locking.map(({ statement }) => statement))];
  // A statement that acquires a row lease already has a site.
  return statements
    .filter((statement) => leaseAcquiredBy(program, statement) === undefined)
    .map(({ ref, callee }) => ({
      ...describeCall(ref),
      library: libraryRef(program, callee.library, unit.path),
      scope: 'row',
      purpose: 'mutual-exclusion',
      ttl: { kind: 'none' },
      release: { kind: 'unknown', reason: 'the lock flag is cleared by a write' },
      extends: false,
      section: { seen: 'here', effects: [], complete: false },
      related: [],
    }));
}

/** Searches all object literals, so that flags inside a JSON column are found too. */
function flagWritesIn(program: Program, unit: FileUnit): readonly FlagWrite[] {
  return unit.index.objects.flatMap(({ id, members }) =>
    members.flatMap((member) => {
      if (member.kind !== 'property' || !BUSY_COLUMN.test(normaliseColumnName(member.key))) return [];
      const call = argumentContextOf(program, unit, id)?.call;
      const statement = call && rowStatementAt(program, { unit, call });
      if (statement === undefined || !ROW_UPDATE_METHOD.test(statement.callee.name)) return [];
      return [{ key: member.key, value: { unit, id: member.value }, siblings: members.filter((other) => other !== member), statement }];
    }),
  );
}

/** Whether the write stores `true` or the current time, after the function has tested the flag. */
function setsTestedFlag(program: Program, { key, value, statement }: FlagWrite): boolean {
  const { unit, call } = statement.ref;
  const stored = program.evaluate(value);
  if (!(stored.is === 'constant' && stored.value === true) && originOf(program, unit, value.id)?.is !== 'clock') return false;
  const beforeWrite: Span = [unit.function(awaitingFunction(unit, call.function))?.span[0] ?? 0, call.span[0]];
  return unit.facts.values.some(
    (read, id) =>
      read.kind === 'member' &&
      read.property === key &&
      contains(beforeWrite, read.span) &&
      conditionUses(program, unit, id).includes('test'),
  );
}

function isClearedLater(program: Program, { key, statement }: FlagWrite, writes: readonly FlagWrite[]): boolean {
  const { unit, call } = statement.ref;
  return writes.some((write) => {
    const later = write.statement.ref.call;
    const follows = isBefore(call, later) && awaitingFunction(unit, later.function) === awaitingFunction(unit, call.function);
    return write.key === key && follows && isEmptyValue(program, write.value);
  });
}

/** Whether a timestamp is stored beside the flag, the file tests the flag's age, or any file takes over old rows. */
function mayExpire(program: Program, { key, siblings, statement }: FlagWrite): boolean {
  const { unit } = statement.ref;
  const isFlagTimestamp = (id: ValueId): boolean => {
    const origin = originOf(program, unit, id);
    return origin?.is === 'stamp' && origin.name === key;
  };
  return (
    siblings.some((sibling) => sibling.kind === 'property' && NORMALISED_TIME_COLUMN.test(normaliseColumnName(sibling.key))) ||
    filterConditionsIn(unit).some((query) => query.column === key) ||
    comparisonsIn(unit).some(({ equality, left, right }) => !equality && [left, right].some(isFlagTimestamp)) ||
    fileMentions(unit, (text) => text.includes(key) && AGE_COMPARISON.test(text)) ||
    rowTakeoversOf(program, { statement, column: normaliseColumnName(key) }).length > 0
  );
}

/**
 * Which statements claim a row by its status, with no recovery? After `SET status = 'processing' WHERE status = 'pending'`,
 * a crash leaves the row in that state unless something takes over old rows. These calls become hotspots.
 */
import type { CallEvent } from '../../../../extract/file-facts.ts';
import { STATE_SUFFIX, WORKING_STATE } from '../../../heuristics/lock-columns.ts';
import type { FileUnit } from '../../../ir/unit.ts';
import { assignments, whereClause } from '../../../sql/clauses.ts';
import { normaliseColumnName } from '../../../summaries/side-effects/statements/statement.ts';
import type { Ref } from '../../../values/abstract.ts';
import type { Program } from '../../../values/program.ts';
import { wordOf } from '../../../values/words.ts';
import { usesOutcome } from '../model/results.ts';
import { leaseAcquiredBy } from './leases.ts';
import { rowStatementsIn, type RowStatement } from './statements.ts';
import { fileMentions, rowTakeoversOf } from './tables.ts';

export function statusClaims(program: Program, unit: FileUnit): readonly CallEvent[] {
  if (!fileMentions(unit, hasWorkingState)) return [];
  return rowStatementsIn(program, unit)
    .filter((statement) => {
      const mayBeUpdate = statement.verb === 'other';
      const column = mayBeUpdate ? columnSetToWorking(program, statement) : undefined;
      if (column === undefined || !statement.tested.includes(column) || !usesOutcome(program, statement.ref)) return false;
      // A row lease has a lock site, which the rules judge.
      if (leaseAcquiredBy(program, statement) !== undefined) return false;
      return !rowTakeoversOf(program, { statement, column }).some((takeover) => selectsWorkingRows(program, takeover));
    })
    .map(({ ref }) => ref.call);
}

function columnSetToWorking(program: Program, { written, sql = '' }: RowStatement): string | undefined {
  const column = written.find(({ name, value }) => {
    if (!STATE_SUFFIX.test(name)) return false;
    if (value !== undefined) return isWorkingState(program, value);
    return assignments(sql).some((assignment) => assignment.column === name && hasWorkingState(assignment.value));
  });
  return column && normaliseColumnName(column.name);
}

function selectsWorkingRows(program: Program, { sql = '', condition }: RowStatement): boolean {
  return hasWorkingState(whereClause(sql)) || condition.some(({ value }) => value !== undefined && isWorkingState(program, value));
}

/** `'processing'`, `Status.Processing`. */
function isWorkingState(program: Program, ref: Ref): boolean {
  const value = program.evaluate(ref);
  return WORKING_STATE.test(wordOf(ref.unit, ref.id) ?? '') || (value.is === 'constant' && WORKING_STATE.test(String(value.value)));
}

/** Whether the whole text, or a SQL string literal in it, is a state such as `processing`. */
function hasWorkingState(text: string): boolean {
  return text.includes("'") ? text.split("'").some((part) => WORKING_STATE.test(part)) : WORKING_STATE.test(text);
}

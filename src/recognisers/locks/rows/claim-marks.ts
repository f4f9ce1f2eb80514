/** Which writes claim the rows of a table, and what marks a row as held? */
import { CLAIMED_STATE, LEASE_STAMP_COLUMN, POLLED_STATE, PROGRESSIVE_STATE, STATE_SUFFIX } from '../../../link/heuristics/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import type { Program } from '../../../link/values/index.ts';
import {
  agedColumns,
  allStatements,
  assignedStates,
  assignmentTo,
  clearsColumn,
  isCount,
  matchesClaimed,
  readsBehind,
  selectedStates,
  writtenColumns,
  type TableStatement,
} from '../../tables/index.ts';

/** The claims that use one column. A table with `scan_status` and `mail_status` has two such sets. */
export interface ClaimMarks {
  readonly table: string;
  /** The status column or, if a claim leaves the status alone, the time of its lease. */
  readonly column: string;
  /** The states of a held row, in lower case. Empty if the column is a time. */
  readonly states: readonly string[];
  readonly claims: readonly TableStatement[];
}

type Mark = Pick<ClaimMarks, 'column' | 'states'>;

/** Reads the whole program, so first find a candidate with `markWrittenBy`. */
export const claimsOn = defineQuery((program: Program, table: string): readonly ClaimMarks[] => {
  const byColumn = new Map<string, ClaimMarks>();
  for (const write of table === '' ? [] : updatesOn(program, table)) {
    const mark = markWrittenBy(program, write);
    if (mark === undefined || tableOf(program, write) !== table) continue;
    const { states = [], claims = [] } = byColumn.get(mark.column) ?? {};
    byColumn.set(mark.column, {
      table,
      column: mark.column,
      states: [...new Set([...states, ...mark.states])],
      claims: [...claims, write],
    });
  }
  return [...byColumn.values()];
});

/** Includes the updates whose table is unresolved. */
export function updatesOn(program: Program, table: string): readonly TableStatement[] {
  return allStatements(program).filter((one) => [table, ''].includes(one.table) && isUpdate(one));
}

/** A saved record belongs to the table that it was read from. */
export function tableOf(program: Program, write: TableStatement): string {
  if (write.table !== '') return write.table;
  const [only = '', ...others] = new Set(readsBehind(program, write).map(({ table }) => table));
  return others.length === 0 ? only : '';
}

export function isUpdate({ operation, sql, effect }: TableStatement): boolean {
  return !['read', 'insert', 'delete'].includes(operation) && !(sql !== undefined && effect.statement.verb === 'insert');
}

/** A claim writes a working status, or renews a time that it found old. */
export function markWrittenBy(program: Program, write: TableStatement): Mark | undefined {
  if (!isUpdate(write)) return undefined;
  const statusColumns = writtenColumns(write).filter((column) => STATE_SUFFIX.test(column));
  if (statusColumns.length === 0) return resumedStatus(write) ?? renewedLease(program, write);
  const isHeld = (state: string | undefined): state is string =>
    state !== undefined && (isWorking(state) || (state === 'active' && leasesSetBy(write).length > 0));
  return statusColumns.flatMap((column) => {
    const states = assignedStates(program, write, column);
    return states.length > 0 && states.every(isHeld) ? { column, states } : [];
  })[0];
}

function isWorking(state: string): boolean {
  return CLAIMED_STATE.test(state) || (PROGRESSIVE_STATE.test(state) && !POLLED_STATE.test(state));
}

/** `SET seen_at = now() WHERE status = 'running' AND seen_at < $1`. */
function resumedStatus(write: TableStatement): Mark | undefined {
  if (!agedColumns(write).some((column) => setsColumn(write, column))) return undefined;
  return write.filter
    .filter(({ column }) => STATE_SUFFIX.test(column))
    .map(({ column }) => ({ column, states: selectedStates(write, column) }))
    .find(({ states }) => states.length > 0 && states.every(isWorking));
}

/** `SET locked_until = $1 WHERE locked_until < now()`. An age test in another function is the claim's, and this write is a heartbeat. */
function renewedLease(program: Program, write: TableStatement): Mark | undefined {
  const column = leasesSetBy(write).find((lease) =>
    [write, ...readsBehind(program, write)].some((one) => shareFunction(one, write) && agedColumns(one).includes(lease)),
  );
  return column === undefined ? undefined : { column, states: [] };
}

export function shareFunction({ ref: a }: TableStatement, { ref: b }: TableStatement): boolean {
  return a.unit === b.unit && a.call.function === b.call.function;
}

export function setsColumn(write: TableStatement, column: string): boolean {
  return assignmentTo(write, column) !== undefined && !clearsColumn(write, column);
}

export function leasesSetBy(write: TableStatement): readonly string[] {
  return writtenColumns(write).filter((column) => LEASE_STAMP_COLUMN.test(column) && setsColumn(write, column));
}

/** The write, and the reads of the table that chose its rows. */
export function selectionsOf(program: Program, { table }: ClaimMarks, write: TableStatement): readonly TableStatement[] {
  return [write, ...readsBehind(program, write).filter((read) => read.table === table && !isCount(program, read))];
}

/** Whether the filter selects a row that one of the claims holds. `any`: it does not test that. */
export function matchesHeld({ column, states, claims }: ClaimMarks, selection: TableStatement): ReturnType<typeof matchesClaimed> {
  const answers = claims.flatMap((statement) =>
    (states.length > 0 ? states : [undefined]).map((state) => matchesClaimed({ column, state, statement }, selection)),
  );
  return (['yes', 'unknown', 'any'] as const).find((answer) => answers.includes(answer)) ?? 'no';
}

/** Whether the write's own filter, or else the read that chose its rows, leaves held rows out. */
export function avoidsHeld(program: Program, marks: ClaimMarks, write: TableStatement): boolean {
  const answers = selectionsOf(program, marks, write).map((one) => matchesHeld(marks, one));
  return answers[0] === 'no' || (answers.includes('no') && !answers.includes('yes'));
}

/** Finds SQL and CQL statements that keep the newer write and take their time from this process's clock. */
import { operationsIn } from '../../../link/callgraph/index.ts';
import { TIMESTAMP } from '../../../link/heuristics/index.ts';
import { argumentId, argumentIds, arrayElements, callsNamed, operands } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, ValueId } from '../../../link/ir/index.ts';
import type { ClockDecision } from '../../../link/program-facts.ts';
import { exceeds } from '../../../link/query/index.ts';
import { placeholderIndexAt, storesEveryChange, updateIfOlder, UPSERT_IF_NEWER, USING_TIMESTAMP } from '../../../link/sql/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { clockReadingAt } from '../../../models/clock/index.ts';
import { statementText } from '../storage/sql-parameters.ts';
import { decisionAt } from '../times/decision.ts';
import { boundValues, decidingStamp } from './own-stamps.ts';

/** Matches `query('UPDATE docs SET … WHERE id = $1 AND updated_at < $2', [id, Date.now()])`. The SQL may be defined in another file. */
export function lastWriteWinsInSql(program: Program, unit: FileUnit): readonly ClockDecision[] {
  const catalogued = operationsIn(program, unit, 'remote-call').map(({ call }) => call);
  return [...new Set([...catalogued, ...callsNamed(unit, ['query', 'execute'])])].flatMap((call) => {
    const sql = statementText(program, unit, call);
    const subject =
      sql === undefined ? undefined : (decidingColumn(sql) ?? decidingStamp(program, unit, sql, boundValues(program, unit, call)));
    if (sql === undefined || subject === undefined) return [];
    const compared = comparedParameter(unit, call, sql);
    const parameters = compared === undefined ? allParameters(unit, call) : [compared];
    const readings = parameters.map((id) => clockReadingAt(program, unit, id)).filter((reading) => reading?.shifted === false);
    return readings.length === 0 ? [] : [decisionAt(unit, call.span, { decides: 'last-write-wins', subject }, ...readings)];
  });
}

/** The time that picks the winner in `USING TIMESTAMP ?`, in `… WHERE excluded.ts > docs.ts`, or in `UPDATE … WHERE ts < ?`. */
function decidingColumn(sql: string): string | undefined {
  if (exceeds(sql.length, 'clocks.statementLength') || storesEveryChange(sql)) return undefined;
  if (USING_TIMESTAMP.test(sql)) return 'timestamp';
  const upsertColumn = UPSERT_IF_NEWER.exec(sql)?.[1];
  if (upsertColumn !== undefined && TIMESTAMP.test(upsertColumn)) return upsertColumn;
  const column = updateIfOlder(sql)?.column;
  if (column === undefined || !TIMESTAMP.test(column)) return undefined;
  // With a lower bound as well, the statement updates a time window.
  return new RegExp(String.raw`\b${column}["\`]?\s*>`).test(sql) ? undefined : column;
}

/** The value that is bound to `$2` in `updated_at < $2`. If it is known, readings in the other parameters are irrelevant. */
function comparedParameter(unit: FileUnit, call: CallEvent, sql: string): ValueId | undefined {
  const clause = USING_TIMESTAMP.exec(sql);
  const at = clause === null ? updateIfOlder(sql)?.at : clause.index + clause[0].indexOf('?');
  return at === undefined ? undefined : arrayElements(unit, argumentId(call, 1))?.[placeholderIndexAt(sql, at)];
}

/** The elements of the call's array arguments and the properties of its object arguments. */
function allParameters(unit: FileUnit, call: CallEvent): readonly ValueId[] {
  return argumentIds(call)
    .flatMap((id) => unit.value(id) ?? [])
    .flatMap((list) => operands(unit.facts, list, ['array', 'property']));
}

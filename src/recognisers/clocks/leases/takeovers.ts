/** Recognises leases that are not named as such: a row that has grown too old is taken over by another worker. */
import { callersByName } from '../../../link/callgraph/index.ts';
import {
  ABANDONED,
  BUSY,
  CLAIMED,
  CLAIMER,
  CLAIMING,
  EXPIRES,
  EXPIRING,
  FLAG_PREFIX,
  HEARTBEAT,
  HOLDER_FIELD,
  IN_PROGRESS_STATE,
  LOCKING,
  NOT_RUNNING_TIME,
  PAST_RUN,
  REQUEUE,
  ROW_DELETE,
  RUN_INTERVAL,
  SELF_REGISTRATION,
  STALENESS_CHECK,
  STARTED,
  STATE_FIELD,
  WAITING_STATE,
  WORK_ACTIVITY,
  WORK_START,
} from '../../../link/heuristics/index.ts';
import { callsWithin, contains, literalAt, type FileUnit, type Span, type ValueId } from '../../../link/ir/index.ts';
import { assignments, PARAMETER_OR_NOW, whereClause } from '../../../link/sql/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { isFromClock } from '../../../models/clock/index.ts';
import { literalFieldsIn } from '../code/fields.ts';
import { owningFunctionAt } from '../code/scopes.ts';
import { accessedProperty, findValues, hasWords, isValueWithin, stringAt, WHOLE_FILE } from '../code/values.ts';
import { columnWritesIn, setClausesIn, writesColumn } from '../storage/column-writes.ts';
import { HOUR_MS, longestDurationMs } from '../times/offsets.ts';
import type { AgeCheck } from './age-checks.ts';

const TEN_MINUTES_MS = 600_000;

/** Matches `if (row.expiresAt < now) await update({ workerId, expiresAt: now + ttl })`. */
export function assignsNewHolder(check: AgeCheck): boolean {
  const { program, unit, scope, column, functionName } = check;
  if (!hasWords(EXPIRING, column) && !hasWords(CLAIMING, column)) return false;
  // In `heartbeat()` or `register()`, a worker writes only its own row.
  if (isCleanupQuery(check) || SELF_REGISTRATION.test(functionName)) return false;
  const written = [...columnWritesIn(program, unit, scope.span).map(({ key }) => key), ...sqlColumnsSet(check)];
  return written.some((key) => hasWords(HOLDER_FIELD, key)) && renewsTimestamp(check);
}

/**
 * Whether a job is presumed dead after a timeout that is short enough for clock skew to matter.
 * The timeout must be under an hour if the function takes the job itself, and under ten minutes if it only requeues the job.
 */
export function reclaimsStalledJob(check: AgeCheck): boolean {
  if (![isClaimExpiry, restartsAbandonedJob, renewsBusyMarker, reassignsRunningJob].some((matches) => matches(check))) return false;
  const timeoutMs = longestDurationMs(check.program, check.unit, check.sides);
  if (timeoutMs >= HOUR_MS) return false;
  return (
    timeoutMs < TEN_MINUTES_MS ||
    renewsTimestamp(check) ||
    statesWritten(check.program, check.unit, check.scope.span).some((state) => IN_PROGRESS_STATE.test(state))
  );
}

/** Matches `job.processingUntil < now`, `now - job.claimedAt > TIMEOUT`, and any age check in `claimStaleJobs()`. */
function isClaimExpiry(check: AgeCheck): boolean {
  const { column, thresholdNames, functionName } = check;
  if (NOT_RUNNING_TIME.test(column)) return false;
  // A heartbeat column is not enough, because the code may only monitor it.
  if (hasWords(CLAIMING, column) && !HEARTBEAT.test(column)) {
    return hasWords(EXPIRING, column) || (hasWords(EXPIRING, ...thresholdNames) && !isCleanupQuery(check));
  }
  return hasWords(CLAIMER, functionName) && [functionName, ...thresholdNames].some((name) => ABANDONED.test(name));
}

/** Matches `if (job.startedAt < staleBefore) await update({ startedAt })`. Any column counts if a key such as `lockedBy` is near it. */
function restartsAbandonedJob(check: AgeCheck): boolean {
  const { program, unit, scope, column, thresholdNames, conditionsSpan } = check;
  if (!thresholdNames.some((name) => ABANDONED.test(name)) || isCleanupQuery(check)) return false;
  const nearby = literalFieldsIn(unit).filter(({ container }) => isValueWithin(unit, container, conditionsSpan));
  const marksOwnership = hasWords(WORK_START, column) || nearby.some(({ key }) => hasWords(LOCKING, key));
  return marksOwnership && writesColumn(program, unit, column, scope.span);
}

/** Matches `if (now - row.importInProgressAt > limit) await update({ importInProgressAt: now })`. */
function renewsBusyMarker(check: AgeCheck): boolean {
  const { program, unit, column, thresholdNames, queryCalls } = check;
  // Outside a query, `claimedAt` may belong to a daily reward.
  const meansBusy = hasWords(BUSY, column) || (hasWords(CLAIMED, column) && queryCalls !== undefined);
  if (!meansBusy && !hasWords(STARTED, column)) return false;
  const isSchedule = hasWords(PAST_RUN, column) || hasWords(RUN_INTERVAL, ...thresholdNames);
  if (isSchedule || isCleanupQuery(check) || !renewsTimestamp(check)) return false;
  // A start time that is set only before the check limits the code's own wait. A takeover sets it afterwards.
  if (!meansBusy && queryCalls === undefined && !renewsTimestamp(check, [check.span[1], check.scope.span[1]])) return false;
  // `startedAt` may only space out periodic runs. It marks a running job if the file also resets it to null.
  return meansBusy || columnWritesIn(program, unit, WHOLE_FILE).some(({ key, value }) => key === column && literalAt(unit, value) === null);
}

/**
 * Matches `updateMany({ where: { status: 'running', updatedAt: { lt: cutoff } }, data: { status: 'pending' } })`.
 * Setting the status to `'failed'` does not count, because no second worker then runs the job.
 */
function reassignsRunningJob(check: AgeCheck): boolean {
  const { program, unit, scope, column, conditionsSpan, queryCalls } = check;
  if (!hasWords(WORK_START, column) && !hasWords(WORK_ACTIVITY, column)) return false;
  const mentions = findValues(unit, ({ span }, id) => contains(conditionsSpan, span) && mentionsRunningState(unit, id));
  if (mentions.length === 0) return false;
  const writes = columnWritesIn(program, unit, scope.span);
  const onlyWritesRunningState = mentions.every((id) => writes.some(({ value }) => value === id));
  // The code must test for the running state. If it only writes that state, it starts a job rather than takes one over.
  if (onlyWritesRunningState) return false;
  // A running job whose expiry this file sets is leased, whatever its next state is.
  if (EXPIRES.test(column)) return queryCalls !== undefined && writesColumn(program, unit, column);

  const nextStates = [...statesWritten(program, unit, scope.span), ...mentions.flatMap((id) => stateSetBySql(unit, id) ?? [])];
  if (nextStates.some(allowsAnotherRun)) return true;
  if (nextStates.length === 0 && statesWrittenByCallers(check).some(allowsAnotherRun)) return true;
  // With no change of state, rewriting the checked time counts as taking the job.
  if (nextStates.length === 0 && writes.some(({ key }) => key === column)) return true;
  return callsWithin(unit, scope.id).some((call) => REQUEUE.test(unit.callName(call)));
}

function allowsAnotherRun(state: string): boolean {
  return IN_PROGRESS_STATE.test(state) || WAITING_STATE.test(state);
}

/** Matches `'running'`, `Status.RUNNING`, `job.isRunning` and `"… WHERE status = 'running'"`. */
function mentionsRunningState(unit: FileUnit, id: ValueId): boolean {
  const property = accessedProperty(unit, id);
  if (property !== undefined) return IN_PROGRESS_STATE.test(property.replace(FLAG_PREFIX, ''));
  const text = stringAt(unit, id) ?? '';
  const sqlStrings = [...(whereClause(text) || text).matchAll(/'(\w+)'/g)].map(([, content = '']) => content);
  return [text, ...sqlStrings].some((state) => IN_PROGRESS_STATE.test(state));
}

/** The states that the code in `span` writes: `{ status: 'pending' }`, `job.state = State.PENDING`. */
function statesWritten(program: Program, unit: FileUnit, span: Span): readonly string[] {
  return columnWritesIn(program, unit, span)
    .filter(({ key }) => STATE_FIELD.test(key))
    .map(({ value: id }) => {
      const state = program.evaluate({ unit, id });
      return state.is === 'constant' && typeof state.value === 'string' ? state.value : (unit.identifier(id) ?? '');
    });
}

/** For a predicate such as `isStalled(job)`, the states that its callers write after calling it. */
function statesWrittenByCallers({ program, unit, scope, functionName, queryCalls }: AgeCheck): readonly string[] {
  if (queryCalls !== undefined || !hasWords(STALENESS_CHECK, functionName)) return [];
  return callersByName(program, unit, scope.id).flatMap(({ unit: callerUnit, call }) =>
    statesWritten(program, callerUnit, [call.span[1], owningFunctionAt(callerUnit, call.span)?.span[1] ?? 0]),
  );
}

/** Returns `pending` for `"UPDATE jobs SET status = 'pending' WHERE …"`. */
function stateSetBySql(unit: FileUnit, statement: ValueId): string | undefined {
  const states = assignments(stringAt(unit, statement) ?? '').filter(({ column }) => /(?:status|state)$/i.test(column));
  return states.flatMap(({ value }) => /^'(\w+)'/.exec(value)?.[1] ?? [])[0];
}

/** A query only cleans up if it deletes the old rows, or if its file never writes the checked column. */
function isCleanupQuery({ program, unit, column, queryCalls }: AgeCheck): boolean {
  if (queryCalls === undefined) return false;
  return queryCalls.some((call) => ROW_DELETE.test(unit.callName(call))) || !writesColumn(program, unit, column);
}

/** Whether the function sets the checked column to a new time. */
function renewsTimestamp(check: AgeCheck, span: Span = check.scope.span): boolean {
  const { program, unit, column } = check;
  return (
    columnWritesIn(program, unit, span).some(({ key, value }) => key === column && isFromClock(program, unit, value)) ||
    sqlColumnsSet(check, span).includes(column)
  );
}

/** The columns that the function's SQL sets to a parameter or to `now()`. */
function sqlColumnsSet({ unit, scope }: AgeCheck, span: Span = scope.span): readonly string[] {
  return setClausesIn(unit, span).flatMap(({ column, value }) => (PARAMETER_OR_NOW.test(value) ? [column] : []));
}
